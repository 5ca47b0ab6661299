package org.hito.firms.anchor;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.firms.need.Need;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.ActorFacts;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisteredActor;
import org.hito.platform.BadInput;
import org.hito.platform.CurrentActor;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional record whom an anchor firm pulls, and change it as it changes. */
@Component
public class NameAnchor extends StartForms.About<AnchorFirm> {

    private static final String FORM = "name-anchor";
    private static final String ANCHOR = "anchor";
    private static final String PULLS = "pulls";
    private static final String FIRM = "firm";

    private final AnchorTable table;
    private final AnchorFirms anchors;
    private final ActorRegister register;
    private final Participation participation;
    private final Organisations organisations;
    private final TeamAccess team;
    private final Trail trail;
    private final CurrentActor currentActor;
    private final JsonMapper json;
    private final Clock clock;

    NameAnchor(
            StartForms forms,
            AnchorTable table,
            AnchorFirms anchors,
            ActorRegister register,
            Participation participation,
            Organisations organisations,
            TeamAccess team,
            Trail trail,
            CurrentActor currentActor,
            JsonMapper json,
            Clock clock) {
        super(forms);
        this.table = table;
        this.anchors = anchors;
        this.register = register;
        this.participation = participation;
        this.organisations = organisations;
        this.team = team;
        this.trail = trail;
        this.currentActor = currentActor;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param about an initiative, for another anchor firm, or one that is recorded already */
    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        if (about == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        AnchorFirm before = last(about);
        return before == null ? another(about) : changed(before);
    }

    private @Nullable AnchorFirm last(UUID about) {
        return table.versions(about).isEmpty() ? null : anchors.versions(about).get(0);
    }

    /** Known anchors come first among those that pull, and last among those that are pulled. */
    private FormPrefill another(UUID initiative) {
        team.mustRecord(initiative);
        Set<UUID> known =
                anchors.of(initiative).stream().map(it -> it.firm().id()).collect(Collectors.toSet());
        List<RegisteredActor> firms = participation.firms(initiative);
        List<RegisteredActor> free = firms.stream()
                .filter(it -> !known.contains(it.organisation()))
                .sorted(Comparator.comparing(it -> !it.actor().anchor()))
                .toList();
        if (firms.size() < 2 || free.isEmpty()) {
            throw new StateMoved("problem.no-firm-to-anchor");
        }
        UUID first = free.get(0).organisation();
        List<RegisteredActor> pulled = firms.stream()
                .sorted(Comparator.comparing(it -> it.organisation().equals(first)))
                .toList();
        return new FormPrefill(null, Map.of("anchors", options(free), "firms", options(pulled)));
    }

    private FormPrefill changed(AnchorFirm before) {
        team.mustRecord(before.initiative());
        FormOption anchor = option(before.firm());
        List<FormOption> firms = Stream.concat(
                        options(participation.firms(before.initiative())).stream(),
                        before.pulls().stream().map(it -> option(it.firm())))
                .filter(it -> !it.value().equals(anchor.value()))
                .distinct()
                .toList();
        ObjectNode data = json.createObjectNode().put(ANCHOR, anchor.value());
        ArrayNode rows = data.putArray(PULLS);
        for (AnchorFirm.Pull it : before.pulls()) {
            ObjectNode row = rows.addObject()
                    .put(FIRM, it.firm().id().toString())
                    .put("kind", it.kind().name());
            if (it.what() != null) {
                row.put("what", it.what());
            }
            if (it.yearly() != null) {
                row.put("yearly", it.yearly());
            }
        }
        return new FormPrefill(data, Map.of("anchors", List.of(anchor), "firms", firms));
    }

    private static List<FormOption> options(List<RegisteredActor> firms) {
        return firms.stream()
                .map(it ->
                        new FormOption(it.organisation().toString(), it.actor().name()))
                .distinct()
                .toList();
    }

    private static FormOption option(Need.Firm it) {
        return new FormOption(it.id().toString(), it.name());
    }

    @Override
    @Transactional
    public AnchorFirm submitted(UUID about, ObjectNode sent) {
        AnchorFirm before = last(about);
        TaskForms.Handed handed = handed(about);
        participation.mustTakePart(before == null ? about : before.initiative(), added(before, sent));
        NameAnchorForm form = forms.accept(handed, sent, null, NameAnchorForm.class, answers -> wrong(before, answers))
                .form();
        AnchorFirm now = new AnchorFirm(
                before == null ? UUID.randomUUID() : before.id(),
                before == null ? 1 : before.version() + 1,
                before == null ? about : before.initiative(),
                firm(form.anchor()),
                Objects.requireNonNullElse(form.pulls(), List.<NameAnchorForm.Row>of()).stream()
                        .map(it -> new AnchorFirm.Pull(firm(it.firm()), it.kind(), it.what(), it.yearly()))
                        .toList(),
                currentActor.person(),
                clock.instant());
        table.add(now);
        register.contributors(now.initiative(), List.of(anchor(now.firm().name())));
        trail.record(TrailEntry.of(AuditStream.initiative(now.initiative()), event(before, now))
                .with("anchor", now.id().toString())
                .with("firm", now.firm().name())
                .with(
                        "pulls",
                        now.pulls().stream()
                                .map(it -> it.firm().name())
                                .distinct()
                                .collect(Collectors.joining(", ")))
                .changed("yearly", before == null ? null : before.yearly(), now.yearly()));
        return anchors.versions(now.id()).get(0);
    }

    /** Firms that it names and that were not there before. */
    private static Stream<String> added(@Nullable AnchorFirm before, ObjectNode sent) {
        Set<String> there = before == null
                ? Set.of()
                : Stream.concat(
                                Stream.of(before.firm()),
                                before.pulls().stream().map(AnchorFirm.Pull::firm))
                        .map(it -> it.id().toString())
                        .collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(sent.path(ANCHOR)),
                        sent.path(PULLS).valueStream().map(it -> it.path(FIRM)))
                .map(it -> it.asString(""))
                .filter(it -> !there.contains(it));
    }

    /** The register says of it that it is one. */
    private static ActorFacts anchor(String name) {
        return new ActorFacts(name, ActorKind.FIRM, null, null, true, null, null, null, null);
    }

    private static String event(@Nullable AnchorFirm before, AnchorFirm now) {
        if (now.pulls().isEmpty()) {
            return "business.anchor-ended";
        }
        return before == null ? "business.anchor-named" : "business.anchor-changed";
    }

    private Need.Firm firm(UUID id) {
        return new Need.Firm(id, organisations.name(id));
    }

    /** Whoever is new pulls somebody, and nobody pulls itself. */
    private static List<FieldError> wrong(@Nullable AnchorFirm before, Answers answers) {
        List<Answers> rows = answers.rows(PULLS);
        if (before == null && rows.isEmpty()) {
            return List.of(new FieldError(PULLS, "required", Map.of("kind", "list")));
        }
        String anchor = answers.text(ANCHOR).orElse("");
        return new ArrayList<>(IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).text(FIRM).filter(anchor::equals).isPresent())
                .mapToObj(i ->
                        new FieldError("%s[%d].%s".formatted(PULLS, i, FIRM), "option", Map.of("kind", "pulls-itself")))
                .toList());
    }
}

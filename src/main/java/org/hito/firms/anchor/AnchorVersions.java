package org.hito.firms.anchor;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.need.Need;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Validates the form {@code name-anchor} and stores it as a new version of an anchor firm. */
@Component
class AnchorVersions {
    static final String ANCHOR = "anchor";
    static final String PULLS = "pulls";
    static final String FIRM = "firm";

    private final AnchorTable table;
    private final AnchorFirms anchors;
    private final ParticipantRegister register;
    private final Participation participation;
    private final Organisations organisations;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    AnchorVersions(
            AnchorTable table,
            AnchorFirms anchors,
            ParticipantRegister register,
            Participation participation,
            Organisations organisations,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.anchors = anchors;
        this.register = register;
        this.participation = participation;
        this.organisations = organisations;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    static List<FormOption> options(List<RegisteredParticipant> firms) {
        return firms.stream()
                .map(it ->
                        new FormOption(it.organisation().toString(), it.actor().name()))
                .distinct()
                .toList();
    }

    /** @param before the latest version, or null for a new anchor firm */
    AnchorFirm add(UUID initiative, @Nullable AnchorFirm before, FormInput input) {
        participation.mustTakePart(initiative, added(before, input.raw()));
        NameAnchorForm form = input.validate(NameAnchorForm.class, answers -> errors(before, answers));
        AnchorFirm now = new AnchorFirm(
                before == null ? UUID.randomUUID() : before.id(),
                before == null ? 1 : before.version() + 1,
                initiative,
                firm(form.anchor()),
                Objects.requireNonNullElse(form.pulls(), List.<NameAnchorForm.Row>of()).stream()
                        .map(it -> new AnchorFirm.LinkedFirm(firm(it.firm()), it.kind(), it.what(), it.yearly()))
                        .toList(),
                currentUser.person(),
                clock.instant());
        table.add(now);
        register.contributors(now.initiative(), List.of(anchor(now.firm().name())));
        auditLog.record(AuditEntry.of(AuditStream.initiative(now.initiative()), event(before, now))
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

    /** The firms in the answers that the previous version did not contain. */
    private static Stream<String> added(@Nullable AnchorFirm before, ObjectNode sent) {
        Set<String> existing = before == null
                ? Set.of()
                : Stream.concat(
                                Stream.of(before.firm()),
                                before.pulls().stream().map(AnchorFirm.LinkedFirm::firm))
                        .map(it -> it.id().toString())
                        .collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(sent.path(ANCHOR)),
                        sent.path(PULLS).valueStream().map(it -> it.path(FIRM)))
                .map(it -> it.asString(""))
                .filter(it -> !existing.contains(it));
    }

    /** Marks the firm as an anchor in the register. */
    private static OrganisationFacts anchor(String name) {
        return new OrganisationFacts(name, ActorKind.FIRM, null, null, true, null, null, null, null);
    }

    private static String event(@Nullable AnchorFirm before, AnchorFirm now) {
        if (now.pulls().isEmpty()) {
            return FirmAuditEvents.ANCHOR_ENDED;
        }
        return before == null ? FirmAuditEvents.ANCHOR_NAMED : FirmAuditEvents.ANCHOR_CHANGED;
    }

    private Need.Firm firm(UUID id) {
        return new Need.Firm(id, organisations.name(id));
    }

    /** A new anchor firm needs at least one linked firm, and no firm is linked to itself. */
    private static List<FieldError> errors(@Nullable AnchorFirm before, Answers answers) {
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

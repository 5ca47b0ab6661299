package org.hito.publication.version;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.publication.page.KnownFigures;
import org.hito.publication.page.PublicFigures;
import org.hito.publication.page.PublicPage;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The form with which the director of an initiative says what the public reads. Nobody else reads it before it is submitted. */
@Component
public class PreparePage implements StartForm {

    private static final String FORM = "prepare-publication";

    private final StartForms forms;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final KnownFigures records;
    private final KnownTexts texts;
    private final FigureChoices choices;
    private final VersionTable table;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    PreparePage(
            StartForms forms,
            Initiatives initiatives,
            InitiativeAccess access,
            KnownFigures records,
            KnownTexts texts,
            FigureChoices choices,
            VersionTable table,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.forms = forms;
        this.initiatives = initiatives;
        this.access = access;
        this.records = records;
        this.texts = texts;
        this.choices = choices;
        this.table = table;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param initiative that it is about */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        Initiative it = directed(initiative);
        List<FormOption> figures = choices.of(records.of(it.id()));
        List<FormOption> organisations = records.organisations(it.id()).stream()
                .map(name -> new FormOption(name, name))
                .toList();
        ObjectNode data = table.of(it.id()).stream()
                .findFirst()
                .map(last -> again(last.answers(), figures, organisations))
                .orElseGet(() -> first(it, figures));
        return new FormPrefill(data, Map.of("figures", figures, "organisations", organisations));
    }

    private ObjectNode first(Initiative it, List<FormOption> figures) {
        ObjectNode data = texts.of(it);
        ArrayNode all = data.putArray("figures");
        figures.forEach(figure -> all.add(figure.value()));
        return data;
    }

    /** What was chosen before and is still there. */
    private ObjectNode again(ObjectNode answers, List<FormOption> figures, List<FormOption> organisations) {
        ObjectNode data = answers.deepCopy();
        keep(data, "figures", figures);
        keep(data, "organisations", organisations);
        return data;
    }

    private void keep(ObjectNode data, String field, Collection<FormOption> offered) {
        ArrayNode kept = json.createArrayNode();
        data.path(field).forEach(it -> {
            if (offered.stream().anyMatch(option -> option.value().equals(it.asString()))) {
                kept.add(it);
            }
        });
        data.set(field, kept);
    }

    private Initiative directed(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        return access.as(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public Permission permission(@Nullable UUID initiative) {
        return permission(directed(initiative));
    }

    /** Leave to prepare another version now, for whoever sees the initiative. */
    public Permission permission(Initiative it) {
        return access.permission(it, TeamRole.DIRECTOR)
                .and(initiatives.status(it.id()).work())
                .unless(
                        table.of(it.id()).stream().anyMatch(one -> one.status() == VersionStatus.TO_APPROVE),
                        () -> new StateMoved("problem.publication-waits"));
    }

    public TaskForms.Handed offered(UUID initiative) {
        return forms.offered(FORM, initiative);
    }

    public TaskForms.Handed handed(UUID initiative) {
        return forms.handed(FORM, initiative);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public PageVersion submitted(UUID initiative, SentForm sent) {
        directed(initiative);
        return submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public PageVersion submitted(UUID id, ObjectNode sent) {
        var filled = forms.accept(handed(id), sent, null, PreparePublicationForm.class);
        table.lock(id);
        Initiative initiative = directed(id);
        permission(initiative).require();
        return table.prepare(
                id, page(initiative, filled.form()), filled.data(), currentActor.person(), clock.instant());
    }

    private PublicPage page(Initiative it, PreparePublicationForm form) {
        PublicFigures figures = FigureChoices.chosen(
                records.of(it.id()), Objects.requireNonNullElse(form.figures(), List.<String>of()));
        return new PublicPage(
                it.name(),
                it.activityName(),
                it.territory(),
                Objects.requireNonNullElse(form.tagline(), ""),
                form.about(),
                form.next(),
                form.join(),
                form.contact(),
                calendar.today(),
                figures,
                Objects.requireNonNullElse(form.organisations(), List.<String>of()));
    }
}

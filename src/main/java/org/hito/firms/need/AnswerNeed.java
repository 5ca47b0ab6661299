package org.hito.firms.need;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.service.ClusterService;
import org.hito.firms.service.Services;
import org.hito.form.FormOption;
import org.hito.initiative.InitiativeProjects;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional answer a need by a service, a project or an encounter, or say openly that they do not. Another answer takes its place. */
@Component
public class AnswerNeed extends StartForms.About<Need> {

    private static final String FORM = "answer-need";

    /** After which the firm is asked what it brought (ours); whoever answers may name another day. */
    private static final int MONTHS = 3;

    private final NeedTable table;
    private final Needs needs;
    private final Services services;
    private final InitiativeProjects projects;
    private final EncountersAhead encounters;
    private final TeamAccess team;
    private final NeedTrail trail;
    private final ApplicationEventPublisher events;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final Clock clock;

    AnswerNeed(
            StartForms forms,
            NeedTable table,
            Needs needs,
            Services services,
            InitiativeProjects projects,
            EncountersAhead encounters,
            TeamAccess team,
            NeedTrail trail,
            ApplicationEventPublisher events,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            Clock clock) {
        super(forms);
        this.table = table;
        this.needs = needs;
        this.services = services;
        this.projects = projects;
        this.encounters = encounters;
        this.team = team;
        this.trail = trail;
        this.events = events;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param need that is answered */
    @Override
    public FormPrefill prefill(@Nullable UUID need) {
        if (need == null) {
            throw new NotFound("problem.need-not-found");
        }
        UUID initiative = needs.get(need).initiative();
        team.mustRecord(initiative);
        List<FormOption> offered = services(initiative);
        List<FormOption> running = projects(initiative);
        List<FormOption> answers = new ArrayList<>();
        if (!offered.isEmpty()) {
            answers.add(option(AnswerKind.SERVICE));
        }
        if (!running.isEmpty()) {
            answers.add(option(AnswerKind.PROJECT));
        }
        List<FormOption> ahead = encounters.of(initiative);
        if (!ahead.isEmpty()) {
            answers.add(option(AnswerKind.ENCOUNTER));
        }
        answers.add(option(AnswerKind.NOTHING));
        ObjectNode data = json.createObjectNode()
                .put("askOn", calendar.today().plusMonths(MONTHS).toString());
        return new FormPrefill(
                data, Map.of("answers", answers, "services", offered, "projects", running, "encounters", ahead));
    }

    private FormOption option(AnswerKind kind) {
        return new FormOption(
                kind.name(), texts.getMessage("AnswerKind." + kind, null, LocaleContextHolder.getLocale()));
    }

    private List<FormOption> services(UUID initiative) {
        return PageOf.all(after -> services.page(new Services.Filter(initiative, null, null), after, PageLimit.MAX))
                .filter(ClusterService::offered)
                .map(it -> new FormOption(it.id().toString(), it.name()))
                .toList();
    }

    private List<FormOption> projects(UUID initiative) {
        return projects.active(initiative).stream()
                .map(it -> new FormOption(it.id().toString(), it.name()))
                .toList();
    }

    @Override
    @Transactional
    public Need submitted(UUID id, ObjectNode sent) {
        TaskForms.Handed handed = handed(id);
        AnswerNeedForm form = forms.accept(
                        handed,
                        sent,
                        null,
                        AnswerNeedForm.class,
                        answers -> answers.notBefore("askOn", calendar.today()))
                .form();
        Need need = table.lock(id).orElseThrow(Needs::unknown);
        String about = form.about();
        Answer answer = new Answer(
                UUID.randomUUID(),
                form.answer(),
                about == null ? null : UUID.fromString(about),
                about == null ? null : named(handed, form.answer(), about),
                form.words().strip(),
                form.askOn(),
                currentActor.person(),
                clock.instant(),
                null);
        table.answer(id, answer);
        trail.answered(need, answer);
        events.publishEvent(new NeedAnswered(id));
        return needs.get(id);
    }

    private static @Nullable String named(TaskForms.Handed handed, AnswerKind kind, String about) {
        return handed.schema().field(kind.name().toLowerCase(Locale.ROOT)).stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> it.value().equals(about))
                .map(FormOption::label)
                .findFirst()
                .orElse(null);
    }
}

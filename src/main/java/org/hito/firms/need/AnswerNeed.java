package org.hito.firms.need;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.firms.service.ClusterService;
import org.hito.firms.service.Services;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Answers a need with a service, a project or a firm event, or declines it. A later answer replaces the earlier one. */
@CommandRoute(
        name = "answer-need",
        summary = "Answer a need, replacing any earlier answer",
        page = "/needs/{id}/answer",
        operation = "need_answer",
        notice = "business.need.answered")
@CommandForm(title = "business.need.answer", branching = true)
public class AnswerNeed implements FormCommand<Need, None> {

    /** The default time until the firm is asked about the outcome. The method does not prescribe it. */
    private static final int MONTHS = 3;

    private final NeedTable table;
    private final Services services;
    private final InitiativeProjects projects;
    private final UpcomingFirmEvents firmEvents;
    private final TeamAccess team;
    private final NeedAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final Clock clock;

    AnswerNeed(
            NeedTable table,
            Services services,
            InitiativeProjects projects,
            UpcomingFirmEvents firmEvents,
            TeamAccess team,
            NeedAuditWriter auditLog,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.services = services;
        this.projects = projects;
        this.firmEvents = firmEvents;
        this.team = team;
        this.auditLog = auditLog;
        this.events = events;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(Need need) {
        return team.permission(need.initiative());
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Need need, Model model) {
        return Needs.withFirm(standard, need);
    }

    @Override
    public FormPrefill prefill(Need need) {
        UUID initiative = need.initiative();
        List<FormOption> offered = services(initiative);
        List<FormOption> running = projects(initiative);
        List<FormOption> answers = new ArrayList<>();
        if (!offered.isEmpty()) {
            answers.add(option(AnswerKind.SERVICE));
        }
        if (!running.isEmpty()) {
            answers.add(option(AnswerKind.PROJECT));
        }
        List<FormOption> ahead = firmEvents.of(initiative);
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
    public None execute(Need subject, FormInput input) {
        AnswerNeedForm form =
                input.validate(AnswerNeedForm.class, answers -> answers.notBefore("askOn", calendar.today()));
        UUID id = subject.id();
        Need need = table.lock(id).orElseThrow(Needs::unknown);
        String about = form.about();
        NeedAnswer needAnswer = new NeedAnswer(
                UUID.randomUUID(),
                form.answer(),
                about == null ? null : UUID.fromString(about),
                about == null ? null : label(input.form(), form.answer(), about),
                form.words().strip(),
                form.askOn(),
                currentUser.person(),
                clock.instant(),
                null);
        table.answer(id, needAnswer);
        auditLog.answered(need, needAnswer);
        events.publishEvent(new NeedAnswered(id));
        return None.NONE;
    }

    private static @Nullable String label(TaskForms.PreparedForm preparedForm, AnswerKind kind, String about) {
        return preparedForm.schema().field(kind.name().toLowerCase(Locale.ROOT)).stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> it.value().equals(about))
                .map(FormOption::label)
                .findFirst()
                .orElse(null);
    }
}

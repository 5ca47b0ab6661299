package org.hito.results.indicator;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates an indicator for an initiative, with its targets and, if it is already known, its baseline. The initiative's
 * director and professionals may do this.
 */
@CommandRoute(
        name = "define-indicator",
        summary = "Define an indicator",
        page = "/initiatives/{id}/results/new",
        api = "POST /api/initiatives/{id}/indicators",
        operation = "indicator_define",
        status = HttpStatus.CREATED,
        notice = "results.defined",
        back = "/initiatives/{id}/results")
@CommandForm(title = "results.define", lead = "results.define.lead", branching = true)
@LocksInitiative
public class DefineIndicator implements FormCommand<Initiative, Indicator>, SubjectLoader<Initiative> {
    private static final Pattern UNIT = Pattern.compile("\\(([^()]{1,60})\\)$");

    private final TeamAccess access;
    private final Responsible responsible;
    private final IndicatorTable table;
    private final IndicatorAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;
    private final InitiativeAccess initiatives;
    private final Indicators indicators;

    DefineIndicator(
            TeamAccess access,
            Responsible responsible,
            IndicatorTable table,
            IndicatorAuditWriter auditLog,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json,
            InitiativeAccess initiatives,
            Indicators indicators) {
        this.access = access;
        this.responsible = responsible;
        this.table = table;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
        this.initiatives = initiatives;
        this.indicators = indicators;
    }

    /** Unlike with other forms of an initiative, a request that names no initiative is answered with 404. */
    @Override
    public Initiative find(Target target) {
        return initiatives.visible(target.id("problem.initiative-not-found"));
    }

    @Override
    public String page(Initiative initiative) {
        return "/initiatives/" + initiative.id();
    }

    @Override
    public String title(Initiative initiative) {
        return initiative.name();
    }

    @Override
    public UUID initiative(Initiative initiative) {
        return initiative.id();
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        List<PersonView> team = responsible.of(initiative.id());
        ObjectNode data = json.createObjectNode();
        team.stream().findFirst().ifPresent(it -> data.put("responsible", it.username()));
        return new FormPrefill(data, Map.of("team", Responsible.options(team)));
    }

    /** The link can give the name that a plan or a project uses, followed by the unit in brackets. */
    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm preparedForm, Initiative initiative, Target target) {
        String name = target.parameter("name");
        if (name == null || name.isBlank()) {
            return preparedForm;
        }
        ObjectNode known = preparedForm.data().deepCopy().put("name", name.strip());
        Matcher unit = UNIT.matcher(name.strip());
        return preparedForm.about(name.strip(), unit.find() ? known.put("unit", unit.group(1)) : known);
    }

    @Override
    public Indicator execute(Initiative subject, FormInput input) {
        UUID initiative = subject.id();
        DefineIndicatorForm form = input.validate(DefineIndicatorForm.class, answers -> wrong(initiative, answers));
        Baseline baseline = baseline(form);
        UUID person = responsible.of(initiative).stream()
                .filter(it -> it.username().equals(form.responsible()))
                .findFirst()
                .orElseThrow()
                .id();
        Indicator made = new Indicator(
                UUID.randomUUID(),
                initiative,
                form.subject(),
                form.name().strip(),
                form.area(),
                form.level(),
                form.unit().strip(),
                form.direction(),
                form.source().strip(),
                person,
                form.frequency(),
                clock.instant(),
                List.of(new Series(1, baseline, form.targets())));
        table.add(made);
        auditLog.defined(made);
        return table.find(made.id()).orElseThrow();
    }

    @Override
    public Redirect redirect(Initiative initiative, Indicator made, Redirect standard) {
        return standard.to("/indicators/" + made.id());
    }

    @Override
    public String location(Indicator made) {
        return "/api/indicators/" + made.id();
    }

    private List<FieldError> wrong(UUID initiative, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture("baselineDate", calendar));
        answers.text("name").ifPresent(it -> errors.addAll(indicators.nameTaken(initiative, it)));
        answers.day("baselineDate").ifPresent(it -> errors.addAll(TargetDateValidator.after(it, answers)));
        return errors;
    }

    private static @Nullable Baseline baseline(DefineIndicatorForm form) {
        return form.baseline() == null || form.baselineDate() == null || form.baselineSource() == null
                ? null
                : new Baseline(
                        form.baseline(),
                        form.baselineDate(),
                        form.baselineSource().strip());
    }
}

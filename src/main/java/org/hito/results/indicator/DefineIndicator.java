package org.hito.results.indicator;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.FieldError;
import org.hito.identity.PersonView;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotFound;
import org.hito.platform.PlainName;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The form with which the team of an initiative says what will be measured. */
@Component
public class DefineIndicator implements StartForm {

    private static final String FORM = "define-indicator";
    private static final Pattern UNIT = Pattern.compile("\\(([^()]{1,60})\\)$");

    private final StartForms forms;
    private final TeamAccess access;
    private final Responsible responsible;
    private final IndicatorTable table;
    private final IndicatorTrail trail;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    DefineIndicator(
            StartForms forms,
            TeamAccess access,
            Responsible responsible,
            IndicatorTable table,
            IndicatorTrail trail,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.forms = forms;
        this.access = access;
        this.responsible = responsible;
        this.table = table;
        this.trail = trail;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param initiative of which it tells */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        access.mustRecord(initiative);
        List<PersonView> team = responsible.of(initiative);
        ObjectNode data = json.createObjectNode();
        team.stream().findFirst().ifPresent(it -> data.put("responsible", it.username()));
        return new FormPrefill(data, Map.of("team", Responsible.options(team)));
    }

    public TaskForms.Handed handed(UUID initiative) {
        return forms.handed(FORM, initiative);
    }

    /** @param name as a plan or a project calls it, its unit in brackets behind it; null for none */
    public TaskForms.Handed handed(UUID initiative, @Nullable String name) {
        TaskForms.Handed handed = handed(initiative);
        if (name == null || name.isBlank()) {
            return handed;
        }
        ObjectNode known = handed.data().deepCopy().put("name", name.strip());
        Matcher unit = UNIT.matcher(name.strip());
        return handed.about(name.strip(), unit.find() ? known.put("unit", unit.group(1)) : known);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Indicator submitted(UUID initiative, SentForm sent) {
        access.mustRecord(initiative);
        return submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public Indicator submitted(UUID initiative, ObjectNode sent) {
        DefineIndicatorForm form = forms.accept(
                        handed(initiative),
                        sent,
                        null,
                        DefineIndicatorForm.class,
                        answers -> wrong(initiative, answers))
                .form();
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
        trail.defined(made);
        return table.find(made.id()).orElseThrow();
    }

    private List<FieldError> wrong(UUID initiative, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notAhead("baselineDate", calendar));
        answers.text("name").ifPresent(it -> errors.addAll(taken(initiative, it)));
        answers.day("baselineDate").ifPresent(it -> errors.addAll(TargetDays.after(it, answers)));
        return errors;
    }

    /** Plans, projects and spreadsheets know an indicator by its name alone. */
    private List<FieldError> taken(UUID initiative, String name) {
        return table.of(List.of(initiative)).stream()
                .filter(it -> PlainName.of(it.name()).equals(PlainName.of(name)))
                .findFirst()
                .map(it -> new FieldError("name", "option", Map.of("kind", "indicator-named", "limit", it.name())))
                .stream()
                .toList();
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

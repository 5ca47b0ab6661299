package org.hito.results.measurement;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records a measurement from a form in which the user also chooses one of the initiative's indicators. It delegates to
 * {@link RecordMeasurement}, which applies the rules.
 */
@CommandRoute(
        name = "record-initiative-measurement",
        summary = "Record a measurement of one of an initiative's indicators",
        page = "/initiatives/{id}/measurements/new",
        api = "POST /api/initiatives/{id}/measurements/single",
        status = HttpStatus.CREATED,
        notice = "results.measurements.noted")
@CommandForm(title = "quick.measurement")
class RecordInitiativeMeasurement implements FormCommand<Initiative, Measurement> {

    private static final String INDICATOR = "indicator";

    private final TeamAccess team;
    private final Indicators indicators;
    private final FormCommands commands;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    RecordInitiativeMeasurement(
            TeamAccess team,
            Indicators indicators,
            FormCommands commands,
            CommunityCalendar calendar,
            MessageSource messages) {
        this.team = team;
        this.indicators = indicators;
        this.commands = commands;
        this.calendar = calendar;
        this.messages = messages;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("day", calendar.today().toString()));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Initiative initiative) {
        List<Indicator> all = indicators.all(initiative.id());
        FormSchema schema = withUnits(form.schema().withChoice(INDICATOR, options(all)), all);
        return form.withSchema(
                all.isEmpty()
                        ? schema.withHelp(
                                INDICATOR,
                                messages.getMessage("quick.measurement.none", null, LocaleContextHolder.getLocale()))
                        : schema);
    }

    static List<FormOption> options(List<Indicator> all) {
        return all.stream()
                .map(it -> new FormOption(it.id().toString(), it.name() + " · " + it.unit()))
                .toList();
    }

    /** The value has the unit of the chosen indicator. */
    static FormSchema withUnits(FormSchema schema, List<Indicator> all) {
        Map<String, String> units = new LinkedHashMap<>();
        all.forEach(it -> units.put(it.id().toString(), it.unit()));
        return schema.withUnits("value", INDICATOR, units);
    }

    @Override
    public Measurement execute(Initiative initiative, FormInput input) {
        RecordInitiativeMeasurementForm form = input.validate(RecordInitiativeMeasurementForm.class);
        ObjectNode data = input.data().deepCopy().without(INDICATOR);
        if (!StringUtils.hasText(form.source())) {
            data.put("source", indicators.visible(form.indicator()).source());
        }
        return commands.submit(RecordMeasurement.class, form.indicator(), data);
    }

    @Override
    public String location(Measurement measurement) {
        return "/api/indicators/" + measurement.indicator() + "/measurements";
    }
}

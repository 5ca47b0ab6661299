package org.hito.results.base;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.StateConflict;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.spreadsheet.mapping.Message;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records a number from a mercantile register extract, such as the count of firms, as a measurement of a cluster indicator,
 * with the extract's source and date.
 */
@CommandRoute(
        name = "measure-business-base",
        summary = "Record a number of an extract as a cluster measurement",
        page = "/extracts/{id}/measurements",
        status = HttpStatus.CREATED,
        notice = "results.measurements.noted")
@CommandForm(title = "base.measure")
class MeasureBusinessBase implements FormCommand<RegisterExtract, Measurement> {

    record MeasureBusinessBaseForm(BaseMetric metric, String indicator) {}

    private final Indicators indicators;
    private final FormCommands commands;
    private final TeamAccess team;
    private final Amounts amounts;
    private final MessageSource texts;
    private final ExtractImports imports;

    MeasureBusinessBase(
            Indicators indicators,
            FormCommands commands,
            TeamAccess team,
            Amounts amounts,
            MessageSource texts,
            ExtractImports imports) {
        this.indicators = indicators;
        this.commands = commands;
        this.team = team;
        this.amounts = amounts;
        this.texts = texts;
        this.imports = imports;
    }

    @Override
    public Permission permission(RegisterExtract extract) {
        return team.permission(extract.initiative());
    }

    @Override
    public Permission precondition(RegisterExtract extract) {
        return Permission.granted()
                .unless(indicatorsFor(extract).isEmpty(), () -> StateConflict.harmless("problem.extract-no-indicator"));
    }

    @Override
    public FormPrefill prefill(RegisterExtract extract) {
        List<FormOption> metrics = Stream.of(BaseMetric.values())
                .flatMap(it -> it
                        .of(extract)
                        .map(value -> new FormOption(it.name(), Message.of(it).in(texts) + ": " + amounts.of(value)))
                        .stream())
                .toList();
        return new FormPrefill(null, Map.of("metrics", metrics, "indicators", indicatorsFor(extract)));
    }

    @Override
    public Measurement execute(RegisterExtract extract, FormInput input) {
        MeasureBusinessBaseForm form = input.validate(MeasureBusinessBaseForm.class);
        ObjectNode measurement = JsonNodeFactory.instance
                .objectNode()
                .put("day", extract.asOf().toString())
                .put("value", form.metric().of(extract).orElseThrow())
                .put("source", extract.source());
        Measurement made = commands.submit(RecordMeasurement.class, UUID.fromString(form.indicator()), measurement);
        imports.measured(extract, made);
        return made;
    }

    @Override
    public Redirect redirect(RegisterExtract extract, Measurement made, Redirect standard) {
        return standard.to("/indicators/" + made.indicator());
    }

    /** A series takes no measurement from before its baseline. */
    private List<FormOption> indicatorsFor(RegisterExtract extract) {
        return indicators.all(extract.initiative()).stream()
                .filter(it -> it.subject() == IndicatorSubject.CLUSTER)
                .filter(it -> it.baseline() == null || !it.baseline().on().isAfter(extract.asOf()))
                .map(it -> new FormOption(it.id().toString(), it.name() + " (" + it.unit() + ")"))
                .toList();
    }
}

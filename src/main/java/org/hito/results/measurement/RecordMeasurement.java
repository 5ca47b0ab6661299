package org.hito.results.measurement;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records a measured value of an indicator, which may replace a wrong one. The initiative's director and professionals
 * may do this.
 */
@Order(1)
@CommandRoute(
        name = "record-measurement",
        summary = "Record a measurement of an indicator",
        page = "/indicators/{id}/measurements",
        operation = "indicator_measure",
        may = "measure",
        notice = "results.measurements.noted",
        status = HttpStatus.CREATED)
@CommandForm(title = "results.measurements", lead = "results.measurements.lead")
public class RecordMeasurement implements FormCommand<Indicator, Measurement> {

    private final Measurements measurements;
    private final MeasurementCorrections corrections;
    private final LateMeasurements late;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;
    private final TeamAccess access;
    private final Indicators indicators;
    private final MeasurementPlausibilityCheck plausibilityCheck;

    RecordMeasurement(
            Measurements measurements,
            MeasurementCorrections corrections,
            LateMeasurements late,
            AuditLog auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json,
            TeamAccess access,
            Indicators indicators,
            MeasurementPlausibilityCheck plausibilityCheck) {
        this.measurements = measurements;
        this.corrections = corrections;
        this.late = late;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
        this.access = access;
        this.indicators = indicators;
        this.plausibilityCheck = plausibilityCheck;
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Indicator indicator) {
        return form.withSchema(form.schema().inUnit(indicator.unit()));
    }

    @Override
    public Permission permission(Indicator indicator) {
        return access.permission(indicator.initiative());
    }

    @Override
    public FormPrefill prefill(Indicator it) {
        ObjectNode data =
                json.createObjectNode().put("day", proposedDay(it).toString()).put("source", it.source());
        List<FormOption> offered = corrections.offered(it);
        return new FormPrefill(
                data,
                Map.of("measured", offered),
                offered.isEmpty() ? Map.of(MeasurementCorrections.FIELD, "=true") : Map.of());
    }

    @Override
    public Measurement execute(Indicator indicator, FormInput input) {
        RecordMeasurementForm form = input.validate(
                RecordMeasurementForm.class,
                answers -> wrong(
                        indicator,
                        answers.day("day").orElse(null),
                        answers.text(MeasurementCorrections.FIELD).orElse(null)));
        Measurement made = keep(indicator, form, input.evidence());
        late.cancelTask(indicator.id());
        return made;
    }

    @Override
    public String location(Measurement made) {
        return "/api/indicators/" + made.indicator() + "/measurements";
    }

    /** Records the measurement submitted in an overdue-measurement task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordFromTask(UUID id, RecordMeasurementForm form) {
        keep(indicators.locked(id), form, Map.of());
        late.taskCompleted(id);
    }

    /** Records a batch of validated measurements, and returns them as items of their import. The caller checks the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<ImportItem> recordAll(UUID id, List<RecordMeasurementForm> forms) {
        Indicator indicator = indicators.locked(id);
        List<Measurement> made =
                forms.stream().map(it -> createAndLog(indicator, it, Map.of())).toList();
        measurements.addAll(id, made);
        if (made.stream().anyMatch(it -> !indicator.precedesBaseline(it.on()))) {
            late.cancelTask(id);
        }
        return made.stream()
                .map(it -> ImportItem.created(Measurement.TYPE, it.id()))
                .toList();
    }

    private Measurement keep(Indicator indicator, RecordMeasurementForm form, Map<String, String> evidence) {
        Measurement made = createAndLog(indicator, form, evidence);
        plausibilityCheck.check(indicator, made.corrects(), made.on(), made.value());
        measurements.addAll(indicator.id(), List.of(made));
        return made;
    }

    private Measurement createAndLog(Indicator indicator, RecordMeasurementForm form, Map<String, String> evidence) {
        Measurement wrong =
                corrections.findCorrected(indicator, form.corrects()).orElse(null);
        Measurement made = new Measurement(
                UUID.randomUUID(),
                indicator.id(),
                indicator.running().number(),
                form.value(),
                form.day(),
                form.source().strip(),
                Objects.requireNonNullElse(form.evidence(), List.of()),
                currentUser.person(),
                clock.instant(),
                wrong == null ? null : wrong.id());
        auditLog.record(auditEntry(indicator, wrong)
                .with("id", made.id().toString())
                .with("about", indicator.id().toString())
                .with("indicator", indicator.name())
                .with("value", made.value())
                .with("unit", indicator.unit())
                .with("day", made.on().toString())
                .with("source", made.source())
                .with("documents", made.evidence())
                .evidence(evidence));
        return made;
    }

    private static AuditEntry auditEntry(Indicator indicator, @Nullable Measurement wrong) {
        AuditStream initiative = AuditStream.initiative(indicator.initiative());
        return wrong == null
                ? AuditEntry.of(initiative, ResultAuditEvents.MEASURED)
                : AuditEntry.of(initiative, SharedAuditEvents.RESULTS_MEASUREMENT_CORRECTED)
                        .with("was", wrong.value())
                        .with("before", wrong.on().toString());
    }

    public List<FieldError> wrong(Indicator indicator, RecordMeasurementForm form) {
        return wrong(indicator, form.day(), form.corrects());
    }

    /** Raises the same plausibility warnings as entering this value by hand. */
    public void raiseDoubts(Indicator indicator, RecordMeasurementForm form) {
        plausibilityCheck.check(indicator, null, form.day(), form.value());
    }

    /** An import also accepts historical values from before the baseline. */
    public List<FieldError> validateImported(LocalDate day) {
        return calendar.ahead(day) ? List.of(FieldError.notAfter("day", calendar.today())) : List.of();
    }

    /** The date must not be before the baseline or in the future. */
    private List<FieldError> wrong(Indicator indicator, @Nullable LocalDate day, @Nullable String corrects) {
        List<FieldError> errors = new ArrayList<>();
        if (day != null && calendar.ahead(day)) {
            errors.add(FieldError.notAfter("day", calendar.today()));
        }
        Baseline baseline = indicator.baseline();
        if (day != null && baseline != null && day.isBefore(baseline.on())) {
            errors.add(FieldError.notBefore("day", baseline.on()));
        }
        if (corrections.isStale(indicator, corrects)) {
            errors.add(FieldError.of(MeasurementCorrections.FIELD, "option"));
        }
        return errors;
    }

    /**
     * A late measurement is for the end of the period that it is due for, so that a year's value stays in its year and the schedule does not drift.
     * If several periods have ended since, it is for the last of them.
     */
    private LocalDate proposedDay(Indicator indicator) {
        LocalDate today = calendar.today();
        LocalDate due = late.dueOn(indicator);
        return due.isAfter(today) ? today : indicator.frequency().lastEnd(due, today);
    }
}

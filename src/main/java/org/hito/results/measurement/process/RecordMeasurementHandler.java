package org.hito.results.measurement.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Handles the task that records an overdue measurement. */
@Component
class RecordMeasurementHandler implements FormHandler<RecordMeasurementForm> {

    private final Indicators indicators;
    private final RecordMeasurement record;

    RecordMeasurementHandler(Indicators indicators, RecordMeasurement record) {
        this.indicators = indicators;
        this.record = record;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return record.prefill(indicator(task));
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return form.inUnit(indicator(task).unit());
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public List<FieldError> check(TaskFacts task, RecordMeasurementForm form) {
        return record.wrong(indicator(task), form);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, RecordMeasurementForm form) {
        record.recordFromTask(indicator(task).id(), form);
        return Map.of();
    }

    private Indicator indicator(TaskFacts task) {
        return indicators.ofTask(UUID.fromString(task.businessKey()));
    }
}

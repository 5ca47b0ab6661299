package org.hito.results.importing;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisation;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.RecordMeasurementForm;
import org.jspecify.annotations.Nullable;

/**
 * One measurement from an uploaded file after validation, with the effect that importing it would have.
 *
 * @param firm null for a value of the whole initiative or cluster
 * @param form null if the value could not be read
 * @param replaced the stored value for the same day, or null
 * @param outlier whether the value is far outside its series
 * @param superseded whether it is stored but has been replaced, so that it must not be recorded again
 */
public record CheckedValue(
        SheetValue read,
        @Nullable Organisation firm,
        @Nullable RecordMeasurementForm form,
        @Nullable BigDecimal replaced,
        Outcome outcome,
        boolean outlier,
        boolean superseded,
        List<FieldError> errors) {

    public enum Outcome {
        READY,
        /** The same measurement is already stored. */
        UNCHANGED,
        /** The file has the same measurement further up. */
        REPEATED,
        INVALID
    }

    public boolean ready() {
        return outcome == Outcome.READY;
    }

    public boolean invalid() {
        return outcome == Outcome.INVALID;
    }

    /** Only for a value that could be read. */
    Indicator indicator() {
        return Objects.requireNonNull(read.indicator());
    }

    /** Only for a value that could be read. */
    RecordMeasurementForm measurement() {
        return Objects.requireNonNull(form);
    }

    CheckedValue with(Outcome other, List<FieldError> reasons) {
        return new CheckedValue(read, firm, form, replaced, other, outlier, superseded, reasons);
    }

    CheckedValue asOutlier() {
        return new CheckedValue(read, firm, form, replaced, outcome, true, superseded, errors);
    }
}

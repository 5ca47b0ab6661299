package org.hito.results.measurement;

import java.math.BigDecimal;
import java.util.List;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisation;
import org.hito.results.indicator.Indicator;
import org.jspecify.annotations.Nullable;

/**
 * A value of a spreadsheet as it was understood.
 *
 * @param number of its line in the text, from 1
 * @param named the indicator as it stands there
 * @param indicator that is meant, or null
 * @param firm of which it tells, or null where it is about all
 * @param form as one would fill it in, null where something is wrong
 * @param replaced the value of the same day that it would replace, or null
 * @param errors what is to be mended
 */
public record ReadLine(
        int number,
        String named,
        @Nullable Indicator indicator,
        @Nullable Organisation firm,
        @Nullable RecordMeasurementForm form,
        @Nullable BigDecimal replaced,
        List<FieldError> errors) {

    public boolean right() {
        return errors.isEmpty();
    }
}

package org.hito.results.importing;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.hito.form.typed.DateRange;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.value.Reading;
import org.jspecify.annotations.Nullable;

/**
 * One measurement as parsed from an uploaded sheet, before it is compared with stored data.
 *
 * @param indicator null if the file names none, an unknown one or several
 */
public record SheetValue(
        ValueCell cell, @Nullable Indicator indicator, Reading<DateRange> day, Reading<BigDecimal> amount) {

    public int row() {
        return cell.row();
    }

    /** A period is recorded on its last day. */
    public @Nullable LocalDate date() {
        DateRange range = day.value();
        return range == null ? null : range.last();
    }
}

package org.hito.results.importing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import org.hito.form.typed.DateRange;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Question;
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

    /** The question that keeps this value from being recorded. */
    Optional<Question> openQuestion(MappedSheet sheet) {
        return sheet.openQuestions(row())
                .filter(it -> cell.column() != null && !SeriesChoice.isAboutIndicator(it))
                .findFirst();
    }

    /** A period is recorded on its last day. */
    public @Nullable LocalDate date() {
        DateRange range = day.value();
        return range == null ? null : range.last();
    }
}

package org.hito.results.importing.web;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.hito.results.importing.CheckedValue;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.ValueText;
import org.jspecify.annotations.Nullable;

/**
 * One row of the preview page of a measurement import, formatted so that its value cannot be misread.
 *
 * @param address of its cell, such as C7
 */
record PreviewRow(
        CheckedValue checked,
        String address,
        String day,
        String value,
        @Nullable String replaced) {
    private static final int MAX_ROWS = 200;

    /** Outliers come first, so that a long file cannot hide them. */
    static List<PreviewRow> sample(List<CheckedValue> ready, Locale locale) {
        return ready.stream()
                .sorted(Comparator.comparing(it -> !it.outlier()))
                .limit(MAX_ROWS)
                .map(it -> of(it, locale))
                .toList();
    }

    /** Every value that replaces a stored one, however long the file is. */
    static List<PreviewRow> replacing(List<CheckedValue> ready, Locale locale) {
        return ready.stream()
                .filter(it -> it.replaced() != null)
                .map(it -> of(it, locale))
                .toList();
    }

    private static PreviewRow of(CheckedValue checked, Locale locale) {
        RecordMeasurementForm form = Objects.requireNonNull(checked.form());
        BigDecimal replaced = checked.replaced();
        return new PreviewRow(
                checked,
                Sheet.letter(Objects.requireNonNull(checked.read().cell().column()))
                        + checked.read().row(),
                ValueText.date(form.day(), locale),
                ValueText.number(form.value(), locale),
                replaced == null ? null : ValueText.number(replaced, locale));
    }
}

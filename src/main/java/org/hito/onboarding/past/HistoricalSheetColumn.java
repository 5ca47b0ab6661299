package org.hito.onboarding.past;

import java.util.List;
import org.hito.spreadsheet.mapping.ImportField;
import org.jspecify.annotations.Nullable;

/**
 * A column of a {@link PastSheet}, a workbook sheet with an imported initiative's historical data.
 *
 * @param key permanent, because answers name it. Where a form records the row, it is the key of the form's field
 * @param required whether every row needs a value. For a choice, one answer for all rows may replace the column
 * @param choices the type of a choice, or null
 */
public record HistoricalSheetColumn(
        String key,
        ImportField.Type type,
        boolean required,
        int maxLength,
        @Nullable Class<? extends Enum<?>> choices) {

    static HistoricalSheetColumn text(String key, int maxLength) {
        return new HistoricalSheetColumn(key, ImportField.Type.TEXT, false, maxLength, null);
    }

    static HistoricalSheetColumn number(String key) {
        return new HistoricalSheetColumn(key, ImportField.Type.NUMBER, false, 0, null);
    }

    static HistoricalSheetColumn date(String key) {
        return new HistoricalSheetColumn(key, ImportField.Type.DATE, false, 0, null);
    }

    static HistoricalSheetColumn choice(String key, Class<? extends Enum<?>> choices) {
        return new HistoricalSheetColumn(key, ImportField.Type.TEXT, false, 0, choices);
    }

    HistoricalSheetColumn asRequired() {
        return new HistoricalSheetColumn(key, type, true, maxLength, choices);
    }

    /** Empty unless it is a choice. */
    public List<Enum<?>> options() {
        return choices == null ? List.of() : List.<Enum<?>>of(choices.getEnumConstants());
    }
}

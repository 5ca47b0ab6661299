package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.StatedScale;
import org.jspecify.annotations.Nullable;

/**
 * A kind of table that a sheet can be mapped to, such as a list of organisations.
 *
 * @param headings maps headings to the keys of the fields
 */
public record ImportTarget(String key, Message label, List<ImportField> fields, Vocabulary<String> headings) {

    public Optional<ImportField> field(String fieldKey) {
        return fields.stream().filter(it -> it.key().equals(fieldKey)).findFirst();
    }

    /** A heading without the scale or currency in its last brackets, as in "Valor (millones de pesos)". Empty if it has none. */
    private static Optional<String> withoutUnit(String heading) {
        int bracket = heading.lastIndexOf('(');
        String unit = heading.substring(bracket + 1);
        return bracket > 0
                        && (NamedCurrency.in(unit) != null
                                || StatedScale.in(unit).isPresent())
                ? Optional.of(heading.substring(0, bracket))
                : Optional.empty();
    }

    /** The field key of each column, or null. Of a heading on several rows, the last row alone may name the field. */
    public List<@Nullable String> recognise(Sheet sheet) {
        List<@Nullable String> keys = new ArrayList<>();
        sheet.header().forEach(it -> keys.add(headings.find(it)));
        for (int column = 0; column < keys.size(); column++) {
            List<Cell> parts = sheet.headingParts(column);
            if (keys.get(column) == null) {
                keys.set(
                        column,
                        withoutUnit(sheet.header().get(column))
                                .map(headings::find)
                                .filter(this::isNumber)
                                .orElse(null));
            }
            if (keys.get(column) == null && parts.size() > 1) {
                keys.set(column, headings.find(parts.get(parts.size() - 1).text()));
            }
        }
        return keys;
    }

    private boolean isNumber(String fieldKey) {
        return field(fieldKey)
                .filter(it -> it.type() == ImportField.Type.NUMBER)
                .isPresent();
    }
}

package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.StatedUnit;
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

    /** The field key of each column, or null. Of a heading on several rows, the last row alone may name the field. */
    public List<@Nullable String> recognise(Sheet sheet) {
        List<@Nullable String> keys = new ArrayList<>();
        sheet.header().forEach(it -> keys.add(headings.find(it)));
        for (int column = 0; column < keys.size(); column++) {
            List<Cell> parts = sheet.headingParts(column);
            if (keys.get(column) == null) {
                keys.set(
                        column,
                        Optional.of(StatedUnit.withoutUnit(sheet.header().get(column)))
                                .map(headings::find)
                                .filter(this::isNumber)
                                .orElse(null));
            }
            if (keys.get(column) == null && parts.size() > 1) {
                keys.set(column, headings.find(parts.getLast().text()));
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

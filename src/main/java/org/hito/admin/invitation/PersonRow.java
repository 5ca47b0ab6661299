package org.hito.admin.invitation;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.MailCell;
import org.hito.spreadsheet.value.NoValue;

/**
 * Reads a person's name, email addresses, roles and council seat from one row of an uploaded list of people to invite.
 */
record PersonRow(MappedSheet sheet, Sheet.Line line) {

    /** The name, with each part once. */
    String name() {
        String full = joined(PersonField.FULL_NAME);
        String given = joined(PersonField.NAME, PersonField.FIRST_NAME, PersonField.MIDDLE_NAME);
        String surnames = joined(PersonField.SURNAME, PersonField.SECOND_SURNAME);
        boolean repeated = surnames.contains(" ") && includes(given, surnames);
        String parts = repeated ? given : (given + " " + surnames).strip();
        if (full.isEmpty()) {
            return parts;
        }
        if (given.isEmpty() || surnames.isEmpty()) {
            return withMissingWords(full, surnames);
        }
        // An address book may show "Quiroga, Inés" or "Dr. Inés Quiroga" as the full name.
        return full.length() > parts.length() && NameNormaliser.of(full).startsWith(NameNormaliser.of(given))
                ? full
                : parts;
    }

    /** The entries of all address columns from the left. Those without an at sign, such as Exchange's internal ones, come last. */
    List<String> addresses() {
        return texts(PersonField.EMAIL)
                .flatMap(it -> MailCell.addresses(it).stream())
                .distinct()
                .sorted(Comparator.comparing(it -> !it.contains("@")))
                .toList();
    }

    List<String> roles() {
        return texts(PersonField.ROLES)
                .flatMap(it -> Stream.of(it.split("[,;/|\\n]")))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    /** Empty if the row names no council seat. */
    String seat() {
        return joined(PersonField.SEAT).strip();
    }

    /** Whether a column that is used has an error such as {@code #REF!}. That cell is read as empty. */
    boolean hasErrorCell() {
        return Stream.of(PersonField.values())
                .flatMap(it -> sheet.columns(it.name()).stream())
                .anyMatch(it -> CellError.is(line.cell(it)));
    }

    /** Whether a name consists of these words and others. */
    static boolean includes(String name, String searchText) {
        String whole = " " + NameNormaliser.of(name) + " ";
        String part = " " + NameNormaliser.of(searchText) + " ";
        return whole.length() > part.length() && whole.contains(part);
    }

    private static String withMissingWords(String name, String surnames) {
        Set<String> present = Set.copyOf(words(name));
        return Stream.concat(
                        Stream.of(name), Stream.of(surnames.split(" ")).filter(it -> !present.containsAll(words(it))))
                .collect(Collectors.joining(" "))
                .strip();
    }

    private static List<String> words(String text) {
        return List.of(NameNormaliser.of(text).split(" "));
    }

    private String joined(PersonField... fields) {
        return Stream.of(fields)
                .flatMap(this::texts)
                .collect(Collectors.joining(" "))
                .replaceAll("\\s+", " ");
    }

    private Stream<String> texts(PersonField field) {
        return sheet.columns(field.name()).stream().filter(this::hasValue).map(line::multiline);
    }

    private boolean hasValue(int column) {
        Cell cell = line.typed(column);
        boolean mergedAcross = cell.copy()
                && column > 0
                && sheet.field(column - 1) != null
                && cell.text().equals(line.cell(column - 1));
        // Na and Nan are names, although they look like marks for a missing value.
        boolean missing = NoValue.is(cell) && !cell.text().matches("[A-Z][a-z]+");
        return !mergedAcross && !missing && !CellError.is(cell.text());
    }
}

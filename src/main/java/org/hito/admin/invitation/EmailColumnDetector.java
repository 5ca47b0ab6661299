package org.hito.admin.invitation;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the email column of an uploaded spreadsheet by looking at its cells. The heading is not enough: the export of an
 * online form can have an email column that only says "anonymous".
 */
final class EmailColumnDetector {

    private static final String EMAIL = PersonField.EMAIL.name();
    private static final Pattern HEADING = Pattern.compile("(?iu)correo|mail");
    private static final Pattern ADDRESS = Pattern.compile("[^\\s@()]+@[^\\s@()]+");

    private EmailColumnDetector() {}

    /** If the recognised columns have no address at all, another column of addresses takes their place. */
    static void correct(Sheet sheet, List<@Nullable String> keys) {
        List<Integer> recognised = assigned(keys);
        List<Integer> others = others(sheet, keys);
        boolean withAddresses = recognised.stream()
                .anyMatch(column ->
                        sheet.lines().stream().anyMatch(it -> it.cell(column).contains("@")));
        if (!recognised.isEmpty() && !withAddresses && !others.isEmpty()) {
            recognised.forEach(it -> keys.set(it, null));
            keys.set(others.get(0), EMAIL);
        }
    }

    /** The numbered addresses of a contact export complement each other, so they are one candidate. */
    static ColumnChoice choice(Sheet sheet, List<@Nullable String> keys) {
        return new ColumnChoice(
                EMAIL,
                Stream.concat(
                                Stream.of(assigned(keys)),
                                others(sheet, keys).stream().map(List::of))
                        .filter(it -> !it.isEmpty())
                        .toList());
    }

    private static List<Integer> assigned(List<@Nullable String> keys) {
        return IntStream.range(0, keys.size())
                .filter(it -> EMAIL.equals(keys.get(it)))
                .boxed()
                .toList();
    }

    private static List<Integer> others(Sheet sheet, List<@Nullable String> keys) {
        return IntStream.range(0, keys.size())
                .filter(it -> keys.get(it) == null
                        && HEADING.matcher(sheet.header().get(it)).find()
                        && hasAddresses(sheet, it))
                .boxed()
                .toList();
    }

    private static boolean hasAddresses(Sheet sheet, int column) {
        List<String> filled = sheet.lines().stream()
                .map(it -> it.cell(column))
                .filter(it -> !it.isEmpty())
                .toList();
        return 2 * filled.stream().filter(ADDRESS.asMatchPredicate()).count() > filled.size();
    }
}

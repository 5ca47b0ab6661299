package org.hito.workflow.paste;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.form.FormField;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;

/** Judges whether a row holds the headings of a list, or its data. */
final class HeadingEvidence {

    /** Further cells of a row are not searched for headings. */
    private static final int MOST_CELLS = 100;

    private static final Pattern NUMBERING = Pattern.compile("(?iu)#|n(o|ro|[uú]m)?\\.?[º°]?|[ií]tem");

    /** How surely a text is a heading. */
    private enum Sign {
        NONE,
        /** It has further words, like many values: "Actividad de cierre". */
        WEAK,
        LIKELY,
        CERTAIN
    }

    private final HeadingMatcher headings;
    private final Choices choices;
    private final List<FormField> order;
    private final Map<String, Sign> signs = new HashMap<>();

    /** @param order the fields of the columns if there are no headings */
    HeadingEvidence(HeadingMatcher headings, Choices choices, List<FormField> order) {
        this.headings = headings;
        this.choices = choices;
        this.order = order;
    }

    /** The number of headings in a row, by which the importers' code finds the table. Zero for a row that looks like data. */
    int count(List<String> row) {
        List<String> filled =
                row.stream().filter(it -> !it.isEmpty()).distinct().toList();
        List<String> known = known(row, Sign.WEAK);
        long words = filled.stream().filter(it -> !isValue(it)).count();
        if (known.size() == 1) {
            String first = filled.getFirst();
            return words == filled.size()
                            && known.contains(first)
                            && sign(first).compareTo(Sign.LIKELY) >= 0
                    ? 1
                    : 0;
        }
        // The months or years of a timeline may stand beside the headings.
        boolean plausible = words == filled.size() || (known(row, Sign.LIKELY).size() > 1 && known.size() * 2L > words);
        return plausible ? known.size() : 0;
    }

    /** Unless two of them are certain, headings count only at the top or below titles that are narrower. */
    boolean confirmsHeadings(Sheet sheet) {
        List<String> header = sheet.header();
        if (count(header) > 1 && known(header, Sign.CERTAIN).size() > 1) {
            return true;
        }
        long width = header.stream().filter(it -> !it.isEmpty()).count();
        boolean belowTitles = sheet.skipped().stream()
                .filter(it -> it.number() < sheet.headingRow())
                .allMatch(it -> it.filled() < width);
        boolean aboveValues = !sheet.lines().isEmpty()
                && !known(header, Sign.LIKELY).isEmpty()
                && header.stream().noneMatch(HeadingEvidence::isValue)
                && sheet.lines().getFirst().cells().stream().anyMatch(HeadingEvidence::isValue);
        return belowTitles && (count(header) > 0 || aboveValues);
    }

    /** Whether rows without known headings can be data in the list's own order. The first with several cells decides. */
    boolean allowsData(List<Sheet.Line> rows) {
        Sheet.Line first =
                rows.stream().filter(it -> it.filled() > 1).findFirst().orElse(null);
        if (first == null || first.equals(rows.getLast())) {
            return true;
        }
        Sheet.Line next = rows.get(rows.indexOf(first) + 1);
        int[] columns = IntStream.range(0, first.width())
                .filter(it -> !NoValue.is(first.typed(it)))
                .toArray();
        return IntStream.of(columns).anyMatch(it -> isValue(first.cell(it)) || isOptionWord(it, first.cell(it)))
                || IntStream.of(columns).allMatch(it -> takesAnyText(it) && !isValue(next.cell(it)));
    }

    /** "Empresa" where a kind of organisation belongs is a value. */
    private List<String> known(List<String> row, Sign least) {
        String first = row.stream().filter(it -> !it.isEmpty()).findFirst().orElse("");
        return IntStream.range(0, Math.min(row.size(), MOST_CELLS))
                .filter(it -> sign(row.get(it)).compareTo(least) >= 0
                        || (row.get(it).equals(first)
                                && NUMBERING.matcher(first).matches()))
                .filter(it -> !isOption(it, row.get(it)))
                .mapToObj(row::get)
                .distinct()
                .toList();
    }

    private Sign sign(String cell) {
        return signs.computeIfAbsent(
                cell,
                text -> headings.isKnown(text)
                        ? Sign.CERTAIN
                        : headings.match(text, List.of())
                                .map(it -> it.closeness().isProposal() ? Sign.WEAK : Sign.LIKELY)
                                .orElse(Sign.NONE));
    }

    private boolean isOption(int column, String cell) {
        return column < order.size() && choices.exact(order.get(column), cell).isPresent();
    }

    /** An everyday word for an option counts too, unless it could be a heading. */
    private boolean isOptionWord(int column, String cell) {
        return isOption(column, cell)
                || (column < order.size() && sign(cell) == Sign.NONE && choices.namesOption(order.get(column), cell));
    }

    private boolean takesAnyText(int column) {
        return column < order.size() && order.get(column).type().isText();
    }

    private static boolean isValue(String text) {
        Cell cell = Cell.of(text);
        return !cell.blank() && (NumberColumn.isNumber(cell) || DateColumn.isDate(cell));
    }
}

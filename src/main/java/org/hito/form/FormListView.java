package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a page shows with a list that takes pasted and carried rows.
 *
 * @param verdicts by row index; a row that is not assessed has none
 * @param origins by row index, the title of the form that a row was carried from
 * @param offers the rows of earlier forms that the list does not have
 * @param expectsAll whether the list usually has all of them, so that a missing one is worth showing
 * @param report the result of adding rows in this request, if any were
 * @param pasted the text in its paste box
 * @param importPath the import of organisations, if the list has no room for more and the user may import them
 */
public record FormListView(
        Map<Integer, Verdict> verdicts,
        Map<Integer, String> origins,
        List<Offers> offers,
        boolean expectsAll,
        @Nullable Report report,
        String pasted,
        @Nullable String importPath) {

    /** @param tone {@code good}, {@code warm} or {@code bad} */
    public record Verdict(String label, String tone, List<String> reasons) {}

    /**
     * The rows of one source.
     *
     * @param leftOut whether the list takes these rows by itself, so that somebody has left them out
     * @param more how many further rows it has
     */
    public record Offers(String source, boolean drafted, boolean leftOut, List<Offer> rows, int more) {}

    /** @param details its other values, to tell it from a row of the same name */
    public record Offer(String id, String name, String details) {}

    /**
     * @param full whether the rows did not fit into the list
     * @param pasted the text that was not taken, so that the user can correct it or add it later
     * @param before the earlier rows, with which the page can undo the addition; null if it cannot
     */
    public record Report(
            boolean failed,
            boolean full,
            List<String> messages,
            String pasted,
            @Nullable String before,
            @Nullable Reading reading) {}

    /**
     * How a paste was read. The page sends it back with its user's corrections.
     *
     * @param text what was pasted; empty for a file
     * @param upload the id under which a file is kept; empty for a paste
     * @param cell the name of the cell into which it was pasted, or empty
     * @param ticked the keys of the checkboxes that were ticked in its new rows
     * @param carried the ids of the rows of earlier forms that were added with it
     */
    public record Reading(
            PasteSource source,
            String text,
            String upload,
            String cell,
            boolean replaces,
            Set<String> ticked,
            Set<String> carried) {}

    public @Nullable Verdict verdict(int row) {
        return verdicts.get(row);
    }

    public @Nullable String origin(int row) {
        return origins.get(row);
    }

    /** The number of rows with each verdict. */
    public Map<String, Long> totals() {
        return count(verdicts.values().stream().map(Verdict::label));
    }

    /** The number of rows from each form. */
    public Map<String, Long> carried() {
        return count(origins.values().stream());
    }

    /** Whether the list lacks rows that it usually has, and that nobody has left out. */
    public boolean lacksRows() {
        return expectsAll && offers.stream().anyMatch(it -> !it.leftOut);
    }

    public int offered() {
        return offers.stream().mapToInt(it -> it.rows.size() + it.more).sum();
    }

    private static Map<String, Long> count(Stream<String> texts) {
        return texts.collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
    }
}

package org.hito.results.base;

import java.util.LinkedHashMap;
import java.util.Map;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.colombia.TaxIdColumn;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * A column of an uploaded mercantile register extract that might hold a field such as the tax id, with a summary of its
 * cells. The summary has a fixed maximum size.
 */
final class ExtractColumnCandidate {

    private static final int MAX_TEXT = 120;
    private static final int MAX_TEXTS = 60;

    /** An identity number completes the tax id if at most one in five differs from it. */
    private static final int ROWS_PER_CONFLICT = 5;

    private final int index;
    private final String heading;
    private final ExtractColumn kind;
    private final boolean guessed;
    private final @Nullable Integer revision;
    private final Map<String, Integer> texts = new LinkedHashMap<>();
    private TaxIdColumn taxIds = TaxIdColumn.EMPTY;
    private String example = "";
    private int agreeing;
    private int conflicting;
    private int additional;
    private boolean thirdRevision = true;

    /**
     * @param guessed whether the heading only resembles an accepted one
     * @param revision the CIIU revision that the heading names
     */
    ExtractColumnCandidate(int index, String heading, ExtractColumn kind, boolean guessed, @Nullable Integer revision) {
        this.index = index;
        this.heading = heading;
        this.kind = kind;
        this.guessed = guessed;
        this.revision = revision;
    }

    static String shorten(String text) {
        return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
    }

    /**
     * Adds a cell to the summary, and returns its value.
     *
     * @param preferred the value of the field's first candidate in the same row
     */
    @Nullable
    String add(String cell, @Nullable String preferred) {
        String value = kind.value(cell).orElse(null);
        if (value == null) {
            return null;
        }
        example = example.isEmpty() ? cell : example;
        thirdRevision = thirdRevision && ActivityCodes.isThirdRevision(cell);
        if (kind.field() == ExtractColumn.NIT) {
            taxIds = taxIds.with(cell);
        }
        if (preferred == null) {
            additional++;
        } else if (same(value, preferred)) {
            agreeing++;
        } else {
            conflicting++;
        }
        return value;
    }

    private boolean same(String value, String other) {
        return value.equalsIgnoreCase(other)
                || (kind.field() == ExtractColumn.NIT
                        && Math.abs(value.length() - other.length()) == 1
                        && (value.startsWith(other) || other.startsWith(value)));
    }

    void tally(String cell) {
        if (texts.size() < MAX_TEXTS || texts.containsKey(cell)) {
            texts.merge(cell, 1, Integer::sum);
        }
    }

    /** The number of rows for each of the first texts that were tallied. */
    Map<String, Integer> texts() {
        return texts;
    }

    /** Whether there were too many different texts to list them. */
    boolean freeText() {
        return texts.size() == MAX_TEXTS;
    }

    boolean hasValues() {
        return !example.isEmpty();
    }

    /** Whether it has values that the field's first candidate has not. */
    boolean differs() {
        return conflicting + additional > 0;
    }

    /** Whether it has the same tax ids as the first candidate, and can therefore fill that column's gaps. */
    boolean completes() {
        return kind == ExtractColumn.IDENTIFICATION && (long) conflicting * ROWS_PER_CONFLICT <= agreeing + conflicting;
    }

    int index() {
        return index;
    }

    String letter() {
        return Sheet.letter(index);
    }

    String name() {
        return heading + " (" + letter() + ")";
    }

    ExtractColumn kind() {
        return kind;
    }

    boolean guessed() {
        return guessed;
    }

    @Nullable
    Integer revision() {
        return revision;
    }

    /** Whether all its values are written as the codes of CIIU Rev. 3 were. */
    boolean isThirdRevision() {
        return thirdRevision && hasValues();
    }

    TaxIdColumn taxIds() {
        return taxIds;
    }

    String example() {
        return example;
    }
}

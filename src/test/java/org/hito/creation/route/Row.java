package org.hito.creation.route;

import java.util.LinkedHashMap;
import java.util.Map;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** A row as people mean it. It has the same id in every list into which it is carried. */
final class Row {

    final int id;

    /** Without blank cells. */
    final Map<String, String> cells = new LinkedHashMap<>();

    /** The source's cells when she last saw them; null if the row follows no source. */
    @Nullable
    Map<String, String> source;

    /** The same for a row that she kept after its source had lost it. */
    @Nullable
    Map<String, String> lostSource;

    /** The phase whose milestone was the first to be approved without this row's pledge. */
    @Nullable
    Phase withdrawnIn;

    Row(int id) {
        this.id = id;
    }

    String get(String key) {
        return cells.getOrDefault(key, "");
    }

    void set(String key, String value) {
        cells.compute(key, (same, old) -> value.isEmpty() ? null : value);
    }

    boolean isEdited() {
        return !cells.equals(source);
    }

    boolean isEdited(String key) {
        return source != null && !get(key).equals(source.getOrDefault(key, ""));
    }

    boolean isPledge() {
        return get("kindOfCommitment").equals("MONEY") && withdrawnIn == null;
    }

    Row copy() {
        Row copy = new Row(id);
        copy.cells.putAll(cells);
        copy.source = source;
        copy.lostSource = lostSource;
        copy.withdrawnIn = withdrawnIn;
        return copy;
    }
}

package org.hito.results.importing;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.RowRanges;

/**
 * Collects the warnings of a measurement import with the rows that each applies to, so that each is reported once with a
 * count.
 */
final class MeasurementImportWarnings {

    /** The names are the codes of the warnings in the API. */
    enum Kind {
        FILLED_DOWN,
        NO_VALUE,
        NOT_MEASURED,
        SERIES_SKIPPED,
        ROUNDED,
        MARKED,
        WITHOUT_FIRM,
        REPEATED,
        CONFLICTING,
        UNCHANGED,
        OUTLIER,
        REPLACES
    }

    private final Map<Kind, List<Integer>> rows = new EnumMap<>(Kind.class);
    private final Set<String> captions = new LinkedHashSet<>();

    void add(Kind kind, int row) {
        rows.computeIfAbsent(kind, it -> new ArrayList<>()).add(row);
    }

    /** Notes a caption that was not taken for a group. */
    void caption(String text) {
        captions.add(text);
    }

    List<Remark> remarks() {
        List<Remark> remarks = new ArrayList<>();
        captions.forEach(it -> remarks.add(Remark.of("CAPTION", Message.of("measurement.import.caption", it))));
        rows.forEach((kind, found) -> {
            List<Integer> distinct = found.stream().distinct().sorted().toList();
            Message text = Message.of(
                    distinct.size() == 1 ? "measurement.import.warning" : "measurement.import.warning.rows",
                    Message.of("measurement.import.warning." + kind),
                    found.size(),
                    RowRanges.of(found));
            remarks.add(Remark.of(kind.name(), text).inRows(distinct));
        });
        return remarks;
    }
}

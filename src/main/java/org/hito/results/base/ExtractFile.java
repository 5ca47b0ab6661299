package org.hito.results.base;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.file.RowHandler;
import org.hito.spreadsheet.table.Sheet;

/**
 * A temporary copy on disk of those columns of an uploaded mercantile register extract that may be needed to count firms.
 * Their meaning is known only after the last row, or after the user has answered a question. Names and addresses are not
 * copied.
 */
final class ExtractFile implements RowHandler, AutoCloseable {

    private static final List<ExtractColumn> REQUIRED =
            List.of(ExtractColumn.NIT, ExtractColumn.STATUS, ExtractColumn.ACTIVITY);

    private final RowSpool spool = new RowSpool();
    private final BitSet needed = new BitSet();
    private final List<ExtractColumnCandidate> spooled = new ArrayList<>();
    private final ExtractHeadings headings;
    private final IntConsumer progress;
    private Map<ExtractColumn, List<ExtractColumnCandidate>> candidates = Map.of();
    private List<ExtractColumn> missing = REQUIRED;
    private int titleRows;

    ExtractFile(ExtractHeadings headings, IntConsumer progress) {
        this.headings = headings;
        this.progress = progress;
    }

    /** The required fields that the most complete heading row lacks. */
    List<ExtractColumn> missing() {
        return missing;
    }

    /** In order of preference. */
    List<ExtractColumnCandidate> candidates(ExtractColumn field) {
        return candidates.getOrDefault(field, List.of());
    }

    void forEachRow(Consumer<Function<ExtractColumnCandidate, String>> action) {
        spool.forEach(cells -> action.accept(column -> cells.get(spooled.indexOf(column))));
    }

    @Override
    public void startSheet() {
        needed.clear();
        titleRows = 0;
    }

    @Override
    public boolean needs(int column) {
        return needed.isEmpty() ? titleRows < Sheet.MOST_TITLES : needed.get(column);
    }

    @Override
    public void row(Sheet.Line row) {
        if (!needed.isEmpty()) {
            add(column -> ExtractColumnCandidate.shorten(row.cell(column.index())));
        } else if (titleRows++ < Sheet.MOST_TITLES) {
            recognise(row);
        }
    }

    private void add(Function<ExtractColumnCandidate, String> cells) {
        boolean hasNit = false;
        for (List<ExtractColumnCandidate> columns : candidates.values()) {
            ExtractColumnCandidate first = columns.get(0);
            String preferred = first.add(cells.apply(first), null);
            boolean filled = preferred != null;
            for (ExtractColumnCandidate other : columns.subList(1, columns.size())) {
                filled |= other.add(cells.apply(other), preferred) != null;
            }
            hasNit |= filled && first.kind().field() == ExtractColumn.NIT;
        }
        // A total or a repeated heading has no tax id, and must not raise a question about its status.
        if (hasNit) {
            candidates(ExtractColumn.STATUS).forEach(it -> it.tally(cells.apply(it)));
        }
        spool.add(spooled.stream().map(cells).toList());
    }

    private void recognise(Sheet.Line row) {
        Map<ExtractColumn, List<ExtractColumnCandidate>> found = headings.candidates(row);
        List<ExtractColumn> absent =
                REQUIRED.stream().filter(it -> !found.containsKey(it)).toList();
        if (absent.isEmpty()) {
            if (missing.isEmpty()) {
                throw new BadInput("problem.sheet-several-tables");
            }
            candidates = found;
            found.values().forEach(spooled::addAll);
            spooled.forEach(it -> needed.set(it.index()));
        }
        if (absent.size() < missing.size()) {
            missing = absent;
        }
    }

    @Override
    public void progress(int percent) {
        progress.accept(percent);
    }

    @Override
    public void close() {
        spool.close();
    }
}

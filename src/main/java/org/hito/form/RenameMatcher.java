package org.hito.form;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.platform.text.NameNormaliser;

/** Recognises the renamed rows in two versions of a list. It reads only their content, because submitted documents have no row ids. */
public final class RenameMatcher {

    /**
     * @param cells its other values, as any texts that are equal for equal values
     * @param references likewise, the rows that refer to it
     */
    public record Row(String name, Set<String> cells, Set<String> references) {}

    /** @param follows the name of the last row before it that both versions have */
    private record Candidate(Row row, String follows) {}

    private record Pair(Candidate before, Candidate after) {

        boolean isRename() {
            return NameNormaliser.of(before.row.name).equals(NameNormaliser.of(after.row.name))
                    || references() > 0.5
                    || (before.follows.equals(after.follows) && cells() > 0.5);
        }

        double cells() {
            return before.row.cells.equals(after.row.cells) ? 1 : share(before.row.cells, after.row.cells);
        }

        double references() {
            return share(before.row.references, after.row.references);
        }

        private static double share(Set<String> one, Set<String> other) {
            return (double) one.stream().filter(other::contains).count()
                    / Math.max(1, Math.max(one.size(), other.size()));
        }
    }

    private RenameMatcher() {}

    /**
     * A row whose name is gone became one whose name is new, if it kept most of its references, or its place and most of its cells.
     *
     * @return the later names by the earlier ones
     */
    public static Map<String, String> match(List<Row> before, List<Row> after) {
        List<Candidate> added = onlyIn(after, before);
        Map<String, String> renamed = new HashMap<>();
        onlyIn(before, after).stream()
                .flatMap(gone -> added.stream().map(it -> new Pair(gone, it)))
                .filter(Pair::isRename)
                .sorted(Comparator.comparingDouble(it -> -it.references() - it.cells()))
                .forEachOrdered(it -> {
                    if (!renamed.containsValue(it.after.row.name)) {
                        renamed.putIfAbsent(it.before.row.name, it.after.row.name);
                    }
                });
        return renamed;
    }

    /** A name that several rows share identifies none of them. */
    private static List<Candidate> onlyIn(List<Row> rows, List<Row> others) {
        List<String> names = rows.stream().map(Row::name).toList();
        List<String> otherNames = others.stream().map(Row::name).toList();
        List<Candidate> candidates = new ArrayList<>();
        String follows = "";
        for (Row row : rows) {
            if (otherNames.contains(row.name)) {
                follows = row.name;
            } else if (!row.name.isBlank() && Collections.frequency(names, row.name) == 1) {
                candidates.add(new Candidate(row, follows));
            }
        }
        return candidates;
    }
}

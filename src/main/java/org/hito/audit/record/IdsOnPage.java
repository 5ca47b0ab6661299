package org.hito.audit.record;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.TrailedRecords.Kind;
import org.hito.audit.TrailedRecords.Row;
import org.hito.platform.Ids;

/** The ids by which the entries are found that tell of the records on a page. */
public final class IdsOnPage {

    private IdsOnPage() {}

    /**
     * Those of its address, which entries of a deleted record name, and one of each record that is not named by these. None where words
     * alone name a record, or where the page is that of a whole history.
     */
    public static Optional<Set<String>> of(String page, Map<Kind, List<Row>> rows) {
        Set<String> all = new HashSet<>(ids(Arrays.stream(page.split("/"))));
        for (Map.Entry<Kind, List<Row>> ofKind : rows.entrySet()) {
            for (Row row : ofKind.getValue()) {
                List<String> own = ids(ofKind.getKey().ids().stream()
                        .map(it -> String.valueOf(row.ids().get(it))));
                if (own.isEmpty()
                        || ids(Arrays.stream(row.stream().name().split(":"))).stream()
                                .anyMatch(page::contains)) {
                    return Optional.empty();
                }
                if (Collections.disjoint(all, own)) {
                    all.add(own.get(0));
                }
            }
        }
        return Optional.of(all);
    }

    private static List<String> ids(Stream<String> words) {
        return words.flatMap(it -> Ids.find(it).stream()).map(UUID::toString).toList();
    }
}

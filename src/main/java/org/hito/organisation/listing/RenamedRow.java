package org.hito.organisation.listing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.commons.text.similarity.LevenshteinDistance;
import org.hito.command.FormVersion;
import org.hito.form.RowIds;
import org.hito.organisation.listing.ParticipantList.Row;
import org.hito.platform.text.NameNormaliser;

/**
 * A row whose name has changed between two versions of a step's answers. Positions play no part.
 *
 * @param guessed whether it has no id, and only resembles a row that is gone
 */
record RenamedRow(String was, String now, boolean guessed) {

    private static final int MAX_TYPING_ERRORS = 2;

    /** @param organisation gives equal values for the names of one organisation */
    static List<RenamedRow> between(List<Row> before, List<Row> after, Function<String, Object> organisation) {
        List<Row> gone = without(before, after, organisation);
        List<Row> added = without(after, before, organisation);
        List<RenamedRow> renamed = new ArrayList<>();
        for (Row was : before) {
            after.stream()
                    .filter(now -> (hasSameId(was, now) || takesAnotherName(was, now, before, after, organisation))
                            && !now.name().equals(was.name()))
                    .filter(now -> organisation.apply(was.name()).equals(organisation.apply(now.name()))
                            || (gone.contains(was) && added.contains(now)))
                    .forEach(now -> renamed.add(new RenamedRow(was.name(), now.name(), false)));
        }
        gone.removeIf(was -> after.stream().anyMatch(now -> hasSameId(was, now)));
        added.removeIf(now -> !RowIds.of(now.cells()).isEmpty());
        guess(gone, added, RenamedRow::hasSimilarName, renamed);
        guess(gone, added, RenamedRow::differsOnlyInName, renamed);
        // Rows of one organisation that get different names do not say what it is called.
        return renamed.stream()
                .filter(it ->
                        renamed.stream().noneMatch(other -> other.was.equals(it.was) && !other.now.equals(it.now)))
                .distinct()
                .toList();
    }

    /** Pairs each row that is gone with a new row of its list that has no id, and so may be the same. */
    static List<RenamedRow> possible(List<Row> before, List<Row> after, Function<String, Object> organisation) {
        List<Row> added = without(after, before, organisation);
        return without(before, after, organisation).stream()
                .flatMap(was -> added.stream()
                        .filter(now -> was.list() == now.list()
                                && RowIds.of(now.cells()).isEmpty())
                        .map(now -> new RenamedRow(was.name(), now.name(), true)))
                .toList();
    }

    /** Whether a row without an id replaces the row of the same organisation, as when it gets its former name back. */
    private static boolean takesAnotherName(
            Row was, Row now, List<Row> before, List<Row> after, Function<String, Object> organisation) {
        return RowIds.of(now.cells()).isEmpty()
                && organisation.apply(was.name()).equals(organisation.apply(now.name()))
                && before.stream().noneMatch(it -> it.name().equals(now.name()))
                && after.stream().noneMatch(it -> it.name().equals(was.name()));
    }

    private static List<Row> without(List<Row> rows, List<Row> others, Function<String, Object> organisation) {
        List<Object> named = others.stream().map(Row::name).map(organisation).toList();
        return new ArrayList<>(rows.stream()
                .filter(it -> !named.contains(organisation.apply(it.name())))
                .toList());
    }

    /** Pairs the rows that resemble each other and no row with a third name. */
    private static void guess(List<Row> gone, List<Row> added, BiPredicate<Row, Row> alike, List<RenamedRow> renamed) {
        List<RenamedRow> pairs = gone.stream()
                .flatMap(was -> added.stream()
                        .filter(now -> was.list() == now.list() && alike.test(was, now))
                        .map(now -> new RenamedRow(was.name(), now.name(), true)))
                .distinct()
                .toList();
        for (RenamedRow pair : pairs) {
            if (pairs.stream().noneMatch(it -> it.was.equals(pair.was) != it.now.equals(pair.now))) {
                renamed.add(pair);
                gone.removeIf(it -> it.name().equals(pair.was));
                added.removeIf(it -> it.name().equals(pair.now));
            }
        }
    }

    private static boolean hasSameId(Row was, Row now) {
        String id = RowIds.of(now.cells());
        return was.list() == now.list() && !id.isEmpty() && id.equals(RowIds.of(was.cells()));
    }

    private static boolean hasSimilarName(Row was, Row now) {
        return LevenshteinDistance.getDefaultInstance()
                        .apply(NameNormaliser.withoutLegalForm(was.name()), NameNormaliser.withoutLegalForm(now.name()))
                <= MAX_TYPING_ERRORS;
    }

    private static boolean differsOnlyInName(Row was, Row now) {
        return now.cells().propertyNames().stream()
                .filter(key -> !key.equals(now.list().nameKey))
                .allMatch(key ->
                        FormVersion.isSame(was.cells().path(key), now.cells().path(key)));
    }
}

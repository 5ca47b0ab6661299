package org.hito.creation.route;

import java.util.List;
import java.util.function.Predicate;
import org.hito.initiative.Phase;

/**
 * A list of a step, and the lists that it carries its rows from.
 *
 * @param columns the first one names a row
 * @param offers which rows of the sources it can take
 */
record StepList(
        Phase phase,
        String form,
        String key,
        List<Column> columns,
        List<StepList> sources,
        boolean takesAll,
        Predicate<Row> offers) {

    static StepList of(Phase phase, String form, String key, Column... columns) {
        return new StepList(phase, form, key, List.of(columns), List.of(), false, row -> true);
    }

    StepList takingAll(StepList... lists) {
        return new StepList(phase, form, key, columns, List.of(lists), true, offers);
    }

    StepList ticking(StepList list) {
        return new StepList(phase, form, key, columns, List.of(list), false, offers);
    }

    StepList only(Predicate<Row> rows) {
        return new StepList(phase, form, key, columns, sources, takesAll, rows);
    }

    Column name() {
        return columns.get(0);
    }

    /** Such a list takes its rows from the participants or the pledges, which have no order that people chose. */
    boolean namesOrganisations() {
        return name().type() == Column.Type.ORGANISATION;
    }
}

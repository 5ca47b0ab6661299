package org.hito.creation.route;

import java.util.List;

/** Chooses what people change. It prefers a source's cell or row that somebody has already edited in a later list. */
final class Edits {

    private static final int MOST_ROWS = 4;

    private final List<MeantList> lists;
    private final Chance chance;

    Edits(List<MeantList> lists, Chance chance) {
        this.lists = lists;
        this.chance = chance;
    }

    void make(int count, Visit visit, MeantList list) {
        for (int made = 0, tries = 0; made < count && tries < 20; tries++) {
            made += attempt(visit, list) ? 1 : 0;
        }
    }

    private boolean attempt(Visit visit, MeantList list) {
        int size = list.rows.size();
        int kind = chance.between(1, 100);
        if (size == 0 || kind <= 10) {
            if (size >= MOST_ROWS) {
                return false;
            }
            if (chance.percent(50)) {
                visit.add();
            } else {
                visit.grow(size + 1);
            }
            return true;
        }
        if (kind <= 25) {
            if (size > 1) {
                visit.moveUp(chance.between(1, size - 1));
            }
            return size > 1;
        }
        List<Row> carried = list.rows.stream().filter(it -> it.source != null).toList();
        List<Row> editedLater = list.rows.stream()
                .filter(it -> !editedLater(list, it).isEmpty())
                .toList();
        Row row = prefer(list.rows, editedLater.isEmpty() ? carried : editedLater);
        if (kind <= 45) {
            boolean removable = size > 1 && !isWithdrawn(row);
            if (removable) {
                visit.remove(row);
            }
            return removable;
        }
        return row.withdrawnIn == null && change(visit, list, row);
    }

    /** An organisation is renamed where it was first entered. Another name in a later list would mean another one. */
    private boolean change(Visit visit, MeantList list, Row row) {
        boolean carried = row.source != null || list.offered().containsKey(row.id);
        List<Column> columns = list.step.columns().stream()
                .filter(it -> it.shown().test(row.cells))
                .filter(it -> it.type() != Column.Type.ORGANISATION || !carried)
                .toList();
        List<String> later = editedLater(list, row);
        List<Column> contested =
                columns.stream().filter(it -> later.contains(it.key())).toList();
        Column column =
                prefer(columns, contested.isEmpty() ? columns.stream().limit(2).toList() : contested);
        return visit.change(row, column);
    }

    /** The keys of this row from which later lists take a cell that somebody has changed there. */
    private List<String> editedLater(MeantList list, Row row) {
        return lists.stream()
                .filter(later -> later.step.sources().contains(list.step))
                .flatMap(later -> later.rows.stream()
                        .filter(it -> it.id == row.id)
                        .flatMap(it -> later.step.columns().stream().filter(column -> it.isEdited(column.key()))))
                .flatMap(it -> it.from().stream())
                .toList();
    }

    /** The organisation of a withdrawn pledge would stay for that record, which the twin does not have. */
    private boolean isWithdrawn(Row row) {
        return lists.stream().flatMap(it -> it.rows.stream()).anyMatch(it -> it.id == row.id && it.withdrawnIn != null);
    }

    private <T> T prefer(List<T> all, List<T> preferred) {
        return chance.among(!preferred.isEmpty() && chance.percent(65) ? preferred : all);
    }
}

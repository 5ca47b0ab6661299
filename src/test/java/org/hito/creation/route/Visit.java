package org.hito.creation.route;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.browser.ListPage;

/** One person's work on one page. Each edit is made twice: on the page, and in the record of what she means. */
final class Visit {

    private final ListPage page;
    private final MeantList list;
    private final String author;
    private final Chance chance;
    private final Story story;

    Visit(ListPage page, MeantList list, String author, Chance chance, Story story) {
        this.page = page;
        this.list = list;
        this.author = author;
        this.chance = chance;
        this.story = story;
    }

    /** Ticks or adds rows until the list has this many. */
    void grow(int size) {
        List<Row> offers = list.newRows().stream()
                .limit(Math.max(0, size - list.rows.size()))
                .toList();
        if (!offers.isEmpty()) {
            List<String> names = offers.stream().map(list::name).toList();
            story.tell(Event.TICKED, "  ticks %s", names);
            page.take(names);
            list.rows.addAll(offers);
            arrangeTicked();
        }
        while (list.rows.size() < size) {
            add();
        }
    }

    /** No rule says where a ticked row goes. */
    private void arrangeTicked() {
        if (page.arrange(list.names())) {
            list.moved();
        }
    }

    void add() {
        Row row = chance.newRow();
        row.set(list.step.name().key(), chance.value(row, list.step.name(), author));
        story.tell(Event.ADDED, "  adds «%s»", list.name(row));
        page.add(list.name(row));
        list.rows.add(row);
    }

    /** Returns false if she finds no other value. */
    boolean change(Row row, Column column) {
        String value = chance.value(row, column, author);
        if (value.equals(row.get(column.key()))) {
            return false;
        }
        String name = list.name(row);
        story.tell(
                column.equals(list.step.name()) ? Event.RENAMED : Event.CELL_CHANGED,
                "  sets %s of «%s» to «%s»",
                column.key(),
                name,
                value);
        type(name, Map.of(column.key(), value));
        row.set(column.key(), value);
        list.step.columns().stream().filter(it -> !it.shown().test(row.cells)).forEach(it -> row.set(it.key(), ""));
        return true;
    }

    void remove(Row row) {
        story.tell(Event.REMOVED, "  removes «%s»", list.name(row));
        page.remove(list.name(row));
        list.remove(row);
    }

    void moveUp(int index) {
        story.tell(Event.REORDERED, "  moves «%s» up", list.name(list.rows.get(index)));
        Collections.swap(list.rows, index, index - 1);
        list.moved();
        page.arrange(list.names());
    }

    void saveDraft() {
        page.saveDraft();
    }

    /** Fills in the required cells that are blank, and the optional ones of her new rows. Then submits the form. */
    void complete() {
        grow(1);
        Map<String, Map<String, String>> missing = new LinkedHashMap<>();
        for (Row row : list.rows) {
            Map<String, String> cells = new LinkedHashMap<>();
            boolean isNew = row.source == null && !MeantList.ids(list.answers).contains(row.id);
            for (Column column : list.step.columns()) {
                if ((column.required() || isNew)
                        && column.shown().test(row.cells)
                        && row.get(column.key()).isEmpty()) {
                    cells.put(column.key(), chance.value(row, column, author));
                    row.set(column.key(), cells.get(column.key()));
                }
            }
            if (!cells.isEmpty()) {
                story.tell("  fills in «%s» with %s", list.name(row), cells.values());
                missing.put(list.name(row), cells);
            }
        }
        page.type(missing);
        page.complete();
        list.complete();
    }

    private void type(String name, Map<String, String> cells) {
        page.type(Map.of(name, cells));
    }
}

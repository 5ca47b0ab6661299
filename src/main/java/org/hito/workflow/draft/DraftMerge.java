package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.command.FormVersion;
import org.hito.form.FieldType;
import org.hito.form.FormSchema;
import org.hito.form.RowIds;
import org.hito.form.RowReferences;
import org.hito.workflow.draft.Conflict.Choice;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A three-way merge of what a page sent ("mine") with the stored draft ("theirs"), against what the page had loaded (its base).
 *
 * <p>A value that only one side changed takes that side's value. If both changed it, the page's value goes into the field and
 * the stored one becomes a {@link Conflict}. So a text leaves the draft only by the hand of someone who has seen it.
 */
public final class DraftMerge {

    private final FormSchema schema;
    private final Draft sent;
    private final Draft stored;
    private final PageState page;
    private final Author me;
    private final ObjectNode mine;
    private final ObjectNode theirs;
    private final ObjectNode merged;
    private final Map<String, Author> authors;
    private final List<Conflict> conflicts;

    /** The paths of the cells in which the page has not shown the stored value. */
    private final Set<String> unseen = new HashSet<>();

    /** The paths of the cells that a choice has rewritten. */
    private final Set<String> chosen = new HashSet<>();

    private DraftMerge(Draft sent, Draft stored, PageState page, @Nullable UUID person) {
        this.schema = sent.schema();
        this.sent = sent;
        this.stored = stored;
        this.page = page;
        this.me = page.author(person);
        this.mine = sent.shown();
        this.theirs = stored.shown();
        this.merged = mine.deepCopy();
        this.authors = new HashMap<>(stored.authors());
        this.conflicts = new ArrayList<>(stored.conflicts());
    }

    /** @param stored null if there is no draft yet */
    public static Merged of(Draft sent, @Nullable Draft stored, PageState page, @Nullable UUID person) {
        return new DraftMerge(sent, Objects.requireNonNullElse(stored, sent), page, person).merge();
    }

    private Merged merge() {
        mergeRows();
        Map<String, Cell> own = Cell.values(schema, mine);
        Map<String, Cell> other = Cell.values(schema, theirs);
        Map<String, Cell> cells = Cell.values(schema, merged);
        cells.forEach((path, cell) -> {
            if (own.containsKey(path)) {
                mergeValue(cell, other.get(path));
            } else if (other.containsKey(path)) {
                unseen.add(path);
            }
        });
        List.copyOf(conflicts).forEach(it -> settle(it, cells.get(it.path())));
        RowReferences.followRenames(schema, merged, mine, theirs);
        ObjectNode shown = schema.withoutHidden(merged, sent.initial());
        Map<String, Cell> remaining = Cell.values(schema, shown);
        cells.values().forEach(it -> keepIfHidden(it, remaining.get(it.path())));
        List<Cell> lists = Cell.lists(schema, shown);
        authors.keySet()
                .removeIf(path -> !cells.containsKey(path)
                        && lists.stream()
                                .noneMatch(it -> it.path().equals(path)
                                        || RowOrder.path(it).equals(path)));
        Draft draft = new Draft(schema, sent.initial(), shown, authors, conflicts, true);
        return new Merged(draft, sent, changes(draft, lists, remaining, own), !chosen.isEmpty());
    }

    private void mergeRows() {
        List<Cell> own = Cell.lists(schema, mine);
        List<Cell> other = Cell.lists(schema, theirs);
        List<Cell> result = Cell.lists(schema, merged);
        for (int i = 0; i < result.size(); i++) {
            Cell list = result.get(i);
            List<ObjectNode> rows = list.field().hasOwnRows()
                    ? rowsOf(new RowMerge(own.get(i), other.get(i), page.base()))
                    : longerOf(list, other.get(i));
            if (!rows.isEmpty() || !list.rows().isEmpty()) {
                list.setRows(rows);
            }
            if (!RowMerge.missingFrom(list, other.get(i)).isEmpty()) {
                // The author of a list is whoever last removed a row from it.
                authors.put(list.path(), me);
            }
        }
    }

    private List<ObjectNode> rowsOf(RowMerge rows) {
        if (!stored.hasStoredIds()) {
            rows.matchByText();
        }
        List<ObjectNode> merged = rows.rows(it -> isChangedByOthers(it) || hasOpenConflict(it));
        if (RowOrder.isSame(rows.mine(), rows.theirs()) || !hasNewerOrder(rows.mine())) {
            return merged;
        }
        authors.put(RowOrder.path(rows.mine()), me);
        return rows.inOrderOfPage(merged);
    }

    /** If two people move rows at once, the later order counts. */
    private boolean hasNewerOrder(Cell own) {
        Author last = stored.author(RowOrder.path(own));
        return last.isOnPageOf(me) ? last.isKnownTo(me) : RowOrder.isChanged(own, page.base());
    }

    /** A list of fixed length has no rows on a page that hides it. */
    private List<ObjectNode> longerOf(Cell own, Cell other) {
        boolean hasNews = other.cellsOfRows().anyMatch(this::isChangedByOthers);
        return own.rows().isEmpty() && hasNews ? other.rows() : own.rows();
    }

    /** The page's base lacks its own last save if the response to that was lost. */
    private boolean isChangedByOthers(Cell other) {
        return !other.isUnchangedSince(page.base())
                && !stored.author(other.path()).isKnownTo(me);
    }

    private boolean hasOpenConflict(Cell cell) {
        return conflicts.stream()
                .anyMatch(it -> it.path().equals(cell.path()) && !page.choices().containsKey(it.id()));
    }

    /** @param cell holds the page's value, and receives the result */
    private void mergeValue(Cell cell, @Nullable Cell other) {
        String path = cell.path();
        Author last = stored.author(path);
        boolean changed = !cell.isUnchangedSince(page.base());
        if (other == null || cell.hasSameValueAs(other)) {
            if (changed) {
                authors.putIfAbsent(path, me);
            }
        } else if (last.isOnPageOf(me) && !last.isKnownTo(me)) {
            // This request was overtaken by a later one from the same page.
            cell.set(other.value());
        } else if (!isChangedByOthers(other)) {
            write(cell);
        } else if (!changed) {
            cell.set(other.value());
            unseen.add(path);
        } else if (cell.field().takesSeveral()) {
            cell.set(mergeItems(cell, other));
            authors.put(path, me.withoutPage());
        } else {
            write(cell);
            keep(other, last);
            unseen.add(path);
        }
    }

    /** The page's new value also supersedes its own earlier one that somebody had replaced. */
    private void write(Cell cell) {
        authors.put(cell.path(), me);
        conflicts.removeIf(it -> it.path().equals(cell.path()) && it.author().isKnownTo(me));
    }

    private void keep(Cell replaced, Author author) {
        Conflict conflict = new Conflict(replaced.path(), replaced.field().path(), replaced.value(), author);
        if (!replaced.isEmpty() && conflicts.stream().noneMatch(it -> it.id().equals(conflict.id()))) {
            conflicts.add(conflict);
        }
    }

    /** Choices and files are added and removed one by one. */
    private ArrayNode mergeItems(Cell own, Cell other) {
        List<JsonNode> ownItems = own.value().valueStream().toList();
        List<JsonNode> otherItems = other.value().valueStream().toList();
        ArrayNode items = merged.arrayNode();
        otherItems.stream()
                .filter(it -> ownItems.contains(it) || isNew(own, it))
                .forEach(items::add);
        ownItems.stream()
                .filter(it -> !otherItems.contains(it) && isNew(own, it))
                .forEach(items::add);
        return items;
    }

    private boolean isNew(Cell cell, JsonNode item) {
        return !page.base().had(cell.pathOf(item), true);
    }

    /** A choice does not count if the field has changed since the page showed both values. */
    private void settle(Conflict conflict, @Nullable Cell cell) {
        Choice choice = unseen.contains(conflict.path()) ? null : page.choices().get(conflict.id());
        if (choice == Choice.CURRENT || (cell != null && FormVersion.isSame(cell.value(), conflict.value()))) {
            conflicts.remove(conflict);
        } else if (choice != null && cell != null) {
            if (choice == Choice.BOTH && cell.hasText()) {
                resolve(conflict, cell, joinTexts(cell, conflict), me);
            } else if (!chosen.contains(cell.path())) {
                // A second choice must not replace the version that the first has just put into this field.
                resolve(conflict, cell, conflict.value(), conflict.author());
            }
        }
    }

    private void resolve(Conflict conflict, Cell cell, JsonNode value, Author author) {
        cell.set(value);
        authors.put(cell.path(), author.withoutPage());
        chosen.add(cell.path());
        conflicts.remove(conflict);
    }

    private JsonNode joinTexts(Cell cell, Conflict conflict) {
        String separator = cell.field().type() == FieldType.TEXTAREA ? "\n\n" : "; ";
        return merged.stringNode(
                cell.value().asString("") + separator + conflict.value().asString(""));
    }

    /** One person may answer a question while another gives the answer that hides it. */
    private void keepIfHidden(Cell before, @Nullable Cell after) {
        boolean hidden = !before.stored().isMissingNode()
                && (after == null || after.stored().isMissingNode());
        boolean isDefault = before.field()
                .preselected()
                .filter(it -> FormVersion.isSame(it, before.value()))
                .isPresent();
        if (hidden && !isDefault) {
            keep(before, authors.getOrDefault(before.path(), Author.UNKNOWN));
        }
    }

    /** What the merged draft has, and the page does not. */
    private List<Change> changes(Draft draft, List<Cell> lists, Map<String, Cell> cells, Map<String, Cell> own) {
        List<Change> changes = new ArrayList<>();
        for (Cell cell : cells.values()) {
            Cell onPage = own.get(cell.path());
            boolean differs = onPage == null ? isNewInFixedList(cell, lists) : !cell.hasSameValueAs(onPage);
            if (differs && !chosen.contains(cell.path())) {
                changes.add(new Change(
                        Change.Kind.CHANGED, cell.field(), cell.row(), cell.value(), draft.author(cell.path())));
            }
        }
        List<Cell> ownLists = Cell.lists(schema, mine);
        for (int i = 0; i < lists.size(); i++) {
            Cell list = lists.get(i);
            if (list.field().hasOwnRows()) {
                rowsByAuthor(draft, list, RowMerge.missingFrom(ownLists.get(i), list))
                        .forEach((author, rows) -> changes.add(change(Change.Kind.ROWS_ADDED, list, rows, author)));
                List<ObjectNode> removed = RowMerge.missingFrom(list, ownLists.get(i));
                if (!removed.isEmpty()) {
                    changes.add(change(Change.Kind.ROWS_REMOVED, list, removed, stored.author(list.path())));
                }
                if (!RowOrder.isSame(list, ownLists.get(i))) {
                    changes.add(change(Change.Kind.ROWS_MOVED, list, list.rows(), stored.author(RowOrder.path(list))));
                }
            }
        }
        return changes;
    }

    private static boolean isNewInFixedList(Cell cell, List<Cell> lists) {
        return !cell.isEmpty()
                && lists.stream()
                        .anyMatch(it -> !it.field().hasOwnRows() && cell.path().startsWith(it.path() + "["));
    }

    /** A draft does not record who wrote last, so a row that several people wrote is listed under each of them. */
    private Map<Author, List<ObjectNode>> rowsByAuthor(Draft draft, Cell list, List<ObjectNode> rows) {
        Map<Author, List<ObjectNode>> byAuthor = new LinkedHashMap<>();
        for (ObjectNode row : rows) {
            for (Author author : authorsOf(draft, list, row)) {
                byAuthor.computeIfAbsent(author, it -> new ArrayList<>()).add(row);
            }
        }
        return byAuthor;
    }

    /** Who wrote the parts of a stored row that the page has not shown. */
    private List<Author> authorsOf(Draft draft, Cell list, ObjectNode row) {
        List<Author> known = list.cells(row, RowIds.of(row)).stream()
                .filter(this::isChangedByOthers)
                .map(it -> draft.author(it.path()).withoutPage())
                .filter(it -> !it.equals(Author.UNKNOWN))
                .distinct()
                .toList();
        return known.isEmpty() ? List.of(Author.UNKNOWN) : known;
    }

    private Change change(Change.Kind kind, Cell list, List<ObjectNode> rows, Author author) {
        return new Change(kind, list.field(), 0, merged.arrayNode().addAll(rows), author);
    }
}

package org.hito.platform.list;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list, ready for {@code fragments/list :: list}. All texts are translated unless they are called keys.
 *
 * @param id unique on its page
 * @param count such as "12 records" or "More than 1,000 records"
 * @param exactPath counts and sums all rows; null if that has been done
 * @param nextPath null on the last page
 * @param firstPath null on the first page
 * @param annulledPath null if the user cannot see annulled records
 * @param path of this page with its parameters, to which a bulk action returns
 */
public record ListView<T>(
        String id,
        String caption,
        List<Heading> headings,
        List<Row<T>> rows,
        List<Group<T>> groups,
        Form form,
        String count,
        List<Total> totals,
        @Nullable String exactPath,
        @Nullable String nextPath,
        @Nullable String firstPath,
        @Nullable String annulledPath,
        String path,
        List<Action> actions,
        Empty emptyState) {

    /**
     * @param path sorts by this column, or is null
     * @param order the value of {@code aria-sort}, or null
     */
    public record Heading(
            String text,
            boolean numeric,
            @Nullable String path,
            @Nullable String order) {}

    /**
     * @param id null if the row cannot be selected
     * @param editPath null if it cannot be edited
     */
    public record Row<T>(
            T item, @Nullable String id, @Nullable String editPath, Cell title, List<Cell> cells) {}

    /** @param template with {@code fragment}, draws the cell instead, or adds to a title */
    public record Cell(
            String heading,
            String text,
            @Nullable String path,
            @Nullable Object status,
            List<String> notes,
            @Nullable String style,
            @Nullable String template,
            @Nullable String fragment) {

        /** The text of a cell that has nothing else, or null. Most cells are such, and the template then skips its other cases. */
        public @Nullable String onlyText() {
            return path == null && status == null && template == null && notes.isEmpty() ? text : null;
        }
    }

    /**
     * @param kept parameters of the page that the form does not edit
     * @param active how many filters are set
     * @param sortedByHeadings whether the column headings offer every order
     */
    public record Form(
            List<Field> fields,
            Map<String, List<String>> kept,
            int active,
            String action,
            String clearPath,
            boolean sortedByHeadings) {}

    /** @param control the type of the input, or {@code select} */
    public record Field(String name, String label, String control, String value, List<Option> options) {}

    /** @param heading null for the only group of a list that is not grouped */
    public record Group<T>(@Nullable String heading, List<Row<T>> rows) {}

    /** The filters without the table, for {@code fragments/filter :: bar}. */
    public record Filters(String id, String caption, Form form) {}

    public record Option(String value, String label) {}

    public record Total(String heading, List<String> amounts) {}

    public record Action(String label, String path, boolean post) {}

    public record Empty(
            @Nullable String icon,
            String titleKey,
            @Nullable String textKey,
            boolean keepsFilters) {}

    /** Whether the list has no rows at all, as opposed to none that match. */
    public boolean isBlank() {
        return rows.isEmpty() && form.active() == 0 && firstPath == null;
    }

    public boolean isEditable() {
        return rows.stream().anyMatch(it -> it.editPath() != null);
    }

    public List<T> items() {
        return rows.stream().map(Row::item).toList();
    }
}

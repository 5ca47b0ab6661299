package org.hito.audit.record;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How the search finds a record and shows it. Except for {@code type}, each string is SQL on the row {@code it} and the tables joined
 * to it.
 *
 * @param type the group of the results; its label is {@code search.type.<type>}
 * @param visibility null for the read rule of the record type
 */
public record Searchable(
        String type,
        String from,
        List<String> texts,
        String title,
        String url,
        String initiative,
        String note,
        String day,
        @Nullable String newest,
        @Nullable Function<SearchScope, String> visibility,
        String filter)
        implements Aspect {

    private static final String NO_INITIATIVE = "NULL";

    /** The text to match for the organisation {@code o}: its name and its tax id. */
    public static final String ORGANISATION = "o.name || ' ' || coalesce(o.tax_id, '')";

    /**
     * A record that is found by its title.
     *
     * @param from a table with the alias {@code it}, and any joins
     * @param url the page to open, with columns in braces: {@code /needs/{it.id}}
     */
    public static Searchable of(String type, String from, String title, String url) {
        return new Searchable(
                type, from, List.of(title), title, link(url), "it.initiative", "NULL", "NULL", null, null, "true");
    }

    /** The SQL for a path with columns in braces. */
    public static String link(String url) {
        return "concat('" + url.replace("{", "', ").replace("}", ", '") + "')";
    }

    /** Matches these instead of the title. One of them must contain all words. Each needs an index on {@code searchable_text(text)}. */
    public Searchable matching(String... alternatives) {
        return new Searchable(
                type, from, List.of(alternatives), title, url, initiative, note, day, newest, visibility, filter);
    }

    /** The initiative, if it is not {@code it.initiative}. */
    public Searchable inInitiative(String column) {
        return new Searchable(type, from, texts, title, url, column, note, day, newest, visibility, filter);
    }

    public Searchable withoutInitiative() {
        return inInitiative(NO_INITIATIVE);
    }

    public boolean hasInitiative() {
        return !initiative.equals(NO_INITIATIVE);
    }

    /** A detail that is shown below the title. */
    public Searchable noting(String text) {
        return new Searchable(type, from, texts, title, url, initiative, text, day, newest, visibility, filter);
    }

    /** A date that is shown below the title. */
    public Searchable dated(String date) {
        return new Searchable(type, from, texts, title, url, initiative, note, date, newest, visibility, filter);
    }

    /** Prefers the latest records, by an indexed timestamp, and shows its date. Use it where many records have the same title. */
    public Searchable newestFirst(String timestamp) {
        String date = timestamp + " AT TIME ZONE :zone";
        return new Searchable(type, from, texts, title, url, initiative, note, date, timestamp, visibility, filter);
    }

    /** Replaces the read rule with a condition, for a page whose access depends on the single record. */
    public Searchable visibleIf(Function<SearchScope, String> condition) {
        return new Searchable(type, from, texts, title, url, initiative, note, day, newest, condition, filter);
    }

    /** A further condition that also applies to auditors. It may use the date {@code :today} and the boolean {@code :auditor}. */
    public Searchable onlyIf(String condition) {
        return new Searchable(type, from, texts, title, url, initiative, note, day, newest, visibility, condition);
    }
}

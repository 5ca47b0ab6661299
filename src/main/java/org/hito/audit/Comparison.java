package org.hito.audit;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares rows of a table with the audit entries about them, so that a change to the table alone is detected. A simple record type
 * generates its comparison; a complex one writes several by hand.
 *
 * @param name the kind of record; its label is {@code audit.record.<name>}
 * @param events the entries about such a record
 * @param ids the fields of an entry that identify the record
 * @param fields the fields of an entry whose values the table also holds
 * @param match how entries and rows are paired
 * @param rows the table's side
 * @param reading converts a logged value to what the table holds
 * @param later fields that earlier releases did not log; they are compared only if an entry has them
 * @param entered whether every release wrote an entry for each row
 * @param repeated whether another comparison covers the same values, so that only proofs need this one
 * @param listedBy see {@link #listedBy(String)}; null for most kinds
 */
public record Comparison(
        String name,
        Set<String> events,
        List<String> ids,
        List<String> fields,
        Match match,
        Rows rows,
        Reading reading,
        Set<String> later,
        boolean entered,
        boolean repeated,
        Amended amended,
        @Nullable String listedBy) {

    /**
     * The corrections and annulments that apply to the earlier entries.
     *
     * @param reading converts their values, which were read from the table
     */
    public record Amended(List<Amendable> types, Reading reading) {

        static final Amended NEVER = new Amended(List.of(), (event, value) -> value);

        Optional<Amendment> read(String event, Map<String, @Nullable Object> data) {
            return types.stream()
                    .filter(it -> it.corrected().equals(event) || it.annulled().equals(event))
                    .findFirst()
                    .map(it -> new Amendment(it, event, data, reading));
        }
    }

    /** A field whose logged value is the name of the event. */
    public static final String STATUS = "status";

    /** A field that is in the entry's leaf and not in its data: the SHA-256 of each document. */
    public static final String EVIDENCE = "evidence";

    /** A field that is in the entry's leaf: the person who acted. */
    public static final String AUTHOR = "actor";

    /** The field that {@link Match#NUMBERED} checks. */
    public static final String NUMBER = "number";

    /** What a {@link Reading} returns for an entry that clears the value. */
    public static final String NOTHING = "";

    /** What a {@link Reading} returns for an entry after which the value is unknown. */
    public static final String UNTOLD = "\0";

    public Comparison(String name, Set<String> events, List<String> ids, List<String> fields, Match match, Rows rows) {
        this(name, events, ids, fields, match, rows, (event, value) -> value);
    }

    public Comparison(
            String name,
            Set<String> events,
            List<String> ids,
            List<String> fields,
            Match match,
            Rows rows,
            Reading reading) {
        this(name, events, ids, fields, match, rows, reading, Set.of(), false, false, Amended.NEVER, null);
    }

    /** Marks fields that entries have had only since a later release. */
    public Comparison since(String... fields) {
        Set<String> all = new HashSet<>(later);
        all.addAll(List.of(fields));
        return new Comparison(
                name,
                events,
                ids,
                this.fields,
                match,
                rows,
                reading,
                Set.copyOf(all),
                entered,
                repeated,
                amended,
                listedBy);
    }

    /** Reports a row without any entry, even if all its fields are marked with {@link #since}. */
    public Comparison alwaysEntered() {
        return new Comparison(
                name, events, ids, fields, match, rows, reading, later, true, repeated, amended, listedBy);
    }

    /** Uses this comparison for proofs only. */
    public Comparison repeating() {
        return new Comparison(name, events, ids, fields, match, rows, reading, later, entered, true, amended, listedBy);
    }

    /** Also reads the corrections and annulments of these types. */
    public Comparison amendedBy(Amended amendments) {
        Set<String> all = new HashSet<>(events);
        amendments.types().forEach(it -> all.addAll(List.of(it.corrected(), it.annulled())));
        Amended both = new Amended(
                Stream.concat(amendments.types().stream(), amended.types().stream())
                        .toList(),
                amendments.reading());
        return new Comparison(
                name, Set.copyOf(all), ids, fields, match, rows, reading, later, entered, repeated, both, listedBy);
    }

    /**
     * Marks a kind with so many entries that an initiative's sections show only a page of its rows, or their totals.
     *
     * @param field the field and the column with the id under which a list shows one row
     */
    public Comparison listedBy(String field) {
        return new Comparison(
                name, events, ids, fields, match, rows, reading, later, entered, repeated, amended, field);
    }

    /** Identifies each row as a list does. Its other ids are then compared as values. */
    Comparison perListedRow() {
        String id = listedBy;
        if (id == null) {
            return this;
        }
        List<String> values = Stream.concat(fields.stream(), ids.stream().filter(it -> !it.equals(id)))
                .toList();
        return new Comparison(
                name, events, List.of(id), values, match, rows, reading, later, entered, repeated, amended, id);
    }

    /** The page that reports a deleted row, or null if the page was the row's own. */
    @Nullable
    String missedOn(AuditStream history, Map<String, String> named) {
        return match == Match.LAST && named.size() == 1 ? null : rows.page(history, named);
    }

    /** Supplies the comparisons and checks that the record types declare. */
    public interface Source {

        /** New instances, because a comparison may keep what one run has read. */
        List<Comparison> create(Predicate<Comparison> wanted);

        /** The names of all comparisons that are not {@link Comparison#repeated}. */
        Set<String> names();

        /**
         * Runs the checks that are no field-by-field comparison.
         *
         * @param page the page whose records are checked, or null for all records
         */
        List<Difference> check(@Nullable String page);

        /** Whether {@link #check} of this page covers a known difference that has another path. */
        boolean rechecks(String page, Difference known);
    }

    /**
     * A range of audit streams. Large databases are compared range by range, to limit memory.
     *
     * @param from the first initiative in the range
     * @param until the first initiative after it
     * @param initiatives false for the streams that belong to no initiative
     */
    public record Share(UUID from, UUID until, boolean initiatives) {

        private boolean has(AuditStream history) {
            return history.initiative()
                    .map(UUID::toString)
                    .map(it -> initiatives && it.compareTo(from.toString()) >= 0 && it.compareTo(until.toString()) < 0)
                    .orElse(!initiatives);
        }
    }

    /** Reads the table's side of a comparison. */
    public interface Rows {

        List<Row> all();

        /** Whether this page shows such rows. */
        default boolean areOn(String page) {
            return false;
        }

        /** The rows that this page shows, without reading the others. */
        default List<Row> on(String page) {
            return List.of();
        }

        /** The rows whose entries are in these streams. */
        default List<Row> of(Set<AuditStream> histories) {
            return all().stream().filter(it -> histories.contains(it.stream())).toList();
        }

        default List<Row> of(Share share) {
            return all().stream().filter(it -> share.has(it.stream())).toList();
        }

        /** The rows with these ids, for records that pages list one by one. Unknown ids are ignored. */
        default List<Row> named(Set<String> ids) {
            return List.of();
        }

        /** The rows that have one of these ids in one of the columns. Empty if the rows cannot be selected that way. */
        default Optional<List<Row>> withIds(List<String> columns, Set<String> ids) {
            return Optional.empty();
        }

        /** @param named the values that identify a record, by field */
        default @Nullable String page(AuditStream history, Map<String, String> named) {
            return null;
        }
    }

    /** Converts a logged value to what the table holds. For an entry without the field it is called with null and may imply a value. */
    public interface Reading {

        @Nullable
        Object of(String event, @Nullable Object value);

        /** The key under which this entry has the field. */
        default String called(String field, String event, Map<String, @Nullable Object> data) {
            return field;
        }

        /** The same, where the key depends on other entries of the stream. */
        default String called(String stream, String field, String event, Map<String, @Nullable Object> data) {
            return called(field, event, data);
        }

        /** Reads the value unchanged, from another key than the field's name. */
        static Reading named(String name) {
            return new Reading() {
                @Override
                public @Nullable Object of(String event, @Nullable Object value) {
                    return value;
                }

                @Override
                public String called(String field, String event, Map<String, @Nullable Object> data) {
                    return name;
                }
            };
        }

        /** Skips a value from which a name was erased: the mark in the entry may differ from that in the table. */
        static @Nullable Object unlessErased(String event, @Nullable Object value) {
            return ErasureTerms.areMarkedIn(value) ? UNTOLD : value;
        }
    }

    public enum Match {
        /** The latest entry with a field holds its value. */
        LAST,
        /** Each entry is a row of its own. */
        EACH,
        /** Like EACH, and the field {@code number}, which no entry has, is the position of the entry among those with its ids. */
        NUMBERED,
        /** Like EACH, but some entries are about rows that this comparison does not read. */
        SOME,
        /** Like LAST, but any number of rows, or none, may hold a copy of the value. */
        COPY
    }

    /**
     * A record as its table holds it.
     *
     * @param ids the values that identify it, by field
     * @param values by field
     * @param path the page that shows it, or null if that is looked up only when it differs
     */
    public record Row(
            AuditStream stream,
            Map<String, ?> ids,
            Map<String, @Nullable Object> values,
            @Nullable String path) {

        /** @param values including those that identify the record */
        public Row(AuditStream stream, Map<String, @Nullable Object> values, @Nullable String path) {
            this(stream, values, values, path);
        }
    }
}

package org.hito.audit;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a module keeps in tables of its own although the trail says it too. Each record names the entries that tell of it and
 * the fields that hold its values, so that whoever changes the table alone is found out.
 */
public interface TrailedRecords {

    List<Kind> kinds();

    /**
     * What differs of things that are no record of a kind, found by the module itself.
     *
     * @param page that shows them, or null for all there are
     */
    default List<Difference> others(@Nullable String page) {
        return List.of();
    }

    /** Whether {@link #others} repeats for this page the comparison that found a difference with another path. */
    default boolean comparesAgain(String page, Difference known) {
        return false;
    }

    /**
     * Records that find their entries by one rule.
     *
     * @param name its word is {@code audit.record.<name>}
     * @param events entries that tell of such a record
     * @param ids fields of an entry that name the record
     * @param fields fields of an entry whose values the table holds as well
     * @param match how entries and records belong together
     * @param rows where they stand
     * @param reading what the table has of an entered value, where it does not hold it as it was entered
     * @param later fields that earlier versions did not enter: where no entry has one, nothing is known to have changed
     * @param entered whether an entry was written whenever one of these was filled in, by earlier versions too
     * @param repeated whether another kind tells the same: for proofs, which do not hold what that one rests on
     */
    record Kind(
            String name,
            Set<String> events,
            List<String> ids,
            List<String> fields,
            Match match,
            Rows rows,
            Reading reading,
            Set<String> later,
            boolean entered,
            boolean repeated) {

        public Kind(String name, Set<String> events, List<String> ids, List<String> fields, Match match, Rows rows) {
            this(name, events, ids, fields, match, rows, (event, value) -> value);
        }

        public Kind(
                String name,
                Set<String> events,
                List<String> ids,
                List<String> fields,
                Match match,
                Rows rows,
                Reading reading) {
            this(name, events, ids, fields, match, rows, reading, Set.of(), false, false);
        }

        /** The same with fields that entries have had only since a later version. */
        public Kind since(String... fields) {
            Set<String> all = new HashSet<>(later);
            all.addAll(List.of(fields));
            return new Kind(name, events, ids, this.fields, match, rows, reading, Set.copyOf(all), entered, repeated);
        }

        /**
         * The same where each version wrote an entry, if not with all its fields: of what no entry tells nothing stands in the table.
         */
        public Kind alwaysEntered() {
            return new Kind(name, events, ids, fields, match, rows, reading, later, true, repeated);
        }

        /** The same for proofs alone. */
        public Kind repeating() {
            return new Kind(name, events, ids, fields, match, rows, reading, later, entered, true);
        }

        /** The page where a record is missed that only its entry tells of, or null where the page has gone with it. */
        @Nullable
        String missedOn(AuditStream history, Map<String, String> named) {
            return match == Match.LAST && named.size() == 1 ? null : rows.page(history, named);
        }
    }

    /**
     * Some of all histories: where there are many, one share is compared after the other, for memory has no room for all.
     *
     * @param from first initiative that belongs to it
     * @param until first one that no longer does
     * @param initiatives false for whatever is no history of an initiative
     */
    record Share(UUID from, UUID until, boolean initiatives) {

        private boolean has(AuditStream history) {
            return history.initiative()
                    .map(UUID::toString)
                    .map(it -> initiatives && it.compareTo(from.toString()) >= 0 && it.compareTo(until.toString()) < 0)
                    .orElse(!initiatives);
        }
    }

    /** Records of a kind as their table has them. */
    interface Rows {

        List<Row> all();

        /** Whether this page is one of those that show them. */
        default boolean areOn(String page) {
            return false;
        }

        /** Those that this page shows, found without looking through the others. */
        default List<Row> on(String page) {
            return List.of();
        }

        /** Those that these histories tell of. */
        default List<Row> of(Set<AuditStream> histories) {
            return all().stream().filter(it -> histories.contains(it.stream())).toList();
        }

        /** Those of a share of all histories. */
        default List<Row> of(Share share) {
            return all().stream().filter(it -> share.has(it.stream())).toList();
        }

        /** Those with these ids, of kinds that pages list one by one; an id of anything else is left out. */
        default List<Row> named(Set<String> ids) {
            return List.of();
        }

        /** @param named what names a record, by field of the entry */
        default @Nullable String page(AuditStream history, Map<String, String> named) {
            return null;
        }
    }

    /** Field of a record whose entries tell where it stands by what they are: the value that is entered is the event. */
    String STATUS = "status";

    /** Field that stands not among the data of an entry but in its leaf: SHA-256 by document. */
    String EVIDENCE = "evidence";

    /** The same of who did what an entry tells. */
    String AUTHOR = "actor";

    /** What a reading says of an entry that takes back what stood there. */
    String NOTHING = "";

    /** The same of one from which on nobody knows what stood there. */
    String UNTOLD = "\0";

    /**
     * What the table has of a value that was entered. An entry without the field is asked with null: what it tells by being there
     * stands from then on.
     */
    interface Reading {
        @Nullable
        Object of(String event, @Nullable Object value);

        /** What the field is called in an entry that has another name for it. */
        default String called(String field, String event, Map<String, @Nullable Object> data) {
            return field;
        }

        /** The same where that depends on other entries of its history. */
        default String called(String stream, String field, String event, Map<String, @Nullable Object> data) {
            return called(field, event, data);
        }

        /** As it was entered, under a name that means something else in records. */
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

        /** What was erased is marked in entries, and need not be spelt alike in the table. */
        static @Nullable Object unlessErased(String event, @Nullable Object value) {
            return ErasedWords.areMarkedIn(value) ? UNTOLD : value;
        }
    }

    enum Match {
        /** The last entry with a field holds its value. */
        LAST,
        /** Each entry is a record of its own. */
        EACH,
        /** The same, and some entries tell of records elsewhere. */
        SOME,
        /** Taken over from another record, whose last entry with a field holds its value: none needs to be, several may. */
        COPY
    }

    /**
     * A record as its table has it.
     *
     * @param ids what names it, by the fields of the entry
     * @param values by the fields of the entry
     * @param path page that shows it, or null where that is only looked for once it differs
     */
    record Row(AuditStream stream, Map<String, ?> ids, Map<String, @Nullable Object> values, @Nullable String path) {

        /** @param values those that name the record among them */
        public Row(AuditStream stream, Map<String, @Nullable Object> values, @Nullable String path) {
            this(stream, values, values, path);
        }
    }
}

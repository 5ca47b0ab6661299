package org.hito.audit.record;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.audit.Amendable;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.HistoryEntry;
import org.jspecify.annotations.Nullable;

/**
 * One property that a {@link RecordType} declares about a kind of record, such as its table, its page or who may read
 * it. A new cross-cutting feature adds its own implementation and reads it with {@link RecordTypes#all(Class)}. The
 * methods of {@link RecordType} explain the aspects below.
 */
public interface Aspect {

    record Table(String name) implements Aspect {}

    /** @param query selects the initiative of the record {@code :id} */
    record Owner(String query) implements Aspect {}

    record Readers(ReadRule rule) implements Aspect {}

    /** @param rule null for the rule of the record type */
    record Event(String name, @Nullable ReadRule rule) implements Aspect {}

    record Process(String key, ReadRule rule) implements Aspect {}

    /** @param names tables and events; empty for all that the record type declares */
    record Retention(RetentionClass retentionClass, List<String> names) implements Aspect {}

    /** @param asOf whether the routes at and below the path can be read as of a date */
    record Page(String path, boolean asOf) implements Aspect {

        /** The first segment of the path, such as {@code needs}. */
        public String collection() {
            return path.split("/", -1)[1];
        }
    }

    record InitiativeSection(String path) implements Aspect {}

    record NotSearchable(String reason) implements Aspect {}

    record HistoryPage(String path) implements Aspect {}

    record AuditSearchKind(String kind) implements Aspect {}

    /** @param query selects the id and the title of the records {@code :ids} */
    record Title(String query) implements Aspect {}

    /** @param followsMerge whether a merge changes the column to the surviving organisation */
    record OrganisationColumn(String table, String column, boolean followsMerge) implements Aspect {}

    record Evidence(String query) implements Aspect {}

    record Link(int order, Function<HistoryEntry, Optional<UUID>> id, Consumer<UUID> open) implements Aspect {}

    record OtherLinks(Function<HistoryEntry, List<EntryLinks.Link>> links) implements Aspect {}

    record OtherPages(Function<String, Optional<DisplayedRecords>> summary) implements Aspect {}

    record Comparisons(Supplier<List<Comparison>> create) implements Aspect {}

    /** A check that is no field-by-field comparison. */
    @FunctionalInterface
    interface Check extends Aspect {

        /** @param page the page whose records are checked, or null for all records */
        List<Difference> differences(@Nullable String page);
    }

    /** @param kinds the comparisons, declared by other record types, that read the tables of this one */
    record ComparedAs(List<String> kinds) implements Aspect {}

    /** Both texts are English and appear in the manual. */
    record NotCompared(String what, String reason) implements Aspect {}

    record Amended(Amendable records) implements Aspect {}

    record Reference(String table, String column, String condition) implements Aspect {}

    record Recheck(BiPredicate<String, Difference> repeats) implements Aspect {}

    /** The page of another record type that shows a simple record, and the column with that page's id. */
    record HostPage(String path, String column) implements Aspect {}
}

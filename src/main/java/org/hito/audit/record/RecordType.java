package org.hito.audit.record;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.Aspect.AuditSearchKind;
import org.hito.audit.record.Aspect.Check;
import org.hito.audit.record.Aspect.Comparisons;
import org.hito.audit.record.Aspect.Event;
import org.hito.audit.record.Aspect.Evidence;
import org.hito.audit.record.Aspect.HistoryPage;
import org.hito.audit.record.Aspect.InitiativeSection;
import org.hito.audit.record.Aspect.Link;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.Aspect.OtherLinks;
import org.hito.audit.record.Aspect.OtherPages;
import org.hito.audit.record.Aspect.Owner;
import org.hito.audit.record.Aspect.Page;
import org.hito.audit.record.Aspect.Readers;
import org.hito.audit.record.Aspect.Recheck;
import org.hito.audit.record.Aspect.Retention;
import org.hito.audit.record.Aspect.Table;
import org.hito.audit.record.Aspect.Title;
import org.jspecify.annotations.Nullable;

/**
 * Everything that cross-cutting code needs to know about one kind of record. Each method returns a copy with one more {@link Aspect}.
 * A {@link RecordDeclaration} registers the result. The guide is {@code src/docs/developing/add-a-record-type.md}.
 *
 * <p>SQL in a declaration may use the tables of its own module and of the modules that it depends on.
 *
 * @param <T> the class from which {@link #entry} reads the audited fields; {@code Void} if the feature writes its entries by hand
 */
public final class RecordType<T> {

    private final String name;
    private final @Nullable String table;
    private final List<Aspect> aspects;
    private final AuditedFields<T> fields;

    private RecordType(String name, @Nullable String table, List<Aspect> aspects, AuditedFields<T> fields) {
        this.name = name;
        this.table = table;
        this.aspects = aspects;
        this.fields = fields;
    }

    /**
     * A simple record: one row with the columns {@code id} and {@code initiative}. Its audited fields both write its audit entries and
     * are compared with them.
     *
     * @param name unique and permanent; its label is {@code audit.record.<name>}
     */
    public static <T> RecordType<T> simple(String name, String table, Function<T, UUID> initiative) {
        AuditedFields<T> fields = AuditedFields.of(initiative.andThen(AuditStream::initiative));
        return new RecordType<>(name, table, List.of(new Table(table)), fields).ownedBy("initiative");
    }

    /**
     * A simple record that belongs to no initiative. Its table has no such column, and its entries go to the system log. It needs a
     * {@link #page} or {@link #shownWithin}. With {@link ReadRule#READERS}, every user may read its live table.
     */
    public static <T> RecordType<T> communityWide(String name, String table) {
        return new RecordType<>(name, table, List.of(new Table(table)), AuditedFields.of(it -> AuditStream.SYSTEM));
    }

    /** A record whose audit entries and {@link #comparedBy comparisons} are written by hand. */
    public static RecordType<Void> of(String name, String table) {
        return new RecordType<Void>(name, table, List.of(new Table(table)), AuditedFields.none());
    }

    /** Events, checks or pages that have no table of their own. */
    public static RecordType<Void> withoutTable(String name) {
        return new RecordType<Void>(name, null, List.of(), AuditedFields.none());
    }

    /** Adds any aspects, including those that other modules define. */
    public RecordType<T> with(Aspect... more) {
        return with(Stream.of(more));
    }

    private RecordType<T> with(Stream<? extends Aspect> more) {
        return new RecordType<>(
                name, table, Stream.<Aspect>concat(aspects.stream(), more).toList(), fields);
    }

    // Tables, owner and access

    /** Further tables that hold parts of the record. */
    public RecordType<T> parts(String... tables) {
        return with(Stream.of(tables).map(Table::new));
    }

    /** @param initiative the column with the owning initiative, or an SQL expression on the row {@code it} */
    public RecordType<T> ownedBy(String initiative) {
        return with(new Owner(
                "SELECT %s FROM %s it WHERE it.id = CAST(:id AS uuid) LIMIT 1".formatted(initiative, table())));
    }

    /** The rule for the record and for its audit events. Without one, only auditors may read them. */
    public RecordType<T> readableBy(ReadRule rule) {
        return with(new Readers(rule));
    }

    /**
     * Keeps names in the record when a person is erased, because the law requires it.
     *
     * @param names the tables and events that this applies to; none for all of them
     */
    public RecordType<T> retainedAs(RetentionClass retentionClass, String... names) {
        return with(new Retention(retentionClass, List.of(names)));
    }

    /** Columns that a merge changes to the surviving organisation. Write {@code table.column} for a column of a part. */
    public RecordType<T> referencesOrganisation(String... columns) {
        return with(Stream.of(columns).map(it -> organisationColumn(it, true)));
    }

    /** Columns with an organisation that a merge leaves unchanged; the code that reads them follows the merge itself. */
    public RecordType<T> keepsOrganisation(String... columns) {
        return with(Stream.of(columns).map(it -> organisationColumn(it, false)));
    }

    private OrganisationColumn organisationColumn(String column, boolean followsMerge) {
        int dot = column.indexOf('.');
        return new OrganisationColumn(
                dot < 0 ? table() : column.substring(0, dot), column.substring(dot + 1), followsMerge);
    }

    /**
     * Lets those who may read the record download its files.
     *
     * @param query selects {@code initiative} and {@code files}, a text or array with the ids of documents
     */
    public RecordType<T> evidence(String query) {
        return with(new Evidence(query));
    }

    // Pages, title and links

    /**
     * The record's own page, such as {@code /needs/{id}}. GET routes at and below it, with or without {@code /api}, can be
     * read as of a date. A path without {@code {id}} matches only that route.
     */
    public RecordType<T> page(String path) {
        return with(new Page(path, true));
    }

    /** A path that names the record by its id but cannot be read as of a date. */
    public RecordType<T> address(String path) {
        return with(new Page(path, false));
    }

    /** The section of an initiative that lists the records, such as {@code /initiatives/{id}/needs}. */
    public RecordType<T> listedOn(String path) {
        return with(new InitiativeSection(path));
    }

    /** For a simple record that is shown on the page of another type. The column has the id in that page's path. */
    public RecordType<T> shownWithin(String path, String column) {
        return with(new Aspect.HostPage(path, column));
    }

    /** A history page of the record's own, which "what changed since" prefers to the history of the initiative. */
    public RecordType<T> historyPage(String path) {
        return with(new HistoryPage(path));
    }

    /** The filter that "what changed since" applies to the auditors' search. */
    public RecordType<T> auditSearchKind(String kind) {
        return with(new AuditSearchKind(kind));
    }

    /** @param title the column that names the record for auditors, or an SQL expression on the row {@code it} */
    public RecordType<T> titledBy(String title) {
        return with(new Title("SELECT it.id, %s FROM %s it WHERE it.id = ANY (:ids)".formatted(title, table())));
    }

    /** The title is the {@code name} of the row that a column references. */
    public RecordType<T> titledByNameOf(String otherTable, String column) {
        return titledBy("(SELECT other.name FROM %s other WHERE other.id = it.%s)".formatted(otherTable, column));
    }

    /**
     * Links audit entries that have the record's id in this field to its page. The label is {@code portfolio.thing.<collection>}.
     *
     * @param order lower comes first: narrow records before broad ones, such as the initiative at 190
     * @param open throws a problem if the current user may not open the page
     */
    public RecordType<T> linkedBy(String field, int order, Consumer<UUID> open) {
        return linkedBy(entry -> EntryLinks.id(entry, field), order, open);
    }

    /** The same for entries that name the record in more than one way. */
    public RecordType<T> linkedBy(Function<HistoryEntry, Optional<UUID>> id, int order, Consumer<UUID> open) {
        return with(new Link(order, id, open));
    }

    /** Links from an audit entry to anything other than the record's own page. */
    public RecordType<T> otherLinks(Function<HistoryEntry, List<EntryLinks.Link>> links) {
        return with(new OtherLinks(links));
    }

    /** Another page that shows the records, and therefore warns when they differ from the audit log. */
    public RecordType<T> shownOn(PageContent content) {
        return with(content);
    }

    /** The same for pages that need code to say what they show. */
    public RecordType<T> shownOn(Function<String, Optional<DisplayedRecords>> summaryOfPage) {
        return with(new OtherPages(summaryOfPage));
    }

    /** A page that lists files of the record, and therefore warns when one was changed. */
    public RecordType<T> files(PageFiles files) {
        return with(files);
    }

    // Search

    /** Lets the search find the record, or a part of it. A type with a page needs this or {@link #notSearchable}. */
    public RecordType<T> searchable(Searchable search) {
        return with(search);
    }

    /** States why a type with a page declares no search. */
    public RecordType<T> notSearchable(String reason) {
        return with(new Aspect.NotSearchable(reason));
    }

    // Live tables

    /** Offers the record, or a part of it, to Excel and Power BI. */
    public RecordType<T> liveTable(LiveTable declared) {
        return with(declared);
    }

    /** The same for a simple record, with its audited columns in camel case. The table's name is permanent. */
    public RecordType<T> liveTable(String tableName) {
        return liveTable(tableName, "true");
    }

    /** @param condition on the row {@code it}; it leaves out rows that no longer count, such as withdrawn ones */
    public RecordType<T> liveTable(String tableName, String condition) {
        return with(new LiveTable.OfAuditedFields(tableName, condition));
    }

    // Audit events

    /** Audit events that follow the record's read rule. Their sentences are {@code trail.<event>}. */
    public RecordType<T> events(String... events) {
        return with(Stream.of(events).map(it -> new Event(it, null)));
    }

    /** Audit events with another read rule than the record's. */
    public RecordType<T> events(ReadRule rule, String... events) {
        return with(Stream.of(events).map(it -> new Event(it, rule)));
    }

    /** The read rule of the forms that are submitted in these processes. */
    public RecordType<T> processes(ReadRule rule, String... keys) {
        return with(Stream.of(keys).map(it -> new Aspect.Process(it, rule)));
    }

    // Audited fields of a simple record

    /** The {@link Audited} components of the record. Declare its page first. */
    public RecordType<T> audited(Class<? extends Record> record) {
        return AuditedComponents.addTo(this, record);
    }

    /** Logs the id under this name. The record may then change: its row is compared with its latest entry. */
    public RecordType<T> identifiedBy(String field, Function<T, UUID> id) {
        return with(fields.identifiedBy(field, id));
    }

    /** A column that is logged and compared: text, number, boolean, enum, id, date or instant. The field's name is permanent. */
    public RecordType<T> audited(String field, String column, Function<T, ? extends @Nullable Object> value) {
        return with(fields.column(field, column, value));
    }

    /** An audited column that references an organisation. Merging and the comparison both follow the surviving organisation. */
    public RecordType<T> auditedOrganisation(String field, String column, Function<T, @Nullable UUID> value) {
        return audited(field, column, value).referencesOrganisation(column);
    }

    /** An audited {@code text[]} column with ids of documents, which the record's readers may download. Declare the page first. */
    public RecordType<T> auditedFiles(String field, String column, Function<T, List<String>> value) {
        String query = "SELECT %s AS id, initiative, %s AS files FROM %s".formatted(pageColumn(), column, table());
        return with(fields.array(field, column, value))
                .files(PageFiles.of(shownAt(), query))
                .evidence(query);
    }

    /** The column with the person who made the latest change. It is compared with the actor of the audit entry. */
    public RecordType<T> recordedBy(String column) {
        return with(fields.author(column));
    }

    /** A value that is logged for the entry's sentence but has no column, such as the firm's name on that day. */
    public RecordType<T> logged(String field, Function<T, ? extends @Nullable Object> value) {
        return with(fields.logged(field, value));
    }

    /** Logs an audited field under another key, for a key that is reserved as a field name. */
    public RecordType<T> loggedAs(String field, String key) {
        return with(fields.loggedAs(field, key));
    }

    private RecordType<T> with(AuditedFields<T> changed) {
        return new RecordType<>(name, table, aspects, changed);
    }

    /** The audit entry of a simple record, with all its declared fields. */
    public AuditEntry entry(String event, T record) {
        if (!eventNames().contains(event)) {
            throw new IllegalArgumentException("Record type " + name + " does not declare the event " + event);
        }
        return fields.entry(event, record);
    }

    // Corrections

    /**
     * Lets a register correct and annul the rows of the main table, without a change to the comparisons. Other systems receive
     * {@code hito.<name>.corrected} and {@code hito.<name>.annulled}.
     *
     * @param apiName the permanent name below {@code /records}
     * @param corrected a new audit event, whose sentence may use {@code {recordTitle}}; likewise {@code annulled}
     */
    public RecordType<T> amendable(String apiName, String corrected, String annulled) {
        return amendable(new Amendable(apiName, table(), corrected, annulled));
    }

    /** The same for the rows of a part. */
    public RecordType<T> amendable(Amendable records) {
        return amended(records, published(records).on("corrected", records.corrected()))
                .events(records.corrected(), records.annulled());
    }

    /** Like {@link #amendable}, for records that can only be annulled. */
    public RecordType<T> annullable(String apiName, String annulled) {
        Amendable records = Amendable.annulledOnly(apiName, table(), annulled);
        return amended(records, published(records)).events(annulled);
    }

    private static PublishedEvents published(Amendable records) {
        return PublishedEvents.of(
                records.name(), "/records/" + records.name() + "/{record}", "record=" + Amendable.RECORD);
    }

    private RecordType<T> amended(Amendable records, PublishedEvents published) {
        // Only the team can open the link of an annulment, regardless of who could read the record before.
        return with(new Aspect.Amended(records))
                .with(published.on("annulled", records.annulled()).visibleToTeam());
    }

    /**
     * A column without a foreign key that holds the id of a record of any type. That record cannot be annulled while it does.
     *
     * @param condition on the row {@code it}; it leaves out rows that no longer count
     */
    public RecordType<T> refersTo(String column, String condition) {
        return with(new Aspect.Reference(table(), column, condition));
    }

    // Hand-written comparisons

    /** @param create is called for each run, because a comparison may keep state */
    public RecordType<T> comparedBy(Supplier<List<Comparison>> create) {
        return with(new Comparisons(create));
    }

    /** Names the comparisons of other record types that cover this one. */
    public RecordType<T> comparedAs(String... kinds) {
        return with(new Aspect.ComparedAs(List.of(kinds)));
    }

    /**
     * States that the record, or a part of it, is not compared with the audit log. A type with a table needs this or a comparison.
     * {@code using/auditing.md} lists both texts.
     */
    public RecordType<T> notCompared(String what, String reason) {
        return with(new Aspect.NotCompared(what, reason));
    }

    public RecordType<T> checkedBy(Check check) {
        return with(check);
    }

    /** @param repeats whether the {@link #checkedBy check} of a page covers a known difference that has another path */
    public RecordType<T> rechecks(BiPredicate<String, Difference> repeats) {
        return with(new Recheck(repeats));
    }

    // What was declared

    public String name() {
        return name;
    }

    /** The main table. */
    public String table() {
        return Objects.requireNonNull(table, () -> "Record type " + name + " has no table");
    }

    public ReadRule readRule() {
        return first(Readers.class).map(Readers::rule).orElse(ReadRule.AUDITORS);
    }

    public List<String> eventNames() {
        return all(Event.class).stream().map(Event::name).toList();
    }

    public <A extends Aspect> List<A> all(Class<A> kind) {
        return aspects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public <A extends Aspect> Optional<A> first(Class<A> kind) {
        return all(kind).stream().findFirst();
    }

    /** Whether the type has a comparison of its own, or names one. */
    boolean isCompared() {
        return !fields.isEmpty()
                || first(Comparisons.class).isPresent()
                || first(Check.class).isPresent()
                || first(Aspect.ComparedAs.class).isPresent();
    }

    boolean hasInitiative() {
        return first(Owner.class).isPresent();
    }

    /** The column that {@link #recordedBy} names. */
    public Optional<String> authorColumn() {
        return fields.authorColumn();
    }

    AuditedFields<T> fields() {
        return fields;
    }

    /** The page that shows a simple record: its own, or else the list of its initiative. */
    String shownAt() {
        return ownPage()
                .or(() -> first(InitiativeSection.class).map(InitiativeSection::path))
                .or(() -> first(Aspect.HostPage.class).map(Aspect.HostPage::path))
                .orElseThrow(
                        () -> new IllegalStateException("Record type " + name + " needs page(...) or listedOn(...)"));
    }

    /** The column with the id in the path of {@link #shownAt}. */
    String pageColumn() {
        return ownPage().isPresent()
                ? "id"
                : first(Aspect.HostPage.class).map(Aspect.HostPage::column).orElse("initiative");
    }

    /** The path of the record's own page, with {@code {id}}. */
    public Optional<String> ownPage() {
        return all(Page.class).stream().filter(Page::asOf).map(Page::path).findFirst();
    }
}

package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.form.RowRule;
import org.hito.form.ShownAnswers;
import org.hito.form.SourceValues;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The answers of a form that is being written, with the ids of their rows, their authors and the open conflicts. */
public final class Draft {

    /** What is stored beside the answers. The keys are paths of cells. Release 0.6.0 stored no sources. */
    private record MergeState(
            Map<String, List<String>> rows,
            Map<String, Author> authors,
            List<Conflict> conflicts,
            @Nullable SourceValues sources) {}

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private final FormSchema schema;
    private final ObjectNode initial;
    private final ObjectNode answers;
    private final Map<String, Author> authors;
    private final List<Conflict> conflicts;
    private final boolean storedIds;
    private final FormSources sources;
    private final List<SourceChange> sourceChanges;

    Draft(
            FormSchema schema,
            ObjectNode initial,
            ObjectNode answers,
            Map<String, Author> authors,
            List<Conflict> conflicts,
            boolean storedIds) {
        this(schema, initial, answers, authors, conflicts, storedIds, FormSources.NONE, List.of());
    }

    private Draft(
            FormSchema schema,
            ObjectNode initial,
            ObjectNode answers,
            Map<String, Author> authors,
            List<Conflict> conflicts,
            boolean storedIds,
            FormSources sources,
            List<SourceChange> sourceChanges) {
        this.sources = sources;
        this.sourceChanges = List.copyOf(sourceChanges);
        this.schema = schema;
        this.initial = initial;
        this.answers = answers.deepCopy();
        this.authors = Map.copyOf(authors);
        this.conflicts = List.copyOf(conflicts);
        this.storedIds = storedIds;
        Cell.lists(schema, this.answers).stream()
                .filter(it -> it.field().hasOwnRows())
                .forEach(Draft::identifyRows);
    }

    /** Answers that no page has saved, such as a form's initial data. */
    public static Draft of(FormSchema schema, ObjectNode initial, ObjectNode answers) {
        return new Draft(schema, initial, answers, Map.of(), List.of(), false);
    }

    /** @param mergeState what {@link #mergeState()} returned, or null if the draft was stored as a whole */
    public static Draft read(
            FormSchema schema, ObjectNode initial, ObjectNode data, @Nullable String mergeState, UUID savedBy) {
        if (mergeState == null) {
            Draft whole = of(schema, initial, data);
            Author author = new Author(savedBy, "", 0);
            Map<String, Author> authors = new HashMap<>();
            Cell.lists(schema, whole.answers).forEach(it -> authors.put(it.path(), author));
            Cell.values(schema, whole.answers).keySet().forEach(it -> authors.put(it, author));
            return new Draft(schema, initial, whole.answers, authors, List.of(), false);
        }
        MergeState state = JSON.readValue(mergeState, MergeState.class);
        ObjectNode answers = new ListIds(state.rows()).applyTo(data);
        return new Draft(schema, initial, answers, state.authors(), state.conflicts(), true);
    }

    /** Returns a copy that has followed its sources. */
    public Draft following(FormSources followed) {
        return following(followed, Set.of(), it -> SourceMerge.Decision.OPEN);
    }

    /** A value that came from a source has no author, so that an open page takes it for another's change. */
    Draft following(FormSources followed, Set<String> carried, Function<SourceChange, SourceMerge.Decision> decisions) {
        SourceMerge merge = followed.isEmpty()
                ? new SourceMerge(answers, followed, List.of())
                : SourceMerge.of(schema, answers, followed, carried, decisions);
        Map<String, Author> remaining = new HashMap<>(authors);
        for (SourceChange change : merge.changes()) {
            switch (change.kind()) {
                case FOLLOWED -> remaining.remove(change.path());
                case MOVED -> remaining.remove(change.path() + "[]");
                case ADDED, LEFT -> remaining.keySet().removeIf(it -> it.startsWith(change.path()));
                default -> {}
            }
        }
        return new Draft(
                schema, initial, merge.answers(), remaining, conflicts, storedIds, merge.sources(), merge.changes());
    }

    /** Its sources, with the values that it has followed. */
    public FormSources sources() {
        return sources;
    }

    /** What it found when it last followed its sources. */
    public List<SourceChange> sourceChanges() {
        return sourceChanges;
    }

    /** The differences from its sources that a person must decide. */
    public List<SourceChange> sourceQuestions() {
        return sourceChanges.stream().filter(SourceChange::isQuestion).toList();
    }

    /** The top-level keys of the lists that have followed their sources differently, as when a person has kept a row. */
    public List<String> keysWithOtherOriginsThan(Draft other) {
        Map<String, List<SourceValues.Origin>> theirs = other.sources.seen().lists();
        return sources.seen().lists().entrySet().stream()
                .filter(it -> !it.getValue().equals(theirs.get(it.getKey())))
                .map(it -> Cell.topLevelKey("." + it.getKey()))
                .toList();
    }

    /** The source values in a stored {@link #mergeState()}. */
    public static SourceValues sourceValues(@Nullable String mergeState) {
        SourceValues stored = mergeState == null
                ? null
                : JSON.readValue(mergeState, MergeState.class).sources();
        return stored == null ? SourceValues.UNKNOWN : stored;
    }

    /** The initial data with the {@linkplain #changedKeys changed answers} in their place. A null removes an answer. */
    public static ObjectNode withChanges(ObjectNode initial, ObjectNode changes) {
        ObjectNode data = initial.deepCopy().setAll(changes.deepCopy());
        data.removeIf(JsonNode::isNull);
        return data;
    }

    /** A row without an id gets one from its content, so that two pages that open the same answers agree on it. */
    private static void identifyRows(Cell list) {
        RowIds.identify(list.rows(), row -> version(list.cells(row, "")).toString());
    }

    /** The answers for a page, with the ids of their rows. */
    public ObjectNode answers() {
        return answers.deepCopy();
    }

    /** The answers to store or submit. */
    public ObjectNode data() {
        return RowIds.removedFrom(answers);
    }

    /** Returns a copy in which a person has replaced these top-level answers. Conflicts stay open. */
    public Draft with(ObjectNode changes, UUID person) {
        Draft written = writtenBy(person, withChanges(answers, changes));
        Map<String, Author> all = new HashMap<>(authors);
        all.keySet().removeIf(it -> changes.has(Cell.topLevelKey(it)));
        written.authors.forEach((path, author) -> {
            if (changes.has(Cell.topLevelKey(path))) {
                all.put(path, author);
            }
        });
        return new Draft(schema, initial, written.answers, all, conflicts, storedIds).following(sources);
    }

    /** The {@link #mergeState()} of answers that replace this draft whole. Null if there is nothing to remember. */
    public @Nullable String mergeStateOf(ObjectNode replacement, UUID person) {
        Draft written = writtenBy(person, replacement);
        if (!sources.isEmpty() || replacement.findValue(RowIds.KEY) != null) {
            return written.following(sources).mergeState();
        }
        return written.authors.values().stream().allMatch(it -> person.equals(it.person()))
                ? null
                : written.mergeState();
    }

    /** New answers, with the ids of the rows and the authors of the answers that they repeat. */
    private Draft writtenBy(UUID person, ObjectNode replacement) {
        Draft written = read(schema, initial, RowNames.withIdsOf(answers, schema, replacement), null, person);
        Map<String, Author> all = new HashMap<>(written.authors);
        all.putAll(DraftLoss.authorsOfKept(this, written, person));
        return new Draft(schema, initial, written.answers, all, List.of(), false);
    }

    /** The top-level keys under which a page would show something other than the initial data. */
    public Set<String> changedKeys() {
        Map<String, FormVersion> now = versionsByKey();
        Map<String, FormVersion> before = of(schema, initial, initial).versionsByKey();
        return Stream.concat(now.keySet().stream(), before.keySet().stream())
                .filter(it -> !Objects.equals(now.get(it), before.get(it)))
                .collect(Collectors.toSet());
    }

    /** Rows are compared by position, because initial data have no ids. */
    private Map<String, FormVersion> versionsByKey() {
        return Cell.values(schema, shown()).values().stream()
                .collect(Collectors.groupingBy(
                        it -> Cell.topLevelKey(it.path()),
                        Collectors.mapping(
                                it -> Map.entry(it.field().path() + "#" + it.row(), it.value()),
                                Collectors.collectingAndThen(Collectors.toList(), FormVersion::of))));
    }

    /** The text to store beside {@link #data()}. */
    public String mergeState() {
        SourceValues seen = sources.seen();
        return JSON.writeValueAsString(new MergeState(
                ListIds.of(answers).byList(), authors, conflicts, seen.equals(SourceValues.UNKNOWN) ? null : seen));
    }

    /** The ids of the rows in a stored {@link #mergeState()}. */
    public static ListIds rowIds(@Nullable String mergeState) {
        return mergeState == null
                ? ListIds.NONE
                : new ListIds(JSON.readValue(mergeState, MergeState.class).rows());
    }

    public boolean hasConflicts() {
        return !conflicts.isEmpty();
    }

    /** The same for a stored {@link #mergeState()}. */
    public static boolean hasConflicts(String mergeState) {
        return !JSON.readValue(mergeState, MergeState.class).conflicts().isEmpty();
    }

    /** Whether a page would show the same values and conflicts for both. */
    public boolean hasSameContentAs(Draft other) {
        return version().equals(other.version()) && conflictIds().equals(other.conflictIds());
    }

    private List<String> conflictIds() {
        return conflicts.stream().map(Conflict::id).toList();
    }

    /** Returns a copy without the replaced values of other people. */
    public Draft withOnlyConflictsOf(UUID person) {
        List<Conflict> own = conflicts.stream()
                .filter(it -> person.equals(it.author().person()))
                .toList();
        return new Draft(schema, initial, answers, authors, own, storedIds, sources, sourceChanges);
    }

    /** The version of a page that shows these answers. */
    public FormVersion version() {
        return FormVersion.of(versionEntries());
    }

    /** The values that {@link #version()} hashes, by name. */
    public List<Map.Entry<String, Object>> versionEntries() {
        // Two people's rows together can exceed what a page shows.
        ObjectNode shown = shown();
        List<Map.Entry<String, Object>> entries = entries(Cell.values(schema, shown).values().stream()
                .filter(it -> it.row() <= RowRule.MAX_ROWS + 1)
                .toList());
        Cell.lists(schema, shown).forEach(it -> entries.addAll(RowOrder.entries(it)));
        return entries;
    }

    private static FormVersion version(List<Cell> cells) {
        return FormVersion.of(entries(cells));
    }

    private static List<Map.Entry<String, Object>> entries(List<Cell> cells) {
        List<Map.Entry<String, Object>> entries = new ArrayList<>();
        for (Cell cell : cells) {
            entries.add(Map.entry(cell.path(), cell.value()));
            if (cell.field().takesSeveral()) {
                cell.value().forEach(item -> entries.add(Map.entry(cell.pathOf(item), true)));
            }
        }
        return entries;
    }

    /** A copy of the answers, as a page would send them back. */
    public ObjectNode shown() {
        return ShownAnswers.of(schema, answers, initial);
    }

    FormSchema schema() {
        return schema;
    }

    ObjectNode initial() {
        return initial;
    }

    Map<String, Author> authors() {
        return authors;
    }

    boolean hasAuthor(Predicate<Author> wanted) {
        return authors.values().stream().anyMatch(wanted)
                || conflicts.stream().map(Conflict::author).anyMatch(wanted);
    }

    Author author(String path) {
        return authors.getOrDefault(path, Author.UNKNOWN);
    }

    List<Conflict> conflicts() {
        return conflicts;
    }

    /** Whether its rows kept their ids while they were edited. If not, only their content identifies them. */
    boolean hasStoredIds() {
        return storedIds;
    }
}

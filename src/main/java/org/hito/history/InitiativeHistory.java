package org.hito.history;

import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.audit.PeopleNames;
import org.hito.council.item.ItemTitles;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.Projects;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.TaskCaptions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Reads an initiative's audit entries as far as the user may see them, each described in a sentence. */
@Component
public class InitiativeHistory {

    /**
     * An entry with its sentence.
     *
     * @param who name of the person, or null for the system
     */
    public record DescribedEntry(HistoryEntry entry, String sentence, PeopleNames.@Nullable Name who) {

        /** The path of the entry's detail page. */
        public String path() {
            String stream = entry.stream();
            return (stream.startsWith(AuditStream.INITIATIVE_PREFIX)
                            ? "/initiatives/" + stream.substring(AuditStream.INITIATIVE_PREFIX.length()) + "/history/"
                            : "/audit/streams/" + stream + "/")
                    + entry.seq();
        }
    }

    /**
     * A null component does not filter.
     *
     * @param people the possible authors
     * @param since first moment
     */
    public record Filter(
            @Nullable Set<UUID> people,
            @Nullable String kind,
            @Nullable Phase phase,
            @Nullable Instant since,
            boolean newestFirst) {

        public static final Filter OLDEST_FIRST = new Filter(null, null, null, null, false);
    }

    /** What activity lists fold away: entries that only say where a task was. */
    public static final Set<String> ROUTINE = Set.of(
            WorkflowAuditEvents.TASK_CREATED,
            WorkflowAuditEvents.TASK_CLAIMED,
            WorkflowAuditEvents.TASK_GIVEN_BACK,
            WorkflowAuditEvents.TASK_REMINDER_SENT);

    /** A phase that has not begun has no entries. */
    private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

    private static final String TASK = "task.";

    private final History history;
    private final HistoryRedactor redactor;
    private final InitiativeAccess access;
    private final PeopleNames people;
    private final EntryAuthorNames entryAuthorNames;
    private final Projects projects;
    private final AuditNames names;
    private final RecusedHolderResolver holders;
    private final AuditSentences sentences;
    private final TaskCaptions captions;
    private final ItemTitles titles;
    private final AsOfReader asOfReader;
    private final Initiatives initiatives;

    InitiativeHistory(
            History history,
            HistoryRedactor redactor,
            InitiativeAccess access,
            PeopleNames people,
            EntryAuthorNames entryAuthorNames,
            Projects projects,
            AuditNames names,
            RecusedHolderResolver holders,
            AuditSentences sentences,
            TaskCaptions captions,
            ItemTitles titles,
            AsOfReader asOfReader,
            Initiatives initiatives) {
        this.history = history;
        this.redactor = redactor;
        this.access = access;
        this.people = people;
        this.entryAuthorNames = entryAuthorNames;
        this.projects = projects;
        this.names = names;
        this.holders = holders;
        this.sentences = sentences;
        this.captions = captions;
        this.titles = titles;
        this.asOfReader = asOfReader;
        this.initiatives = initiatives;
    }

    @Transactional(readOnly = true)
    public PageOf<DescribedEntry> page(UUID id, Filter filter, @Nullable String after, int limit) {
        return page(id, filter, Set.of(), after, limit);
    }

    /** @param without events to leave out */
    @Transactional(readOnly = true)
    public PageOf<DescribedEntry> page(UUID id, Filter filter, Set<String> without, @Nullable String after, int limit) {
        Initiative initiative = access.visible(id);
        return history.page(query(initiative, filter, without), redactor.lastListed(initiative), after, limit)
                .with(found -> describe(found, redactor.on(initiative)));
    }

    /** All entries of these events, oldest first. Those whose content the user may not read are left out. */
    @Transactional(readOnly = true)
    public List<DescribedEntry> all(UUID id, Set<String> events) {
        HistoryRedactor.Visibility visibility = redactor.on(access.visible(id));
        return describe(history.of(AuditStream.initiative(id), events), visibility).stream()
                .filter(it -> it.entry().data() == null || !it.entry().data().containsKey(HistoryRedactor.WITHHELD))
                .toList();
    }

    /** @param seq as given in the URL; anything but a number is not found */
    @Transactional(readOnly = true)
    public DescribedEntry entry(UUID id, String seq) {
        Initiative initiative = access.visible(id);
        HistoryEntry entry = asOfReader.one(
                HistoryEntry::at,
                () -> history.entry(AuditStream.initiative(id), number(seq))
                        .filter(it -> it.seq() <= redactor.lastListed(initiative))
                        .orElseThrow(() -> new NotFound("problem.entry-not-found")));
        return describe(List.of(entry), redactor.on(initiative)).get(0);
    }

    static long number(String seq) {
        try {
            return Long.parseLong(seq);
        } catch (NumberFormatException e) {
            throw new NotFound("problem.entry-not-found");
        }
    }

    /** Returns a test for the entries whose whole content the current user may read, for a caller that passes them on. */
    @Transactional(readOnly = true)
    public Predicate<HistoryEntry> fullyReadableTest(UUID id) {
        UnaryOperator<HistoryEntry> readable = readable(id);
        return entry -> readable.apply(entry).equals(entry);
    }

    /** Those entries, of any initiatives, whose whole content the current user may read. */
    @Transactional(readOnly = true)
    public List<HistoryEntry> fullyReadable(List<HistoryEntry> entries) {
        List<Initiative> concerned = initiatives.all(entries.stream()
                .flatMap(it -> new AuditStream(it.stream()).initiative().stream())
                .collect(Collectors.toSet()));
        Map<UUID, Sight> sights = access.sights(concerned);
        Set<Sight> readers = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY);
        Map<UUID, HistoryRedactor.Visibility> glances = redactor.on(concerned.stream()
                .filter(it -> readers.contains(sights.get(it.id())))
                .toList());
        return entries.stream()
                .filter(entry -> new AuditStream(entry.stream())
                        .initiative()
                        .map(glances::get)
                        .filter(it -> it.cut(entry).equals(entry))
                        .isPresent())
                .toList();
    }

    /** Returns a function that redacts this initiative's entries for the current user. */
    @Transactional(readOnly = true)
    public UnaryOperator<HistoryEntry> readable(UUID id) {
        return redactor.on(access.visible(id))::cut;
    }

    /** The number of the entry with which the history ends for the current user. */
    public long lastListed(UUID id) {
        return redactor.lastListed(access.visible(id));
    }

    /** Returns the names of the entries' authors, for a filter. */
    public Map<UUID, PeopleNames.Name> people(UUID id) {
        return people.names(
                history.actors(List.of(AuditStream.initiative(access.visible(id).id()))));
    }

    public List<String> kinds(UUID id) {
        return history.kinds(AuditStream.initiative(access.visible(id).id()));
    }

    /** Describes entries of any stream without redaction; the caller checks access. Tasks are shown with their subject. */
    public List<DescribedEntry> describe(List<HistoryEntry> entries) {
        return describe(entries, projects(entries), it -> true);
    }

    /** Redacts and describes entries. A user who may not read a task's answers does not see its subject either. */
    private List<DescribedEntry> describe(List<HistoryEntry> found, HistoryRedactor.Visibility visibility) {
        List<HistoryEntry> entries = HistoryRedactor.redact(found, visibility);
        return describe(entries, projects(entries), it -> !visibility.sight().submittedOnly() || hasAnswers(it));
    }

    /** Describes entries for their project's own page, without naming the project. */
    List<DescribedEntry> describeInProject(List<HistoryEntry> entries) {
        return describe(entries, Map.of(), it -> true);
    }

    private static boolean hasAnswers(HistoryEntry entry) {
        return entry.data() != null && entry.data().containsKey("data");
    }

    private Map<UUID, String> projects(List<HistoryEntry> entries) {
        Set<UUID> ids = entries.stream()
                .flatMap(it -> Optional.ofNullable(project(it)).stream())
                .collect(Collectors.toSet());
        return ids.isEmpty() ? Map.of() : projects.names(ids);
    }

    /** Returns null if the project was redacted from the entry. */
    private static @Nullable UUID project(HistoryEntry entry) {
        Object project = entry.data() == null ? null : entry.data().get("project");
        return entry.event().startsWith(TASK) && project != null ? UUID.fromString(project.toString()) : null;
    }

    private List<DescribedEntry> describe(
            List<HistoryEntry> entries, Map<UUID, String> about, Predicate<HistoryEntry> open) {
        Function<HistoryEntry, PeopleNames.@Nullable Name> authors = entryAuthorNames.in(entries);
        Map<HistoryEntry, HistoryEntry> held = holders.in(entries);
        Map<UUID, String> named =
                names.in(Stream.concat(entries.stream(), held.values().stream()).toList());
        Map<String, String> subjects = subjects(entries.stream()
                .filter(it -> it.event().startsWith(TASK) && open.test(it))
                .toList());
        return entries.stream()
                .map(it -> {
                    PeopleNames.Name who = authors.apply(it);
                    UUID project = project(it);
                    String thing = project == null ? subjects.get(task(it)) : about.get(project);
                    return new DescribedEntry(
                            it,
                            sentences.of(
                                    held.getOrDefault(it, it), who == null ? null : who.displayName(), thing, named),
                            who);
                })
                .toList();
    }

    /** Returns the tasks' subjects other than a project, by task. */
    private Map<String, String> subjects(List<HistoryEntry> steps) {
        Set<String> ids = steps.stream().map(InitiativeHistory::task).collect(Collectors.toSet());
        Map<String, String> subjects = new HashMap<>(captions.subjects(ids));
        subjects.replaceAll((task, subject) -> titles.say(subject));
        return subjects;
    }

    private static String task(HistoryEntry entry) {
        return String.valueOf(entry.data() == null ? null : entry.data().get("task"));
    }

    private static HistoryQuery query(Initiative initiative, Filter filter, Set<String> without) {
        AuditStream stream = AuditStream.initiative(initiative.id());
        Phase phase = filter.phase();
        Instant begun = phase == null ? null : begun(initiative, phase);
        Instant since = filter.since();
        Instant from = begun == null || since != null && since.isAfter(begun) ? since : begun;
        Instant until = phase == null ? null : ended(initiative, phase);
        String event = filter.kind() == null ? null : filter.kind() + ".";
        return new HistoryQuery(stream, filter.people(), event, from, until, filter.newestFirst(), without);
    }

    /** A phase lasts from the decision on the milestone before it to the decision on its own. */
    private static @Nullable Instant begun(Initiative initiative, Phase phase) {
        return phase.previous()
                .map(before -> {
                    Instant decided = approvedAt(initiative, before);
                    return decided == null ? NEVER : decided;
                })
                .orElse(null);
    }

    private static @Nullable Instant ended(Initiative initiative, Phase phase) {
        Instant decided = approvedAt(initiative, phase);
        return decided == null ? null : decided.plusSeconds(1);
    }

    private static @Nullable Instant approvedAt(Initiative initiative, Phase phase) {
        var milestone = initiative.milestone(phase);
        return milestone.status().approved() ? milestone.decided() : null;
    }
}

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
import org.hito.platform.NotFound;
import org.hito.platform.PageOf;
import org.hito.platform.past.Past;
import org.hito.project.register.Projects;
import org.hito.workflow.task.TaskThings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The history of an initiative as its reader may see it, told in sentences. */
@Component
public class InitiativeHistory {

    /**
     * An entry and how it is told.
     *
     * @param who name of the person, or null for the system
     */
    public record Told(HistoryEntry entry, String sentence, PeopleNames.@Nullable Name who) {

        private static final String INITIATIVE = "initiative:";

        /** Of the page that shows it with all that belongs to it. */
        public String path() {
            String stream = entry.stream();
            return (stream.startsWith(INITIATIVE)
                            ? "/initiatives/" + stream.substring(INITIATIVE.length()) + "/history/"
                            : "/audit/streams/" + stream + "/")
                    + entry.seq();
        }
    }

    /**
     * What is asked for; nulls leave a side open.
     *
     * @param people one of whom did it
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

    /** A phase that has not begun has no entries. */
    private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

    private static final String TASK = "task.";

    private final History history;
    private final HistorySight sight;
    private final InitiativeAccess access;
    private final PeopleNames people;
    private final ActedFor actedFor;
    private final Projects projects;
    private final TrailNames names;
    private final HoldersThen holders;
    private final TrailSentences sentences;
    private final TaskThings things;
    private final ItemTitles titles;
    private final Past past;
    private final Initiatives initiatives;

    InitiativeHistory(
            History history,
            HistorySight sight,
            InitiativeAccess access,
            PeopleNames people,
            ActedFor actedFor,
            Projects projects,
            TrailNames names,
            HoldersThen holders,
            TrailSentences sentences,
            TaskThings things,
            ItemTitles titles,
            Past past,
            Initiatives initiatives) {
        this.history = history;
        this.sight = sight;
        this.access = access;
        this.people = people;
        this.actedFor = actedFor;
        this.projects = projects;
        this.names = names;
        this.holders = holders;
        this.sentences = sentences;
        this.things = things;
        this.titles = titles;
        this.past = past;
        this.initiatives = initiatives;
    }

    @Transactional(readOnly = true)
    public PageOf<Told> page(UUID id, Filter filter, @Nullable String after, int limit) {
        Initiative initiative = access.visible(id);
        return history.page(query(initiative, filter), after, limit).with(found -> told(found, sight.on(initiative)));
    }

    /** @param seq as it stands in an address: what is no number is no entry */
    @Transactional(readOnly = true)
    public Told entry(UUID id, String seq) {
        Initiative initiative = access.visible(id);
        HistoryEntry entry = past.one(HistoryEntry::at, () -> history.entry(AuditStream.initiative(id), number(seq))
                .orElseThrow(() -> new NotFound("problem.entry-not-found")));
        return told(List.of(entry), sight.on(initiative)).get(0);
    }

    static long number(String seq) {
        try {
            return Long.parseLong(seq);
        } catch (NumberFormatException e) {
            throw new NotFound("problem.entry-not-found");
        }
    }

    /** Entries that the acting person reads with all that was entered, for whoever hands them on. */
    @Transactional(readOnly = true)
    public Predicate<HistoryEntry> whole(UUID id) {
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
        Map<UUID, HistorySight.Glance> glances = sight.on(concerned.stream()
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

    /** Removes from an entry of this initiative what the acting person may not read. */
    @Transactional(readOnly = true)
    public UnaryOperator<HistoryEntry> readable(UUID id) {
        return sight.on(access.visible(id))::cut;
    }

    /** Names of those who have entries, for a choice. */
    public Map<UUID, PeopleNames.Name> people(UUID id) {
        return people.names(
                history.actors(List.of(AuditStream.initiative(access.visible(id).id()))));
    }

    public List<String> kinds(UUID id) {
        return history.kinds(AuditStream.initiative(access.visible(id).id()));
    }

    /** Entries of any stream, for whoever may see that stream whole; steps say what they were about. */
    public List<Told> told(List<HistoryEntry> entries) {
        return told(entries, projects(entries), it -> true);
    }

    /** Whoever does not read what was entered is not told either what it was about. */
    private List<Told> told(List<HistoryEntry> found, HistorySight.Glance glance) {
        List<HistoryEntry> entries = HistorySight.cut(found, glance);
        return told(entries, projects(entries), it -> !glance.sight().submittedOnly() || hasAnswers(it));
    }

    /** The same on a page of their project. */
    List<Told> toldInProject(List<HistoryEntry> entries) {
        return told(entries, Map.of(), it -> true);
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

    /** Entries from which the project was cut name none. */
    private static @Nullable UUID project(HistoryEntry entry) {
        Object project = entry.data() == null ? null : entry.data().get("project");
        return entry.event().startsWith(TASK) && project != null ? UUID.fromString(project.toString()) : null;
    }

    private List<Told> told(List<HistoryEntry> entries, Map<UUID, String> about, Predicate<HistoryEntry> open) {
        Function<HistoryEntry, PeopleNames.@Nullable Name> actors = actedFor.in(entries);
        Map<HistoryEntry, HistoryEntry> held = holders.in(entries);
        Map<UUID, String> named =
                names.in(Stream.concat(entries.stream(), held.values().stream()).toList());
        Map<String, String> subjects = subjects(entries.stream()
                .filter(it -> it.event().startsWith(TASK) && open.test(it))
                .toList());
        return entries.stream()
                .map(it -> {
                    PeopleNames.Name who = actors.apply(it);
                    UUID project = project(it);
                    String thing = project == null ? subjects.get(task(it)) : about.get(project);
                    return new Told(
                            it,
                            sentences.of(
                                    held.getOrDefault(it, it), who == null ? null : who.displayName(), thing, named),
                            who);
                })
                .toList();
    }

    /** What steps were about beside a project, by task. */
    private Map<String, String> subjects(List<HistoryEntry> steps) {
        Set<String> ids = steps.stream().map(InitiativeHistory::task).collect(Collectors.toSet());
        Map<String, String> subjects = new HashMap<>(things.subjects(ids));
        subjects.replaceAll((task, subject) -> titles.say(subject));
        return subjects;
    }

    private static String task(HistoryEntry entry) {
        return String.valueOf(entry.data() == null ? null : entry.data().get("task"));
    }

    private static HistoryQuery query(Initiative initiative, Filter filter) {
        AuditStream stream = AuditStream.initiative(initiative.id());
        Phase phase = filter.phase();
        Instant begun = phase == null ? null : begun(initiative, phase);
        Instant since = filter.since();
        Instant from = begun == null || since != null && since.isAfter(begun) ? since : begun;
        Instant until = phase == null ? null : ended(initiative, phase);
        String event = filter.kind() == null ? null : filter.kind() + ".";
        return new HistoryQuery(stream, filter.people(), event, from, until, filter.newestFirst());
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

package org.hito.history;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.History.EntryRef;
import org.hito.audit.HistoryEntry;
import org.hito.audit.LogAuditEvents;
import org.hito.audit.PeopleNames;
import org.hito.audit.SharedAuditEvents;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Lists the recent activity in the user's own initiatives as sentences, newest first. Auditors see all initiatives. */
@Component
public class ActivityFeed {

    /**
     * Routine events that are left out, such as opening, claiming and reading. Erasures are left out because each value has
     * its own entry.
     */
    private static final Set<String> ROUTINE = Set.of(
            WorkflowAuditEvents.TASK_CREATED,
            WorkflowAuditEvents.TASK_CLAIMED,
            WorkflowAuditEvents.TASK_GIVEN_BACK,
            SharedAuditEvents.ACTION_CARRIED_OVER,
            SharedAuditEvents.ACTION_PLANNED,
            SharedAuditEvents.ACTION_REMOVED,
            SharedAuditEvents.ACTION_REPORTED,
            SharedAuditEvents.NETWORK_CARRIED_OVER,
            LogAuditEvents.READ,
            LogAuditEvents.EXPORTED,
            LogAuditEvents.VERIFIED,
            LogAuditEvents.VALUE_ERASED,
            LogAuditEvents.ACCESS_REFUSED);

    /**
     * @param initiative only this one, or null
     * @param person only this person's actions, or null
     * @param to last day
     */
    public record Filter(
            @Nullable UUID initiative, @Nullable UUID person, LocalDate from, LocalDate to) {}

    /** @param initiative its id */
    public record Activity(UUID initiative, String name, DescribedEntry told) {}

    /**
     * The SQL condition for entries {@code e} of initiatives on whose team {@code :person} is, or of all. For a user on no
     * team, no entry is read.
     */
    private static final String SEEN = """
            (:all OR EXISTS (SELECT 1 FROM hito_past.team_today t WHERE t.person = :person))
            AND starts_with(e.stream, 'initiative:') AND (:all OR (SELECT true FROM hito_past.team_today t WHERE t.person = :person
              AND t.initiative = CASE WHEN starts_with(e.stream, 'initiative:') THEN substr(e.stream, 12)::uuid END LIMIT 1))
            """;

    private static final String MINE =
            " AND EXISTS (SELECT 1 FROM hito_past.team_today m WHERE m.initiative = i.id AND m.person = :person)";

    private final JdbcClient jdbc;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final HistoryRedactor redactor;
    private final Initiatives initiatives;
    private final InitiativeChoices choices;
    private final People people;
    private final PeopleNames names;
    private final CommunityCalendar calendar;

    ActivityFeed(
            JdbcClient jdbc,
            History history,
            InitiativeHistory initiativeHistory,
            HistoryRedactor redactor,
            Initiatives initiatives,
            InitiativeChoices choices,
            People people,
            PeopleNames names,
            CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.redactor = redactor;
        this.initiatives = initiatives;
        this.choices = choices;
        this.people = people;
        this.names = names;
        this.calendar = calendar;
    }

    /** Returns the initiatives to offer in the filter. */
    public InitiativeChoice initiatives(@Nullable UUID chosen, @Nullable String called) {
        return choices.seen(people.current().has(Role.AUDITOR) ? "" : MINE, chosen, called);
    }

    /**
     * Returns everyone who ever acted in these initiatives. If there are too many initiatives to list, returns the user's
     * teammates.
     */
    public Map<UUID, PeopleNames.Name> people(InitiativeChoice among) {
        if (!among.many()) {
            return names.names(history.actors(among.options().stream()
                    .map(it -> AuditStream.initiative(it.id()))
                    .toList()));
        }
        PersonView reader = people.current();
        return names.names(reader.has(Role.AUDITOR) ? history.actors() : colleagues(reader.id()));
    }

    private Set<UUID> colleagues(UUID person) {
        return jdbc.sql("""
                        SELECT DISTINCT other.person FROM hito_past.team_today mine
                        JOIN hito_past.team_today other ON other.initiative = mine.initiative WHERE mine.person = ?
                        """).param(person).query(UUID.class).set();
    }

    @Transactional(readOnly = true)
    public PageOf<Activity> page(Filter filter, @Nullable String after) {
        return places(filter, after).with(this::done);
    }

    private List<Activity> done(List<EntryRef> places) {
        Map<EntryRef, HistoryEntry> entries = history.at(places);
        Set<UUID> ids = places.stream().map(it -> initiative(it.stream())).collect(Collectors.toSet());
        Map<UUID, HistoryRedactor.Visibility> glances = people.current().has(Role.AUDITOR) ? Map.of() : glances(ids);
        List<HistoryEntry> seen = new ArrayList<>();
        for (EntryRef entryRef : places) {
            HistoryEntry entry = Objects.requireNonNull(entries.get(entryRef));
            HistoryRedactor.Visibility visibility = glances.get(initiative(entryRef.stream()));
            seen.add(withoutHashes(visibility == null ? entry : visibility.cut(entry)));
        }
        Map<UUID, String> called = initiatives.names(ids);
        return initiativeHistory.describe(seen).stream()
                .map(it -> {
                    UUID initiative = initiative(it.entry().stream());
                    return new Activity(initiative, Objects.requireNonNull(called.get(initiative)), it);
                })
                .toList();
    }

    private Map<UUID, HistoryRedactor.Visibility> glances(Set<UUID> ids) {
        List<Initiative> all = initiatives.all(ids);
        Map<UUID, HistoryRedactor.Visibility> glances = redactor.on(all);
        if (!glances.keySet().containsAll(ids)) {
            throw new NotFound("problem.initiative-not-found");
        }
        return glances;
    }

    private static UUID initiative(String stream) {
        return UUID.fromString(stream.substring(stream.indexOf(':') + 1));
    }

    private record Found(String stream, long seq, Instant at) {}

    private static final RowMapper<Found> FOUND = (row, n) ->
            new Found(row.getString(1), row.getLong(2), row.getTimestamp(3).toInstant());

    private static final String IN_TIME = " AND e.at >= :from AND e.at < :until AND e.event <> ALL (:without)";

    /** The parameters of {@link #SEEN} and {@link #IN_TIME}, and the page size. */
    private Map<String, Object> inTime(LocalDate from, LocalDate to) {
        PersonView reader = people.current();
        return Map.of(
                "all",
                reader.has(Role.AUDITOR),
                "person",
                reader.id(),
                "from",
                Timestamp.from(calendar.startOf(from)),
                "until",
                Timestamp.from(calendar.startOf(to.plusDays(1))),
                "without",
                ROUTINE.toArray(String[]::new),
                "limit",
                PageLimit.DEFAULT + 1);
    }

    private static PageOf<EntryRef> page(List<Found> rows) {
        return PageOf.cut(rows, PageLimit.DEFAULT, it -> Cursor.of(it.at(), it.stream(), it.seq()))
                .map(it -> new EntryRef(it.stream(), it.seq()));
    }

    private PageOf<EntryRef> places(Filter filter, @Nullable String after) {
        Cursor cursor = Cursor.parse(after, 3);
        var sql = jdbc.sql("SELECT e.stream, e.seq, e.at FROM audit_entry e WHERE " + SEEN
                        + IN_TIME
                        + (filter.initiative() == null ? "" : " AND e.stream = :asked")
                        + (filter.person() == null ? "" : " AND e.actor = :actor")
                        + (cursor == null
                                ? ""
                                : " AND e.at <= :at AND (e.at < :at OR e.stream > :stream OR e.stream = :stream AND e.seq < :seq)")
                        + " ORDER BY e.at DESC, e.stream, e.seq DESC LIMIT :limit")
                .params(inTime(filter.from(), filter.to()));
        sql = filter.initiative() == null
                ? sql
                : sql.param("asked", AuditStream.initiative(filter.initiative()).name());
        sql = filter.person() == null ? sql : sql.param("actor", filter.person());
        sql = cursor == null
                ? sql
                : sql.param("at", Timestamp.from(cursor.instant(0)))
                        .param("stream", cursor.part(1))
                        .param("seq", cursor.number(2));
        return page(sql.query(FOUND).list());
    }

    /** Removes the hashes, which only auditors need. */
    private static HistoryEntry withoutHashes(HistoryEntry entry) {
        if (entry.data() == null || Collections.disjoint(entry.data().keySet(), AuditSentences.FINGERPRINTS)) {
            return entry;
        }
        Map<String, @Nullable Object> data = new HashMap<>(entry.data());
        data.keySet().removeAll(AuditSentences.FINGERPRINTS);
        return new HistoryEntry(
                entry.stream(),
                entry.seq(),
                entry.at(),
                entry.actorKind(),
                entry.actor(),
                entry.event(),
                entry.reference(),
                entry.evidence(),
                data,
                entry.hash());
    }
}

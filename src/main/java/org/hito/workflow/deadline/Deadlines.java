package org.hito.workflow.deadline;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Reads the due dates of all {@link DeadlineSource sources} for the current user, in one statement. */
@Component
public class Deadlines {

    /** How many days before its day a reminder appears in the task list. */
    public static final int DAYS_AHEAD = 30;

    private static final Rows<Deadline> ROW = Rows.of(Deadline.class);

    private static final String ACTIVE =
            "FROM (%s) d LEFT JOIN initiative_view i ON i.id = d.initiative WHERE (i.status IN ('ON_HOLD', 'CLOSED')) IS NOT TRUE AND %s";

    private static final String OF_SOURCE = """
            (SELECT '%s' AS kind, d.id, d.day, d.title COLLATE "default" AS title, d.path, d.initiative, i.name AS initiative_name,
               (%s) IS TRUE AS mine, %s AS overdue
             %s ORDER BY d.day, d.id LIMIT :most)
            """;

    private static final String COUNT = "SELECT count(*) FROM (SELECT 1 FROM (%s) other %s LIMIT %d) pending";

    private static final String EARLIEST = "SELECT * FROM (%s) found ORDER BY day, id LIMIT :most";

    private static final String IN_SPANS =
            "SELECT found.* FROM unnest(:firsts::date[], :lasts::date[]) AS span (first, last) CROSS JOIN LATERAL (%s) found"
                    .formatted(EARLIEST);

    /**
     * LIMIT ALL makes PostgreSQL sort the rows before it checks their permissions and runs the subqueries of their
     * titles and paths. Both then stop when the span is full.
     */
    private static final String OF_SPAN =
            "SELECT * FROM (%s) d WHERE day BETWEEN span.first AND span.last ORDER BY day, id LIMIT ALL";

    private static final String UNTIL = "SELECT * FROM (%s) d WHERE day <= :until";

    /**
     * Null components do not restrict the list.
     *
     * @param withWaiting whether it includes the reminders that still {@linkplain DeadlineSource#waits wait}
     */
    public record Filter(
            @Nullable String kind,
            @Nullable UUID initiative,
            @Nullable LocalDate until,
            boolean withWaiting) {}

    private final List<DeadlineSource> sources;
    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final Team team;
    private final People people;

    Deadlines(
            List<DeadlineSource> sources,
            JdbcClient jdbc,
            InitiativeAccess access,
            CommunityCalendar calendar,
            Team team,
            People people) {
        this.sources = sources;
        this.jdbc = jdbc;
        this.access = access;
        this.calendar = calendar;
        this.team = team;
        this.people = people;
    }

    /** The deadline kinds that can be a user's pending work. */
    public List<String> pendingKinds() {
        return owned().map(DeadlineSource::kind).sorted().toList();
    }

    /** The current user's pending work, the earliest first. */
    public List<Deadline> pending(Filter filter, @Nullable String after, int limit) {
        List<DeadlineSource> chosen = ownedByUser()
                .filter(it -> filter.kind() == null || it.kind().equals(filter.kind()))
                .toList();
        if (chosen.isEmpty()) {
            return List.of();
        }
        Cursor cursor = Cursor.parse(after, 2);
        String conditions = (filter.initiative() == null ? "" : " AND d.initiative = :initiative")
                + (filter.until() == null ? "" : " AND d.day <= :until")
                + (cursor == null ? "" : " AND (d.day, d.id) > (:afterDay, :afterId)");
        String near = filter.withWaiting() ? "" : " AND d.day <= :today + " + DAYS_AHEAD;
        String sql = union(
                EARLIEST,
                chosen,
                it -> select(it, it.rows(), "true", isPending(it) + conditions + (it.waits() ? near : "")));
        return bind(withCachedPlan(sql.replace(":most", String.valueOf(limit))), chosen)
                .param("initiative", filter.initiative())
                .param("until", filter.until())
                .param("afterDay", cursor == null ? null : cursor.day(0))
                .param("afterId", cursor == null ? null : cursor.id(1))
                .query(ROW)
                .list();
    }

    /** Counts the rows of another query and the current user's work that is due by a day in one statement, up to a cap. */
    public int countPendingWith(String other, UnaryOperator<StatementSpec> parameters, LocalDate until, int cap) {
        List<DeadlineSource> chosen = ownedByUser().toList();
        String rows = chosen.stream()
                .map(it -> " UNION ALL SELECT 1 "
                        + ACTIVE.formatted(it.rows(), isPending(it) + " AND d.day <= (SELECT :until)"))
                .collect(Collectors.joining());
        return parameters
                .apply(bind(COUNT.formatted(other, withCachedPlan(rows), cap), chosen))
                .param("until", until)
                .query(Integer.class)
                .single();
    }

    private Stream<DeadlineSource> ownedByUser() {
        boolean inNoTeam = team.membershipsIfFew(people.current().id())
                .filter(List::isEmpty)
                .isPresent();
        return inNoTeam ? owned().filter(DeadlineSource::ownedOutsideTeams) : owned();
    }

    /**
     * Planning these statements takes several times as long as running them, and PostgreSQL caches a plan only if the values of the parameters
     * would not improve it. So subqueries hide the values, unless the user is in so many teams that the plan matters more.
     */
    private String withCachedPlan(String sql) {
        if (team.membershipsIfFew(people.current().id()).isEmpty()) {
            return sql;
        }
        return sql.replace(":person", "(SELECT :person)")
                .replace(":today", "(SELECT :today)")
                .replace(":manyTeams", "false")
                .replace(":teams", "CAST((SELECT :teams) AS uuid[])");
    }

    private static String isPending(DeadlineSource source) {
        return "(" + source.owners() + ")" + (source.expires() ? " AND d.day >= :today" : "");
    }

    /** The first {@code limit} readable deadlines of each span of days. Both ends of a span are included. */
    public List<Deadline> within(List<LocalDate> firsts, List<LocalDate> lasts, int limit) {
        return readable(statement(IN_SPANS, sources, it -> selectReadable(it, OF_SPAN), limit)
                .param("firsts", firsts.stream().map(LocalDate::toString).toArray(String[]::new))
                .param("lasts", lasts.stream().map(LocalDate::toString).toArray(String[]::new)));
    }

    /** The oldest readable deadlines that were missed on or before a past day. */
    public List<Deadline> overdue(LocalDate until, int limit) {
        List<DeadlineSource> chosen =
                sources.stream().filter(it -> !it.expires()).toList();
        return readable(statement(EARLIEST, chosen, it -> selectReadable(it, UNTIL), limit)
                .param("until", until));
    }

    /**
     * The missed deadlines of one kind in all active initiatives, regardless of the current user, for reminders.
     *
     * @param id of one record, or null for all
     */
    public List<Deadline> missed(String kind, @Nullable UUID id) {
        DeadlineSource source = sources.stream()
                .filter(it -> it.kind().equals(kind))
                .findFirst()
                .orElseThrow();
        String sql = select(source, source.rows(), "false", "d.day < :today" + (id == null ? "" : " AND d.id = :id"));
        return source.bind(jdbc.sql(sql.replace(":most", "ALL")))
                .param("today", calendar.today())
                .param("id", id)
                .param("person", new UUID(0, 0))
                .param("teams", new UUID[0])
                .param("manyTeams", false)
                .query(ROW)
                .list();
    }

    private Stream<DeadlineSource> owned() {
        return sources.stream().filter(it -> !it.owners().equals(DeadlineSource.NOBODY));
    }

    private static String selectReadable(DeadlineSource source, String days) {
        return select(source, days.formatted(source.rows()), source.owners(), "(" + source.readers() + ")");
    }

    private static String select(DeadlineSource source, String rows, String mine, String where) {
        return OF_SOURCE.formatted(
                source.kind(), mine, source.expires() ? "false" : "d.day < :today", ACTIVE.formatted(rows, where));
    }

    private StatementSpec statement(
            String outer, List<DeadlineSource> chosen, Function<DeadlineSource, String> select, int limit) {
        return bind(union(outer, chosen, select), chosen).param("most", limit);
    }

    private static String union(String outer, List<DeadlineSource> chosen, Function<DeadlineSource, String> select) {
        return outer.formatted(chosen.stream().map(select).collect(Collectors.joining(" UNION ALL ")));
    }

    private StatementSpec bind(String sql, List<DeadlineSource> chosen) {
        StatementSpec statement = jdbc.sql(sql);
        for (DeadlineSource source : chosen) {
            statement = source.bind(statement);
        }
        return access.bind(statement).param("today", calendar.today());
    }

    /** Every source requires a team, a working group, a seat or the auditor's role. */
    private boolean readsNone() {
        PersonView person = people.current();
        return !person.has(Role.AUDITOR)
                && access.bodiesOf(person.id()).isEmpty()
                && ownedByUser().findAny().isEmpty();
    }

    private List<Deadline> readable(StatementSpec statement) {
        if (readsNone()) {
            return List.of();
        }
        Map<String, List<Deadline>> byKind =
                statement.query(ROW).list().stream().collect(Collectors.groupingBy(Deadline::kind));
        return sources.stream()
                .flatMap(it -> it.readable(byKind.getOrDefault(it.kind(), List.of())).stream())
                .toList();
    }
}

package org.hito.initiative.list;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.initiative.Team;
import org.hito.platform.RequestCache;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Lists the initiatives that the current user may see, sorted by name, with filters and keyset paging. It runs one query for
 * the rows and one for people's names.
 */
@Component
public class InitiativeList {

    private static final String ORDER = " ORDER BY lower(i.name), i.id";

    /** Milestones are joined only to the rows of the page, after these are selected. */
    private static final String ROWS = """
            SELECT i.id, i.reference, i.name, lower(i.name) AS sort_name, i.status, i.phase, i.director, i.stand_in, i.stand_in_until, i.demo, i.exclusion, i.registered_at,
              i.held_until, i.whole, m.statuses, m.rounds, m.planned, m.first, m.decided, m.brought_in, m.undocumented
            FROM (SELECT i.*, seen.whole FROM initiative i
              CROSS JOIN LATERAL (SELECT coalesce(%1$s, false) AS whole) seen
                  WHERE (%1$s OR :names) %2$s
            """ + ORDER + """
             LIMIT :rows) i
            CROSS JOIN LATERAL (SELECT array_agg(status ORDER BY position) AS statuses, array_agg(round ORDER BY position) AS rounds,
              array_agg(planned ORDER BY position) AS planned, array_agg(decided ORDER BY position) AS decided,
              array_agg(brought_in ORDER BY position) AS brought_in, array_agg(undocumented IS TRUE ORDER BY position) AS undocumented,
              array_agg(coalesce((SELECT c.day_before FROM initiative_plan_change c
                WHERE c.initiative = initiative_milestone.initiative AND c.phase = initiative_milestone.phase ORDER BY c.id LIMIT 1), planned)
                ORDER BY position) AS first
              FROM initiative_milestone WHERE initiative = i.id) m
            """ + ORDER;

    private static final String MINE =
            " AND EXISTS (SELECT 1 FROM hito_past.team_today t WHERE t.initiative = i.id AND t.person = :person)";

    private static final String LATE = """
             AND seen.whole AND i.status NOT IN ('CLOSED', 'ON_HOLD') AND EXISTS (SELECT 1 FROM initiative_milestone c WHERE c.initiative = i.id
              AND c.phase = i.phase AND c.planned < :today AND c.status NOT IN ('APPROVED', 'APPROVED_WITH_CONDITIONS'))
            """;

    /** Which initiatives a list has, by their {@link Exclusion}. */
    public enum Selection {
        LISTED(" AND i.exclusion IS DISTINCT FROM 'ANNULLED'"),
        REPORTED(" AND i.exclusion IS NULL"),
        ANNULLED(" AND i.exclusion = 'ANNULLED'");

        private final String condition;

        Selection(String condition) {
            this.condition = condition;
        }
    }

    /**
     * The list's criteria. Null and false do not restrict.
     *
     * @param text search terms for the name, reference, activity or territory, ignoring accents and case
     * @param mine only initiatives in whose team the current user is
     */
    public record Filter(
            @Nullable InitiativeStatus status,
            @Nullable Phase phase,
            @Nullable String text,
            boolean late,
            boolean mine,
            Selection selection) {

        public static final Filter ALL = new Filter(null, null, null, false, false);

        public Filter {
            text = text == null || text.isBlank() ? null : text.strip();
        }

        public Filter(
                @Nullable InitiativeStatus status,
                @Nullable Phase phase,
                @Nullable String text,
                boolean late,
                boolean mine) {
            this(status, phase, text, late, mine, Selection.LISTED);
        }

        /** The same filter without trials. */
        public Filter forReport() {
            return new Filter(status, phase, text, late, mine, Selection.REPORTED);
        }

        /** If {@code annulled} is true, the same filter for annulled initiatives only. */
        public Filter onlyAnnulled(boolean annulled) {
            return annulled ? new Filter(status, phase, text, late, mine, Selection.ANNULLED) : this;
        }
    }

    /**
     * The display names of an initiative's directors.
     *
     * @param standIn the acting director until that day, or null
     */
    public record DirectorNames(
            String director,
            @Nullable String standIn,
            @Nullable LocalDate until) {}

    /**
     * An initiative in a list.
     *
     * @param whole false if the reader may see only its name; the other values must then not be shown
     * @param firstPlanned the originally planned dates of the milestones, in order
     */
    public record Row(
            UUID id,
            String reference,
            String name,
            InitiativeStatus status,
            @Nullable Phase phase,
            UUID director,
            @Nullable DirectorNames leader,
            boolean demo,
            @Nullable Exclusion exclusion,
            Instant registeredAt,
            @Nullable LocalDate heldUntil,
            boolean whole,
            boolean late,
            List<Milestone> milestones,
            List<LocalDate> firstPlanned) {}

    private final JdbcClient jdbc;
    private final People people;
    private final InitiativeAccess access;
    private final Team team;
    private final DateFormatter dateFormatter;

    InitiativeList(JdbcClient jdbc, People people, InitiativeAccess access, Team team, DateFormatter dateFormatter) {
        this.jdbc = jdbc;
        this.people = people;
        this.access = access;
        this.team = team;
        this.dateFormatter = dateFormatter;
    }

    public PageOf<Row> page(Filter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        LocalDate today = dateFormatter.today();
        var query = query(filter.selection(), where(filter, cursor), limit + 1);
        query = filter.status() == null
                ? query
                : query.param("status", filter.status().name());
        query = filter.phase() == null
                ? query
                : query.param("phase", filter.phase().name());
        query = filter.late() ? query.param("today", today) : query;
        query = filter.text() == null ? query : query.param("words", SearchPatterns.all(filter.text()));
        if (cursor != null) {
            query = query.param("name", cursor.part(0)).param("id", cursor.id(1));
        }
        List<InitiativeListRow> found =
                query.query((row, n) -> InitiativeListRow.of(row, today)).list();
        PageOf<InitiativeListRow> page =
                PageOf.cut(found, limit, it -> Cursor.of(it.sortName(), it.row().id()));
        Map<UUID, PersonView> directors = directors(page.items());
        return page.map(it -> it.withDirectors(directors));
    }

    /** The ids of the first visible initiatives, by name, that match this search term. */
    public List<UUID> search(String word, int limit) {
        return access.bind(jdbc.sql("SELECT i.id FROM initiative i WHERE " + InitiativeAccess.SEEN
                        + " AND i.search_text LIKE ALL (:words)" + ORDER + " LIMIT :rows"))
                .param("words", SearchPatterns.all(word))
                .param("rows", limit)
                .query(UUID.class)
                .list();
    }

    private Map<UUID, PersonView> directors(List<InitiativeListRow> rows) {
        return people.all(rows.stream().flatMap(InitiativeListRow::directors).toList());
    }

    private StatementSpec query(Selection selection, String where, int rows) {
        return access.bind(jdbc.sql(ROWS.formatted(InitiativeAccess.READABLE, selection.condition + where)))
                .param("names", people.current().has(Role.ADMINISTRATOR))
                .param("rows", rows);
    }

    private List<Row> rows(String where, UnaryOperator<StatementSpec> bind, int most) {
        LocalDate today = dateFormatter.today();
        List<InitiativeListRow> found = bind.apply(query(Selection.LISTED, where, most))
                .query((row, n) -> InitiativeListRow.of(row, today))
                .list();
        Map<UUID, PersonView> directors = directors(found);
        return found.stream().map(it -> it.withDirectors(directors)).toList();
    }

    /** The initiatives of the current user's teams: late ones first, the longest overdue on top, then the others by name. */
    public List<Row> mineOverdueFirst(int rows) {
        if (team.rolesOf(people.current().id()).isEmpty()) {
            return List.of();
        }
        List<UUID> late = jdbc.sql("""
                        SELECT i.id FROM initiative_milestone c JOIN initiative i ON i.id = c.initiative AND i.phase = c.phase
                        WHERE c.planned < :today AND c.status NOT IN ('APPROVED', 'APPROVED_WITH_CONDITIONS')
                          AND i.status NOT IN ('CLOSED', 'ON_HOLD')
                          AND EXISTS (SELECT 1 FROM hito_past.team_today t WHERE t.initiative = i.id AND t.person = :person)
                        ORDER BY c.planned, c.initiative LIMIT :rows
                        """)
                .param("today", dateFormatter.today())
                .param("person", people.current().id())
                .param("rows", rows)
                .query(UUID.class)
                .list();
        List<Row> found = new ArrayList<>();
        if (!late.isEmpty()) {
            found.addAll(
                    rows(" AND i.id = ANY (:late)", query -> query.param("late", late.toArray(UUID[]::new)), rows));
            found.sort(Comparator.comparing(it -> late.indexOf(it.id())));
        }
        if (found.size() < rows) {
            found.addAll(preferringOpen(
                    MINE + " AND i.id <> ALL (:late)",
                    query -> query.param("late", late.toArray(UUID[]::new)),
                    rows - found.size()));
        }
        return found;
    }

    /** The first initiatives, by name, of which the current user sees more than the name. Closed ones displace no other. */
    public List<Row> first(int rows) {
        return preferringOpen(" AND seen.whole AND " + InitiativeAccess.SEES_ANY, query -> query, rows);
    }

    /** The first rows by name. If the limit is reached, closed initiatives get only the places that open ones leave. */
    private List<Row> preferringOpen(String where, UnaryOperator<StatementSpec> bind, int most) {
        List<Row> found = rows(where, bind, most);
        List<Row> closed = found.stream().filter(it -> !it.status().open()).toList();
        if (found.size() < most || closed.isEmpty()) {
            return found;
        }
        return Stream.concat(rows(where + " AND i.status <> 'CLOSED'", bind, most).stream(), closed.stream())
                .limit(most)
                .toList();
    }

    public List<Row> withIds(Collection<UUID> ids) {
        return rows(" AND i.id = ANY (:ids)", query -> query.param("ids", ids.toArray(UUID[]::new)), ids.size());
    }

    /** The ids of all initiatives of which the current user sees more than the name. */
    public List<UUID> visible() {
        return RequestCache.read(
                new VisibleTo(people.current().id()),
                () -> access.bind(jdbc.sql(InitiativeAccess.ALL_SEEN))
                        .query(UUID.class)
                        .list());
    }

    /** Like {@link #visible}, without trials. */
    public List<UUID> reported() {
        return access.bind(jdbc.sql(InitiativeAccess.ALL_SEEN + Selection.REPORTED.condition))
                .query(UUID.class)
                .list();
    }

    /** For a filter: the names of the first hundred initiatives that the current user may read, and of these. */
    public Map<UUID, String> names(Collection<UUID> also) {
        Map<UUID, String> names = new LinkedHashMap<>();
        access.bind(jdbc.sql("""
                (SELECT i.id, i.name FROM initiative i WHERE %1$s ORDER BY i.name LIMIT 100)
                UNION SELECT i.id, i.name FROM initiative i WHERE i.id = ANY (:also) AND %1$s ORDER BY name
                """.formatted(InitiativeAccess.SEEN)))
                .param("also", also.toArray(UUID[]::new))
                .query(row -> {
                    names.put(row.getObject(1, UUID.class), row.getString(2));
                });
        return names;
    }

    /** Whether the current user is an administrator who may read no initiative. */
    public boolean showsOnlyNames() {
        return people.current().has(Role.ADMINISTRATOR) && visible().isEmpty();
    }

    private record VisibleTo(UUID person) {}

    private static String where(Filter filter, @Nullable Cursor cursor) {
        boolean more = filter.status() != null || filter.phase() != null;
        return (more ? " AND seen.whole" : "")
                + (filter.status() == null ? "" : " AND i.status = :status")
                + (filter.phase() == null ? "" : " AND i.phase = :phase")
                + (filter.text() == null ? "" : " AND i.search_text LIKE ALL (:words)")
                + (filter.late() ? LATE : "")
                + (filter.mine() ? MINE : "")
                + (cursor == null ? "" : " AND (lower(i.name), i.id) > (:name, :id)");
    }
}

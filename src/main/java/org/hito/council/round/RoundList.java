package org.hito.council.round;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.ItemSearchPrefilter;
import org.hito.council.item.ItemSearchPrefilter.Candidates;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.initiative.Phase;
import org.hito.initiative.Team;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists and loads voting rounds. Lists contain only the rounds that the current user may see, newest first, with keyset
 * paging.
 */
@Component
public class RoundList {

    private static final String SEEN = " FROM council_round r JOIN council_item i ON i.id = r.item WHERE "
            + ItemVisibilitySql.visibleCondition("r.id", "");

    private static final String VISIBLE = "SELECT r.id" + SEEN;

    /** The array makes PostgreSQL look up the rounds of the initiative's matters, instead of reading all rounds. */
    private static final String OF_INITIATIVE =
            " AND i.initiative = :initiative AND r.item = ANY (ARRAY(SELECT id FROM council_item WHERE initiative = :initiative))";

    /** The search condition, evaluated round by round. */
    private static final String FOUND = """
            (SELECT %s AND concat_ws(' ', i.search_title, (SELECT its.search_text FROM initiative_view its WHERE its.id = i.initiative)) LIKE ALL (:words)
                AND NOT EXISTS (SELECT 1 FROM council_round l WHERE l.item = r.item AND l.number > r.number) AND %s
              FROM council_item i WHERE i.id = r.item)
            """;

    private final JdbcClient jdbc;
    private final RoundTable rounds;
    private final ItemVisibilitySql visibility;
    private final ItemSearchPrefilter itemSearchPrefilter;

    RoundList(
            JdbcClient jdbc, RoundTable rounds, ItemVisibilitySql visibility, ItemSearchPrefilter itemSearchPrefilter) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.visibility = visibility;
        this.itemSearchPrefilter = itemSearchPrefilter;
    }

    /** A null component does not filter. */
    public record Filter(
            @Nullable UUID initiative,
            @Nullable UUID body,
            @Nullable RoundStatus status) {}

    public PageOf<Round> page(Filter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        var query = visibility
                .bind(jdbc.sql(VISIBLE
                        + (filter.initiative() == null ? "" : OF_INITIATIVE)
                        + (filter.body() == null ? "" : " AND i.body = :body")
                        + (filter.status() == null ? "" : " AND r.status = :status")
                        + (cursor == null ? "" : " AND (r.opened_at, r.id) < (:openedAt, :id)")
                        + " ORDER BY r.opened_at DESC, r.id DESC LIMIT :rows"))
                .param("rows", limit + 1);
        query = filter.initiative() == null ? query : query.param("initiative", filter.initiative());
        query = filter.body() == null ? query : query.param("body", filter.body());
        query = filter.status() == null
                ? query
                : query.param("status", filter.status().name());
        if (cursor != null) {
            query = query.param("openedAt", Timestamp.from(cursor.instant(0))).param("id", cursor.id(1));
        }
        List<UUID> ids = query.query(UUID.class).list();
        return PageOf.cut(rounds.all(ids), limit, round -> Cursor.of(round.openedAt(), round.id()));
    }

    /** An open round without its roll. */
    public record Open(
            UUID id, UUID item, UUID initiative, @Nullable Phase phase, Instant deadline) {}

    /** The open votes on their milestones, whether or not the user sees them. */
    public List<Open> openOnMilestones(Collection<UUID> initiatives) {
        return jdbc.sql("""
                SELECT r.id, r.item, i.initiative, i.phase, r.deadline FROM council_round r JOIN council_item i ON i.id = r.item
                WHERE r.status = 'OPEN' AND i.type = 'MILESTONE' AND i.initiative = ANY (?)
                """)
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(Open.class))
                .list();
    }

    /** Returns the open rounds of these initiatives. */
    public List<Open> openIn(Collection<UUID> initiatives) {
        return visibility
                .bind(jdbc.sql("SELECT r.id, r.item, i.initiative, i.phase, r.deadline" + SEEN
                        + " AND r.status = 'OPEN' AND i.initiative = ANY (:initiatives)"))
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(Rows.of(Open.class))
                .list();
    }

    /** Returns the ids of the initiatives' rounds whose ballots await a decision, whoever may see them. */
    public Set<String> undecidedIn(Collection<UUID> initiatives) {
        return jdbc.sql(
                        "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative = ANY (?) AND "
                                + RoundSecrecy.UNDECIDED)
                .param(initiatives.toArray(UUID[]::new))
                .query(String.class)
                .set();
    }

    /** Those of the initiatives in which the current user sees at least one round. */
    public Set<UUID> initiativesWithVisibleRounds(Collection<UUID> initiatives) {
        return visibility
                .bind(jdbc.sql("SELECT DISTINCT i.initiative" + SEEN + " AND i.initiative = ANY (:initiatives)"))
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(UUID.class)
                .set();
    }

    /** Those of the matters that the current user sees. */
    public Set<UUID> visibleAmong(Collection<UUID> items) {
        return visibility
                .bind(jdbc.sql("SELECT i.id" + SEEN + " AND i.id = ANY (:items)"))
                .param("items", items.toArray(UUID[]::new))
                .query(UUID.class)
                .set();
    }

    /** The rounds on these matters that the current user may open, newest first. */
    public List<Round> visibleOn(Collection<UUID> items) {
        return items.isEmpty()
                ? List.of()
                : rounds.all(visibility
                        .bind(jdbc.sql(VISIBLE + " AND i.id = ANY (:items)"))
                        .param("items", items.toArray(UUID[]::new))
                        .query(UUID.class)
                        .list());
    }

    /** Returns the latest rounds closed since this time, in the initiatives on whose teams the current user is. */
    public List<Round> decidedInMine(Instant since, int limit) {
        return rounds.all(visibility
                .bind(jdbc.sql(VISIBLE
                        + " AND r.status = 'CLOSED' AND r.closed_at > :since AND EXISTS (SELECT 1 FROM " + Team.TODAY
                        + " m WHERE m.initiative = i.initiative AND m.person = :person)"
                        + " ORDER BY r.closed_at DESC, r.id DESC LIMIT :limit"))
                .param("since", Timestamp.from(since))
                .param("limit", limit)
                .query(UUID.class)
                .list());
    }

    /** Returns the open rounds on whose roll the person is. Those that lack their vote come first, then by deadline. */
    public List<Round> openTo(UUID person, int limit) {
        return rounds.all(jdbc.sql("""
                        SELECT round FROM council_vote_asked WHERE person = :person
                        ORDER BY missing DESC, deadline, round LIMIT :limit
                        """)
                .param("person", person)
                .param("limit", limit)
                .query(UUID.class)
                .list());
    }

    /**
     * Searches matters, decided or not, by title or initiative, and returns the newest round of each. If many match, rounds
     * are scanned from the newest until enough are found.
     */
    public List<Round> find(String text, int limit) {
        Candidates items = itemSearchPrefilter.byTitle(text);
        if (items.few().filter(List::isEmpty).isPresent()) {
            return List.of();
        }
        List<UUID> found = visibility
                .bind(items.bind(jdbc.sql("SELECT r.id FROM council_round r WHERE " + ItemVisibilitySql.ANY
                        + " AND "
                        + items.among() + " AND "
                        + FOUND.formatted(items.mayFit(), ItemVisibilitySql.visibleCondition("r.id", ""))
                        + " ORDER BY r.opened_at DESC, r.id DESC LIMIT :limit")))
                .param("words", SearchPatterns.all(text))
                .param("limit", limit)
                .query(UUID.class)
                .list();
        return rounds.all(found);
    }

    /** Returns the round; the caller checks access. */
    public Round get(UUID id) {
        return rounds.find(id).orElseThrow(() -> new NotFound("problem.round-not-found"));
    }

    /** Returns the matter; the caller checks access. */
    public Item item(UUID id) {
        return rounds.item(id).orElseThrow(() -> new NotFound("problem.item-not-found"));
    }

    /** Returns the latest round of a matter; the caller checks access. */
    public Optional<Round> last(UUID item) {
        return rounds.last(item);
    }

    /** Returns all rounds of a matter, oldest first; the caller checks access. */
    public List<Round> ofItem(UUID item) {
        return rounds.of(item);
    }

    /** Returns these rounds, newest first; the caller checks access to their session. */
    public List<Round> all(List<UUID> ids) {
        return rounds.all(ids);
    }

    /** Returns the body's decisions in which a member objected to a recorded vote, newest first; the caller checks access. */
    public List<Round> withObjections(UUID body) {
        return rounds.all(jdbc.sql("""
                        SELECT DISTINCT r.id FROM council_objection o JOIN council_round r ON r.id = o.round
                        JOIN council_item i ON i.id = r.item WHERE i.body = ? AND r.status = 'CLOSED'
                        """).param(body).query(UUID.class).list());
    }

    /** Returns all rounds on this round's matter, other submissions included, newest first; the caller checks access. */
    public List<Round> of(Round round) {
        return rounds.onSubjectOf(round.item());
    }

    /** Whether the council has decided the matter. It has not if the matter was recalled. The caller checks access. */
    public boolean isDecided(UUID item) {
        return last(item).filter(it -> it.end().outcome() != null).isPresent();
    }
}

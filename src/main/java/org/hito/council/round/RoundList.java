package org.hito.council.round;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.ItemsByWords;
import org.hito.council.item.ItemsByWords.Candidates;
import org.hito.council.item.ReaderScope;
import org.hito.initiative.Phase;
import org.hito.initiative.Team;
import org.hito.platform.Cursor;
import org.hito.platform.NotFound;
import org.hito.platform.PageOf;
import org.hito.platform.Rows;
import org.hito.platform.SearchWords;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Rounds that the acting person sees, newest first, by key. */
@Component
public class RoundList {

    private static final String SEEN =
            " FROM council_round r JOIN council_item i ON i.id = r.item WHERE " + ReaderScope.over("r.id", "");

    private static final String VISIBLE = "SELECT r.id" + SEEN;

    /** Asked of one round after the other. */
    private static final String FOUND =
            """
            (SELECT %s AND concat_ws(' ', i.search_title, (SELECT its.search_text FROM initiative_view its WHERE its.id = i.initiative)) LIKE ALL (:words)
                AND NOT EXISTS (SELECT 1 FROM council_round l WHERE l.item = r.item AND l.number > r.number) AND %s
              FROM council_item i WHERE i.id = r.item)
            """;

    private final JdbcClient jdbc;
    private final RoundTable rounds;
    private final ReaderScope scope;
    private final ItemsByWords byWords;

    RoundList(JdbcClient jdbc, RoundTable rounds, ReaderScope scope, ItemsByWords byWords) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.scope = scope;
        this.byWords = byWords;
    }

    /** What is asked for: nulls leave a side open. */
    public record Filter(@Nullable UUID initiative, @Nullable UUID body, @Nullable RoundStatus status) {}

    public PageOf<Round> page(Filter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        var query = scope.bind(jdbc.sql(VISIBLE
                        + (filter.initiative() == null ? "" : " AND i.initiative = :initiative")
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
    public record Open(UUID id, UUID item, UUID initiative, @Nullable Phase phase, Instant deadline) {}

    /** Those of these initiatives. */
    public List<Open> openIn(Collection<UUID> initiatives) {
        return scope.bind(jdbc.sql("SELECT r.id, r.item, i.initiative, i.phase, r.deadline" + SEEN
                        + " AND r.status = 'OPEN' AND i.initiative = ANY (:initiatives)"))
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(Rows.of(Open.class))
                .list();
    }

    /** The last ones that were closed since, in initiatives to whose teams the acting person belongs. */
    public List<Round> decidedInMine(Instant since, int limit) {
        return rounds.all(scope.bind(jdbc.sql(VISIBLE
                        + " AND r.status = 'CLOSED' AND r.closed_at > :since AND EXISTS (SELECT 1 FROM " + Team.TODAY
                        + " m WHERE m.initiative = i.initiative AND m.person = :person)"
                        + " ORDER BY r.closed_at DESC, r.id DESC LIMIT :limit"))
                .param("since", Timestamp.from(since))
                .param("limit", limit)
                .query(UUID.class)
                .list());
    }

    /** Open ones on whose roll the person is: those that miss that vote first, each by the day on which it ends. */
    public List<Round> openTo(UUID person, int limit) {
        return rounds.all(jdbc.sql(
                        """
                        SELECT round FROM council_vote_asked WHERE person = :person
                        ORDER BY missing DESC, deadline, round LIMIT :limit
                        """)
                .param("person", person)
                .param("limit", limit)
                .query(UUID.class)
                .list());
    }

    /**
     * What councils were asked, decided or not, by words of its title or initiative: the newest round of each item. Where many items
     * have the word, the newest rounds are gone through until enough are found, and looked at no further.
     */
    public List<Round> find(String text, int limit) {
        Candidates items = byWords.called(text);
        if (items.few().filter(List::isEmpty).isPresent()) {
            return List.of();
        }
        List<UUID> found = scope.bind(items.bind(jdbc.sql("SELECT r.id FROM council_round r WHERE " + ReaderScope.ANY
                        + " AND "
                        + items.among() + " AND " + FOUND.formatted(items.mayFit(), ReaderScope.over("r.id", ""))
                        + " ORDER BY r.opened_at DESC, r.id DESC LIMIT :limit")))
                .param("words", SearchWords.all(text))
                .param("limit", limit)
                .query(UUID.class)
                .list();
        return rounds.all(found);
    }

    /** The round; for whoever may see it. */
    public Round get(UUID id) {
        return rounds.find(id).orElseThrow(() -> new NotFound("problem.round-not-found"));
    }

    /** What is asked; for whoever may see the item. */
    public Item item(UUID id) {
        return rounds.item(id).orElseThrow(() -> new NotFound("problem.item-not-found"));
    }

    /** The last round of an item; for whoever may see the item. */
    public Optional<Round> last(UUID item) {
        return rounds.last(item);
    }

    /** All that an item took, oldest first; for whoever may see the item. */
    public List<Round> ofItem(UUID item) {
        return rounds.of(item);
    }

    /** These rounds, newest first; for whoever sees the session that votes on them. */
    public List<Round> all(List<UUID> ids) {
        return rounds.all(ids);
    }

    /** All rounds on the matter of this one, other submissions of it included, newest first; for whoever sees the round. */
    public List<Round> of(Round round) {
        return rounds.onMatterOf(round);
    }
}

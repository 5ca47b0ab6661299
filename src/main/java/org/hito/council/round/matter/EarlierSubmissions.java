package org.hito.council.round.matter;

import java.sql.Timestamp;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RequestOfItem;
import org.hito.council.round.RevisionOfItem;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the decided matter that a matter submits again. Milestones, projects and annual documents keep their own series of
 * submissions, so for them it finds only a superseded decision. Callers check access.
 */
@Component
public class EarlierSubmissions {

    private final JdbcClient jdbc;
    private final RoundList rounds;
    private final RequestOfItem requests;
    private final ItemTitles titles;
    private final RevisionOfItem revisions;

    EarlierSubmissions(
            JdbcClient jdbc, RoundList rounds, RequestOfItem requests, ItemTitles titles, RevisionOfItem revisions) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.requests = requests;
        this.titles = titles;
        this.revisions = revisions;
    }

    /** The round that decided it. */
    public Optional<Round> lastDecided(Item item) {
        UUID superseded = item.supersedes();
        if (superseded != null) {
            return rounds.last(superseded);
        }
        if (item.aboutRequest() || revisions.isRevision(item)) {
            return (item.aboutRequest() ? requests.earlierItems(item) : revisions.earlierItems(item))
                    .stream()
                            .filter(rounds::isDecided)
                            .reduce((earlier, later) -> later)
                            .flatMap(rounds::last);
        }
        boolean motion = item.kind() == ItemKind.STRATEGIC || item.kind() == ItemKind.CONDITION;
        return motion && item.choice() == null ? refusedWithSameTitle(item) : Optional.empty();
    }

    private record Candidate(UUID round, String title) {}

    /** An amendment of a plan, for example, repeats the last one only if that was not approved. */
    private Optional<Round> refusedWithSameTitle(Item item) {
        String title = titles.say(item.title());
        return jdbc
                .sql(
                        """
                        SELECT r.id AS round, i.title FROM council_item i JOIN council_round r ON r.item = i.id
                        WHERE i.body = :body AND i.kind = :kind AND i.initiative IS NOT DISTINCT FROM CAST(:initiative AS uuid)
                          AND i.id <> :item AND r.status = 'CLOSED' AND r.closed_at <= :submitted
                        ORDER BY r.closed_at DESC
                        """)
                .param("body", item.body())
                .param("kind", item.kind().name())
                .param("initiative", item.initiative())
                .param("item", item.id())
                .param("submitted", Timestamp.from(item.submittedAt()))
                .query(Rows.of(Candidate.class))
                .list()
                .stream()
                .filter(it -> titles.say(it.title()).equals(title))
                .findFirst()
                .map(it -> rounds.get(it.round()))
                .filter(it -> it.end().outcome() == Outcome.RETURNED || it.end().outcome() == Outcome.REJECTED);
    }
}

package org.hito.council.round.matter;

import java.sql.Timestamp;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.ItemTitles;
import org.hito.council.item.MatterType;
import org.hito.council.round.Round;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.RoundTable;
import org.hito.council.rule.Outcome;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the decided matter that a matter submits again. Milestones, projects and annual documents keep their own series of
 * submissions, so for them it finds only a superseded decision. Callers check access.
 */
@Component
public class EarlierSubmissions {

    private final JdbcClient jdbc;
    private final RoundTable rounds;
    private final ItemTitles titles;

    EarlierSubmissions(JdbcClient jdbc, RoundTable rounds, ItemTitles titles) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.titles = titles;
    }

    /** The round that decided it. */
    public Optional<Round> lastDecided(Item item) {
        UUID superseded = item.supersedes();
        if (superseded != null) {
            return rounds.last(superseded);
        }
        if (item.aboutRequest() || item.type() == MatterType.STRATEGY_REVISION) {
            return rounds.onEarlierSubmissions(item).stream()
                    .filter(it -> it.end().status() == RoundStatus.CLOSED)
                    .findFirst();
        }
        boolean motion = item.kind() == ItemKind.STRATEGIC || item.kind() == ItemKind.CONDITION;
        return motion && item.choice() == null ? refusedWithSameTitle(item) : Optional.empty();
    }

    private record Candidate(UUID round, String title) {}

    /** An amendment of a plan, for example, repeats the last one only if that was not approved. */
    private Optional<Round> refusedWithSameTitle(Item item) {
        String title = titles.say(item.title());
        return jdbc
                .sql("""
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
                .flatMap(it -> rounds.find(it.round()))
                .filter(it -> it.end().outcome() == Outcome.RETURNED || it.end().outcome() == Outcome.REJECTED);
    }
}

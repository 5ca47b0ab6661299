package org.hito.council.round.lifecycle;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads what the BPMN approval process needs to know about the latest council vote on a matter, such as its deadline,
 * its voters and whether it is closed.
 */
@Component
public class LatestRoundQueries {

    /**
     * @param initiative null for a matter without an initiative
     * @param project set for a project at a gate, else null
     * @param roll who may vote
     */
    public record RoundScope(
            UUID body, @Nullable UUID initiative, @Nullable UUID project, Instant deadline, List<SeatVoters> roll) {

        /** The people who may vote, by seat. */
        public Map<UUID, List<UUID>> voters() {
            return roll.stream()
                    .collect(Collectors.toMap(
                            SeatVoters::seat,
                            it -> Stream.of(it.holder(), it.substitute())
                                    .flatMap(Stream::ofNullable)
                                    .toList()));
        }
    }

    public record SeatVoters(
            UUID seat, @Nullable UUID holder, @Nullable UUID substitute) {}

    private static final Rows<RoundScope> BELONGING = Rows.of(RoundScope.class);

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    LatestRoundQueries(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    public boolean isClosed(UUID item) {
        return jdbc.sql("SELECT count(*) = 0 FROM council_round WHERE item = ? AND status = 'OPEN'")
                .param(item)
                .query(Boolean.class)
                .single();
    }

    /** Whether the matter is a choice among options rather than a yes-or-no question. */
    public boolean asksToChoose(UUID item) {
        return jdbc.sql("SELECT choice IS NOT NULL FROM council_item WHERE id = ?")
                .param(item)
                .query(Boolean.class)
                .single();
    }

    public Instant deadline(UUID item) {
        return scope(item).deadline();
    }

    /** When an adjourned matter is called again automatically. */
    public Instant calledAgain(UUID item) {
        return jdbc.sql("SELECT adjourned_until FROM council_round WHERE item = ? ORDER BY number DESC LIMIT 1")
                .param(item)
                .query((row, n) -> java.util.Optional.ofNullable(row.getObject(1, LocalDate.class)))
                .single()
                .map(calendar::startOf)
                .orElse(CommunityCalendar.NEVER);
    }

    /** Returns the matters' titles by id. */
    public Map<UUID, String> titles(Collection<UUID> items) {
        return jdbc
                .sql("SELECT id, title FROM council_item WHERE id = ANY (?)")
                .param(items.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject("id", UUID.class), row.getString("title")))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public RoundScope scope(UUID item) {
        return jdbc.sql("""
                        SELECT i.body, i.initiative, i.project, r.deadline, (
                          SELECT coalesce(json_agg(json_build_object('seat', s.seat, 'holder', s.holder, 'substitute', s.substitute)), '[]')
                          FROM council_round_seat s WHERE s.round = r.id) AS roll
                        FROM council_item i JOIN council_round r ON r.item = i.id
                        WHERE i.id = ? ORDER BY r.number DESC LIMIT 1
                        """).param(item).query(BELONGING).single();
    }
}

package org.hito.identity.erasure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.ProblemException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Which erasures stand in the trail, and which were lost with a restored backup: those are repeated, so that nothing comes back that
 * somebody had erased.
 */
@Component
public class StandingErasures {

    private static final Logger LOG = LoggerFactory.getLogger(StandingErasures.class);

    /**
     * @param kind {@code person} or {@code contact}
     * @param id of the person or contact
     * @param by who erased them, or null where Hito repeated it or nobody knows
     * @param entry number of its entry in the system's history, 0 for one that was lost
     * @param acts decisions and payments that the person took part in, so that their name stays
     * @param named entries and records of others in which law has kept the name
     * @param until when law has none of it kept any more; null where nothing stays, or where the entry does not say
     */
    public record Erased(
            String kind,
            UUID id,
            Ground ground,
            Instant at,
            @Nullable UUID by,
            long entry,
            long acts,
            long named,
            @Nullable LocalDate until) {}

    private final JdbcClient jdbc;
    private final ErasureLog log;
    private final Erasure erasure;
    private final CurrentActor actor;
    private final TransactionTemplate transaction;

    StandingErasures(
            JdbcClient jdbc, ErasureLog log, Erasure erasure, CurrentActor actor, TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.log = log;
        this.erasure = erasure;
        this.actor = actor;
        this.transaction = transaction;
    }

    /** Newest first. */
    public List<Erased> inTrail() {
        return jdbc.sql(
                        """
                        SELECT e.at, e.actor, e.seq, d ->> 'ground' AS ground, CASE WHEN jsonb_exists(d, 'person') THEN 'person' ELSE 'contact' END AS kind,
                          coalesce(d ->> 'person', d ->> 'contact') AS id, coalesce((d ->> 'acts')::bigint, 0) AS acts, d #>> '{stays,until}' AS until,
                          coalesce((d #>> '{stays,inDecisions}')::bigint, 0) + coalesce((d #>> '{stays,inMoney}')::bigint, 0) AS named
                        FROM audit_entry e JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL audit_readable(v.data) d
                        WHERE e.event = 'keeping.data-erased' ORDER BY e.seq DESC
                        """)
                .query((row, n) -> new Erased(
                        row.getString("kind"),
                        UUID.fromString(row.getString("id")),
                        Ground.valueOf(row.getString("ground")),
                        row.getTimestamp("at").toInstant(),
                        row.getObject("actor", UUID.class),
                        row.getLong("seq"),
                        row.getLong("acts"),
                        row.getLong("named"),
                        row.getString("until") == null ? null : LocalDate.parse(row.getString("until"))))
                .list();
    }

    /**
     * Number of the last entry that tells of one, or 0. Whatever was prepared while it was another one still has what is gone: also where another
     * copy of the application has erased it.
     */
    public long last() {
        return jdbc.sql("SELECT coalesce(max(seq), 0) FROM audit_entry WHERE event = 'keeping.data-erased'")
                .query(Long.class)
                .single();
    }

    /** Noted outside the database, and unknown to its trail. */
    public List<Erased> lost() {
        List<Erased> standing = inTrail();
        try {
            List<ErasureLog.Line> lost = new ArrayList<>();
            for (ErasureLog.Line line : log.read()) {
                if (lost.stream().noneMatch(line::same)
                        && standing.stream().noneMatch(it -> it.kind.equals(line.kind()) && it.id.equals(line.id()))) {
                    lost.add(line);
                }
            }
            return lost.stream()
                    .map(it -> new Erased(it.kind(), it.id(), it.ground(), it.at(), null, 0, 0, 0, null))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each in a transaction of its own, by the process. Answers those that were repeated; of the others there is nothing to erase, or a hold stops it. */
    public List<Erased> repeat() {
        return actor.as(
                Actor.PROCESS, () -> lost().stream().filter(this::repeated).toList());
    }

    private boolean repeated(Erased lost) {
        try {
            transaction.executeWithoutResult(status -> erasure.erase(lost.kind, lost.id, lost.ground));
            return true;
        } catch (NotFound unknown) {
            return false;
        } catch (ProblemException stopped) {
            LOG.warn("The data of {} {} were erased before and are back: {}", lost.kind, lost.id, stopped.getMessage());
            return false;
        }
    }
}

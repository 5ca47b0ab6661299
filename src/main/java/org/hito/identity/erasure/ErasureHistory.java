package org.hito.identity.erasure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Lists the erasures in the audit log, and repeats those that were lost by restoring a backup, so that erased data do not
 * come back.
 */
@Component
public class ErasureHistory {

    private static final Logger LOG = LoggerFactory.getLogger(ErasureHistory.class);

    /**
     * @param kind {@code person} or {@code contact}
     * @param id of the person or contact
     * @param by who erased them; null if Hito repeated the erasure or the user is unknown
     * @param entry the number of its entry in the system's history, or 0 if it was lost
     * @param acts the number of decisions and payments that the person took part in, which keep their name
     * @param named the number of other people's entries and records that retain the name by law
     * @param until the end of the last retention period; null if nothing is retained or the entry does not say
     */
    public record ErasureEntry(
            String kind,
            UUID id,
            ErasureReason ground,
            Instant at,
            @Nullable UUID by,
            long entry,
            long acts,
            long named,
            @Nullable LocalDate until) {}

    private final JdbcClient jdbc;
    private final ErasureLog log;
    private final Erasure erasure;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;

    ErasureHistory(
            JdbcClient jdbc,
            ErasureLog log,
            Erasure erasure,
            CurrentUser currentUser,
            TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.log = log;
        this.erasure = erasure;
        this.currentUser = currentUser;
        this.transaction = transaction;
    }

    /** Newest first. */
    public List<ErasureEntry> inAuditLog() {
        return jdbc.sql("""
                        SELECT e.at, e.actor, e.seq, d ->> 'ground' AS ground, CASE WHEN jsonb_exists(d, 'person') THEN 'person' ELSE 'contact' END AS kind,
                          coalesce(d ->> 'person', d ->> 'contact') AS id, coalesce((d ->> 'acts')::bigint, 0) AS acts, d #>> '{stays,until}' AS until,
                          coalesce((d #>> '{stays,inDecisions}')::bigint, 0) + coalesce((d #>> '{stays,inMoney}')::bigint, 0) AS named
                        FROM audit_entry e JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL audit_readable(v.data) d
                        WHERE e.event = 'keeping.data-erased' ORDER BY e.seq DESC
                        """)
                .query((row, n) -> new ErasureEntry(
                        row.getString("kind"),
                        UUID.fromString(row.getString("id")),
                        ErasureReason.valueOf(row.getString("ground")),
                        row.getTimestamp("at").toInstant(),
                        row.getObject("actor", UUID.class),
                        row.getLong("seq"),
                        row.getLong("acts"),
                        row.getLong("named"),
                        row.getString("until") == null ? null : LocalDate.parse(row.getString("until"))))
                .list();
    }

    /**
     * The number of the last audit entry of an erasure, or 0. Content generated under an earlier number may contain erased
     * data, even if another instance erased them.
     */
    public long last() {
        return jdbc.sql("SELECT coalesce(max(seq), 0) FROM audit_entry WHERE event = 'keeping.data-erased'")
                .query(Long.class)
                .single();
    }

    /** The erasures that are in the log file but not in the audit log. */
    public List<ErasureEntry> lost() {
        List<ErasureEntry> logged = inAuditLog();
        try {
            List<ErasureLog.Line> lost = new ArrayList<>();
            for (ErasureLog.Line line : log.read()) {
                if (lost.stream().noneMatch(line::same)
                        && logged.stream().noneMatch(it -> it.kind.equals(line.kind()) && it.id.equals(line.id()))) {
                    lost.add(line);
                }
            }
            return lost.stream()
                    .map(it -> new ErasureEntry(it.kind(), it.id(), it.ground(), it.at(), null, 0, 0, 0, null))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Repeats the lost erasures as the system user, each in its own transaction. Returns those that were repeated; the
     * others have nothing to erase or are blocked by a hold.
     */
    public List<ErasureEntry> repeat() {
        return currentUser.as(
                ActingUser.PROCESS, () -> lost().stream().filter(this::repeated).toList());
    }

    private boolean repeated(ErasureEntry lost) {
        try {
            transaction.executeWithoutResult(status -> erasure.erase(lost.kind, lost.id, lost.ground));
            return true;
        } catch (NotFound unknown) {
            return false;
        } catch (ProblemException stopped) {
            LOG.warn(
                    "A restore brought back the erased data of {} {}, and erasing them again failed: {}",
                    lost.kind,
                    lost.id,
                    stopped.getMessage());
            return false;
        }
    }
}

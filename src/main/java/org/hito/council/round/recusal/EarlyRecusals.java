package org.hito.council.round.recusal;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundTable;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records a conflict of interest in a matter that waits for its next round. That round's roll takes it over. */
@Component
public class EarlyRecusals {

    private final JdbcClient jdbc;
    private final RoundTable rounds;
    private final RoundAccess access;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;

    EarlyRecusals(JdbcClient jdbc, RoundTable rounds, RoundAccess access, CouncilAuditWriter auditLog, Clock clock) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.access = access;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    public Permission precondition(UUID item, UUID holder) {
        return waiting(rounds.last(item))
                .unless(access.isRecused(holder, item), () -> new NotAllowed("problem.recused"));
    }

    public void declare(UUID item, UUID holder, @Nullable UUID substitute, String institution, String grounds) {
        Optional<Round> last = rounds.lockLast(item);
        waiting(last).require();
        int afterRound = last.map(Round::number).orElse(0);
        Instant now = clock.instant();
        jdbc.sql(
                        "INSERT INTO council_conflict (item, holder, after_round, substitute, grounds, recused_at) VALUES (?, ?, ?, ?, ?, ?)")
                .params(item, holder, afterRound)
                .param(substitute)
                .params(grounds, Timestamp.from(now))
                .update();
        auditLog.conflictDeclared(
                rounds.item(item).orElseThrow(), afterRound, holder, substitute, institution, grounds, now);
    }

    private static Permission waiting(Optional<Round> last) {
        return Permission.granted()
                .unless(last.filter(Round::open).isPresent(), () -> new StateConflict("problem.recuse-in-vote"));
    }
}

package org.hito.council.body;

import java.time.LocalDate;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Begins and ends the term of a council's elected chair. The office belongs to the person, not to their seat. If they
 * leave the council before the term begins, the current chair stays. If they leave later, the office returns to the
 * seat that was created as the chair's.
 */
@Component
public class ElectedChairTerms {

    private final BodyTable table;
    private final BodyAuditWriter auditLog;

    ElectedChairTerms(BodyTable table, BodyAuditWriter auditLog) {
        this.table = table;
        this.auditLog = auditLog;
    }

    /** @param round that elected it */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Seat seat, LocalDate from, UUID round) {
        table.chair(seat.body(), seat.id(), from, round);
        auditLog.chairGiven(seat, from, round);
    }

    void holderLeft(Seat seat, LocalDate lastDay) {
        table.endChair(seat.id(), lastDay).forEach(since -> auditLog.chairEnded(seat, since, lastDay));
    }
}

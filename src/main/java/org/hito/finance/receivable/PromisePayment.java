package org.hito.finance.receivable;

import java.time.Clock;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records the date on which a firm promises to pay a charge. Changes neither the amount nor the due date. */
@Component
public class PromisePayment {

    private final ChargeChangeTable changes;
    private final ChargeAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    PromisePayment(ChargeChangeTable changes, ChargeAuditWriter auditLog, CurrentUser currentUser, Clock clock) {
        this.changes = changes;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void save(Charge charge, LocalDate day, @Nullable String note) {
        String noteText = Objects.requireNonNullElse(note, "");
        changes.add(new ChargeChange(
                UUID.randomUUID(),
                charge.id(),
                ChargeChange.Kind.PROMISED,
                charge.amount(),
                charge.payBy(),
                day,
                noteText,
                currentUser.get().person(),
                clock.instant()));
        auditLog.promised(charge, day, noteText);
    }
}

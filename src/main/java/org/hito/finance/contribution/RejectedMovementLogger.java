package org.hito.finance.contribution;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Logs a rejected receipt or expense, with its amount and the reason, in the history of what the money is for, so that
 * auditors also see attempted payments. The entry is written after the rejected transaction has ended.
 */
@Component
public class RejectedMovementLogger {

    private static final String TO_A_FIRM = "NO_MONEY_TO_FIRMS";
    private static final int LONGEST = 500;

    private final TransactionTemplate transaction;
    private final AuditLog auditLog;

    RejectedMovementLogger(PlatformTransactionManager transactions, AuditLog auditLog) {
        this.transaction = new TransactionTemplate(transactions);
        this.auditLog = auditLog;
    }

    /**
     * Runs the movement in a transaction.
     *
     * @param sent the submitted form, with the amount, payee and purpose
     * @param refused builds the audit entry, to which these values and the reason are added
     */
    public <T> T runAndLogRejection(Supplier<T> movement, JsonNode sent, Supplier<AuditEntry> refused) {
        JsonNode amount = sent.path("amount");
        try {
            return Objects.requireNonNull(transaction.execute(status -> movement.get()));
        } catch (ProblemException rejection) {
            Optional<String> why = rejectionCode(rejection).filter(it -> amount.isNumber());
            // pages wrap this in their own transaction, whose rollback would discard the entry
            why.ifPresent(it ->
                    AfterRequest.then(() -> transaction.executeWithoutResult(status -> auditLog.record(refused.get()
                            .with("amount", amount.decimalValue())
                            .with("payee", textOrNull(sent.path("payee")))
                            .with("concept", textOrNull(sent.path("concept")))
                            .with("refusal", it)
                            .with("left", rejection.members().get("left"))))));
            throw rejection;
        }
    }

    /** Returns null for empty text or text longer than the form allows, because the rejected form may be invalid. */
    private static @Nullable String textOrNull(JsonNode typed) {
        String typedText = typed.isString() ? typed.stringValue().strip() : "";
        return typedText.isEmpty() || typedText.length() > LONGEST ? null : typedText;
    }

    /**
     * Returns the code of a rejection due to a money rule or the current state. Typing errors and missing permissions are
     * not logged here.
     */
    private static Optional<String> rejectionCode(ProblemException rejection) {
        if (rejection instanceof FormInvalid invalid) {
            return invalid.fieldErrors().stream()
                            .anyMatch(it -> "no-money-to-firms".equals(it.args().get("kind")))
                    ? Optional.of(TO_A_FIRM)
                    : Optional.empty();
        }
        return rejection.countsAsRejection() && rejection.status() == HttpStatus.CONFLICT
                ? Optional.of(rejection.type().replace('-', '_').toUpperCase(Locale.ROOT))
                : Optional.empty();
    }
}

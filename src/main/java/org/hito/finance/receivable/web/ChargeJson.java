package org.hito.finance.receivable.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.receivable.Charge;
import org.hito.finance.receivable.ChargeChange;
import org.hito.finance.receivable.ChargeReminders;
import org.hito.finance.receivable.ChargeStatus;
import org.jspecify.annotations.Nullable;

/**
 * A charge for a service in the REST API.
 *
 * @param id the delivery's id
 * @param since the delivery date
 * @param payBy the due date
 * @param left the unpaid amount
 * @param payments not in lists
 * @param changes its corrections, write-offs and payment promises, newest first; not in lists
 * @param reminders those sent to the firm, newest first; not in lists
 * @param may the actions now open to the user: {@code pay} records a payment, {@code correct} changes the amount or due
 *     date, {@code write-off} gives up the rest; not in lists
 */
record ChargeJson(
        UUID id,
        Named service,
        Named firm,
        UUID initiative,
        String initiativeName,
        LocalDate since,
        LocalDate payBy,
        BigDecimal amount,
        BigDecimal paid,
        BigDecimal left,
        String currency,
        ChargeStatus status,
        @Nullable List<PaymentJson> payments,
        @Nullable List<ChangeJson> changes,
        @Nullable List<ChargeReminders.Reminder> reminders,
        @Nullable List<String> may) {

    record Named(UUID id, String name) {}

    /**
     * @param amountBefore the amount before the change
     * @param payByBefore the due date before the change
     * @param promisedFor the date on which the firm promises to pay, or null
     * @param by the username; null if the firm answered through its link
     */
    @Schema(name = "ChargeChange")
    record ChangeJson(
            ChargeChange.Kind kind,
            BigDecimal amountBefore,
            LocalDate payByBefore,
            @Nullable LocalDate promisedFor,
            String grounds,
            @Nullable String by,
            Instant at) {}

    /**
     * @param evidence ids of the documents that are its receipt
     * @param recordedBy username
     */
    record PaymentJson(
            UUID id,
            LocalDate day,
            BigDecimal amount,
            List<String> evidence,
            @Nullable String recordedBy) {}

    static ChargeJson of(Charge it) {
        return of(it, null, null, null, null);
    }

    static ChargeJson of(
            Charge it,
            @Nullable List<PaymentJson> payments,
            @Nullable List<ChangeJson> changes,
            @Nullable List<ChargeReminders.Reminder> reminders,
            @Nullable List<String> may) {
        return new ChargeJson(
                it.id(),
                new Named(it.service(), it.serviceName()),
                new Named(it.organisation(), it.firm()),
                it.initiative(),
                it.initiativeName(),
                it.day(),
                it.payBy(),
                it.amount(),
                it.paid(),
                it.left(),
                it.currency(),
                it.status(),
                payments,
                changes,
                reminders,
                may);
    }
}

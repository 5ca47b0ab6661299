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
 * What a firm owes for a service, for programs.
 *
 * @param id that of the delivery
 * @param since day of the delivery
 * @param payBy last day to pay it
 * @param left what is still to be paid
 * @param payments told of one charge only, not in lists
 * @param changes what was said about it, the last first; told of one charge only, not in lists
 * @param reminders that the firm has had, the last first; told of one charge only, not in lists
 * @param may what the reader may do about it now: {@code pay} records a payment, {@code correct} another amount or day,
 *     {@code write-off} that the rest is not expected any more; told of one charge only, not in lists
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
     * @param amountBefore what was due until then
     * @param payByBefore last day to pay it until then
     * @param promisedFor day on which the firm says it pays, or null
     * @param by username, null where the firm said it by its link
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
    record PaymentJson(UUID id, LocalDate day, BigDecimal amount, List<String> evidence, @Nullable String recordedBy) {}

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

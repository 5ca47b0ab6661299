package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Warns the user about an implausible pledge, receipt or expense, such as an amount far above the usual ones. Call it before
 * the new entry is stored.
 */
@Component
public class MoneyEntryWarnings {

    /** Fewer earlier entries than this say nothing about what is usual. */
    private static final int MIN_SAMPLE = 3;

    private static final BigDecimal UNUSUAL_FACTOR = BigDecimal.TEN;

    private final JdbcClient jdbc;
    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final PlausibilityWarnings plausibilityWarnings;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;

    MoneyEntryWarnings(
            JdbcClient jdbc,
            LedgerEntries entries,
            EntryTitles titles,
            PlausibilityWarnings plausibilityWarnings,
            Amounts amounts,
            DateFormatter dateFormatter) {
        this.jdbc = jdbc;
        this.entries = entries;
        this.titles = titles;
        this.plausibilityWarnings = plausibilityWarnings;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
    }

    /**
     * Compares a receipt or an expense with the earlier ones of its source or, if those are too few, of its initiative.
     *
     * @param source the id of its contribution, or of its project if it is a shared expense
     */
    public void checkMovement(UUID initiative, UUID source, Movement.Kind kind, BigDecimal amount, String currency) {
        jdbc.sql("""
                        SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY amount) FROM (
                          SELECT amount, coalesce(contribution, project) = ? AS own FROM finance_movement
                          WHERE initiative = ? AND kind = ? AND currency = ? AND amount > 0) m
                        GROUP BY ROLLUP (own) HAVING count(*) >= ? AND own IS NOT FALSE ORDER BY own NULLS LAST LIMIT 1
                        """)
                .params(source, initiative, kind.name(), currency, MIN_SAMPLE)
                .query(BigDecimal.class)
                .optional()
                .ifPresent(usual -> compare(amount, usual, currency));
    }

    /** @param except the pledge itself, if it is being corrected */
    public void checkPledge(UUID initiative, @Nullable UUID except, BigDecimal amount, String currency) {
        jdbc.sql("""
                        SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY amount) FROM contribution_now
                        WHERE initiative = ? AND currency = ? AND amount > 0 AND withdrawn_at IS NULL AND id IS DISTINCT FROM ?::uuid
                        HAVING count(*) >= ?
                        """)
                .params(initiative, currency)
                .param(except)
                .param(MIN_SAMPLE)
                .query(BigDecimal.class)
                .optional()
                .ifPresent(usual -> compare(amount, usual, currency));
    }

    /** A dollar or a euro is worth thousands of pesos, so a smaller number was mistyped or swapped with the amount. */
    public void checkPesoValue(BigDecimal amount, String currency, BigDecimal pesos) {
        if (pesos.compareTo(amount) <= 0) {
            plausibilityWarnings.raise(
                    "PESO_VALUE_TOO_LOW", amounts.of(amount, currency), amounts.of(pesos, Spendings.CURRENCY));
        }
    }

    public void checkAward(BigDecimal applied, BigDecimal awarded, String currency) {
        if (awarded.compareTo(applied) > 0) {
            plausibilityWarnings.raise(
                    "ABOVE_APPLICATION", amounts.of(awarded, currency), amounts.of(applied, currency));
        }
    }

    private void compare(BigDecimal amount, BigDecimal usual, String currency) {
        if (amount.compareTo(usual.multiply(UNUSUAL_FACTOR)) >= 0) {
            plausibilityWarnings.raise("UNUSUAL_AMOUNT", amounts.of(amount, currency), amounts.of(usual, currency));
        }
    }

    public void checkInvoice(UUID initiative, @Nullable String payee, @Nullable String invoice) {
        if (payee == null || invoice == null || invoice.isBlank()) {
            return;
        }
        entries.withInvoice(initiative, invoice).stream()
                .filter(it -> NameNormaliser.withoutLegalForm(Objects.toString(it.payee(), ""))
                        .equals(NameNormaliser.withoutLegalForm(payee)))
                .findFirst()
                .ifPresent(it -> plausibilityWarnings.raise("DUPLICATE_INVOICE", invoice, payee, titles.of(it)));
    }

    /** The forms offer the actions of several years, often with the same names. */
    public void checkAction(@Nullable UUID action, LocalDate day) {
        if (action != null) {
            jdbc.sql("SELECT year::text FROM finance_action WHERE id = ? AND year <> ?")
                    .params(action, day.getYear())
                    .query(String.class)
                    .optional()
                    .ifPresent(it -> plausibilityWarnings.raise("ACTION_OF_OTHER_YEAR", it, dateFormatter.day(day)));
        }
    }

    /** @param pledgedOn null unless the user has stated it */
    public void checkDates(@Nullable LocalDate pledgedOn, @Nullable LocalDate due) {
        if (pledgedOn != null && due != null && due.isBefore(pledgedOn)) {
            plausibilityWarnings.raise("DUE_BEFORE_PLEDGE", dateFormatter.day(due));
        }
    }
}

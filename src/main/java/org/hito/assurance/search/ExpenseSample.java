package org.hito.assurance.search;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntries.CashExpense;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.history.AuditLogBrowser;
import org.springframework.stereotype.Component;

/**
 * Draws a reproducible sample of cash expenses in pesos that favours large amounts. It sorts them by the SHA-256 of
 * {@code seed:id}, as an integer, divided by the amount, and takes the first. The offline verifiers repeat this.
 */
@Component
public class ExpenseSample {

    /** @param drawn in the order of the draw */
    public record Sample(List<LedgerEntry> drawn, List<CashExpense> candidates) {

        public BigDecimal drawnTotal() {
            return drawn.stream().map(LedgerEntry::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        }

        public BigDecimal total() {
            return candidates.stream().map(CashExpense::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        }
    }

    private final AuditLogBrowser auditLogBrowser;
    private final LedgerEntries entries;

    ExpenseSample(AuditLogBrowser auditLogBrowser, LedgerEntries entries) {
        this.auditLogBrowser = auditLogBrowser;
        this.entries = entries;
    }

    /** Throws unless the user is an auditor and the size is valid. */
    public void mayDraw(SampleCriteria criteria) {
        auditLogBrowser.requireAuditor();
        criteria.requireValidSize();
    }

    public Sample draw(SampleCriteria criteria) {
        mayDraw(criteria);
        List<CashExpense> candidates = entries.cashExpenses(criteria.from(), criteria.to());
        List<UUID> first = first(candidates, criteria);
        return new Sample(
                entries.all(first).stream()
                        .sorted(Comparator.comparingInt(it -> first.indexOf(it.id())))
                        .toList(),
                candidates);
    }

    /** Quotients are compared by cross-multiplication, which needs no rounding. */
    private static List<UUID> first(List<CashExpense> candidates, SampleCriteria criteria) {
        record Quotient(UUID id, BigDecimal hash, BigDecimal amount) {}
        return candidates.stream()
                .map(it ->
                        new Quotient(it.id(), new BigDecimal(new BigInteger(criteria.hash(it.id()), 16)), it.amount()))
                .sorted((one, other) -> one.hash.multiply(other.amount).compareTo(other.hash.multiply(one.amount)))
                .limit(criteria.size())
                .map(Quotient::id)
                .toList();
    }
}

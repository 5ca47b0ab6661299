package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.SharedExpenses;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.RequestCache;
import org.springframework.stereotype.Component;

/** Computes the balance of a contribution: its receipts less its direct expenses and its share of its project's expenses. */
@Component
public class ContributionBalances {

    /**
     * @param shared the contribution's share of the expenses that were not recorded against a contribution
     * @param settled what was returned or handed over at the closure of its initiative
     */
    public record Balance(BigDecimal shared, BigDecimal settled, BigDecimal left) {}

    /** The balances of some contributions. */
    public record Sheet(Map<UUID, BigDecimal> shares) {

        public Balance of(Contribution it) {
            BigDecimal shared = NormalisedNumbers.number(shares.getOrDefault(it.id(), BigDecimal.ZERO));
            BigDecimal left = NormalisedNumbers.number(it.unspent().subtract(shared));
            return it.settledOn() == null
                    ? new Balance(shared, BigDecimal.ZERO, left)
                    : new Balance(shared, left, BigDecimal.ZERO);
        }
    }

    private final LedgerEntries entries;

    ContributionBalances(LedgerEntries entries) {
        this.entries = entries;
    }

    public Balance of(Contribution contribution) {
        return of(List.of(contribution)).of(contribution);
    }

    /** The lowest balance from this day on. A larger refund would take money that was spent later. */
    BigDecimal lowestFrom(Contribution contribution, LocalDate day) {
        List<LedgerEntry> all = entries.of(
                List.of(contribution.id()),
                Stream.ofNullable(contribution.project()).toList());
        NavigableMap<LocalDate, BigDecimal> changes = new TreeMap<>(Map.of(day, BigDecimal.ZERO));
        all.stream()
                .filter(it -> contribution.id().equals(it.contribution()))
                .forEach(it -> changes.merge(
                        it.day(), it.receipt() ? it.amount() : it.amount().negate(), BigDecimal::add));
        SharedExpenses.divide(all).values().stream()
                .flatMap(List::stream)
                .filter(it -> it.contribution().equals(contribution.id()))
                .forEach(it -> changes.merge(it.day(), it.amount().negate(), BigDecimal::add));
        BigDecimal balance = changes.headMap(day, true).values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        BigDecimal lowest = balance;
        for (BigDecimal change : changes.tailMap(day, false).values()) {
            balance = balance.add(change);
            lowest = lowest.min(balance);
        }
        return NormalisedNumbers.number(lowest.max(BigDecimal.ZERO));
    }

    /** Needs at most one query. */
    public Sheet of(Collection<Contribution> contributions) {
        List<UUID> projects = contributions.stream()
                .filter(it -> it.inProjectBudget() && it.received().signum() > 0)
                .map(it -> Objects.requireNonNull(it.project()))
                .distinct()
                .sorted()
                .toList();
        return RequestCache.read(
                new Key(projects), () -> new Sheet(SharedExpenses.byContribution(entries.of(List.of(), projects))));
    }

    private record Key(List<UUID> projects) {}
}

package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.allocation.AvailableCashRule.Share;
import org.hito.finance.contribution.InKind;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.SharedExpenses;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Computes the accounts and balances of a funder's statement from receipts and expenses, dividing shared project expenses
 * among the funders. It reads no database.
 */
public final class StatementLedger {

    /**
     * @param endedOn the last day of its project or its initiative, or null
     * @param settledOn the day on which its remaining cash left at the initiative's closure, or null
     * @param earlier the terms that it had before each amendment, oldest first
     * @param trial whether its initiative was only a trial
     */
    public record Pledge(
            UUID id,
            UUID organisation,
            UUID initiative,
            @Nullable UUID project,
            String purpose,
            @Nullable InKind inKind,
            LocalDate pledgedOn,
            @Nullable LocalDate withdrawnOn,
            boolean signed,
            @Nullable LocalDate until,
            List<String> evidence,
            String currency,
            BigDecimal amount,
            List<WriteOff> writeOffs,
            @Nullable LocalDate endedOn,
            @Nullable LocalDate settledOn,
            List<Terms> earlier,
            boolean trial) {

        Terms termsAtEndOf(StatementScope scope) {
            return earlier.stream()
                    .filter(it -> !scope.reaches(it.replacedOn()))
                    .findFirst()
                    .orElseGet(() -> new Terms(LocalDate.MAX, amount, purpose, signed, until));
        }
    }

    public record Terms(
            LocalDate replacedOn,
            BigDecimal amount,
            String purpose,
            boolean signed,
            @Nullable LocalDate until) {}

    public record WriteOff(LocalDate day, BigDecimal amount) {}

    private final MultiValueMap<UUID, StatementLine> linesByContribution = new LinkedMultiValueMap<>();
    private final MultiValueMap<UUID, StatementEntry> expensesByProject = new LinkedMultiValueMap<>();
    private final Map<UUID, List<Share>> sharesByProject;

    /** @param entries in the order in which the lines of one day are listed. They include those of every funder of the projects */
    StatementLedger(List<LedgerEntry> entries) {
        Map<UUID, StatementEntry> shared = new HashMap<>();
        for (LedgerEntry it : entries) {
            StatementEntry statementEntry = StatementEntry.of(it);
            if (it.contribution() == null) {
                expensesByProject.add(Objects.requireNonNull(it.project()), statementEntry);
                shared.put(it.id(), statementEntry);
            } else {
                LineKind kind = it.receipt() ? LineKind.RECEIPT : LineKind.EXPENSE;
                linesByContribution.add(
                        it.contribution(), new StatementLine(kind, it.day(), it.amount(), statementEntry));
            }
        }
        sharesByProject = SharedExpenses.divide(entries);
        sharesByProject.values().stream().flatMap(List::stream).forEach(share -> {
            StatementEntry expense = Objects.requireNonNull(shared.get(share.expense()));
            linesByContribution.add(
                    share.contribution(),
                    new StatementLine(
                            LineKind.PROJECT_SHARE, share.day(), NormalisedNumbers.number(share.amount()), expense));
        });
    }

    /** Takes what is left of a contribution out of its balance. */
    void settle(UUID contribution, LocalDate day, String concept) {
        BigDecimal left = balance(linesByContribution.getOrDefault(contribution, List.of()).stream());
        linesByContribution.add(
                contribution,
                new StatementLine(
                        LineKind.CLOSURE, day, left, StatementEntry.ofClosure(contribution, day, left, concept)));
    }

    /** The accounts of the pledges that were made, and not withdrawn, by the end of the period. */
    public List<StatementAccount> accounts(List<Pledge> pledges, StatementScope scope) {
        return pledges.stream()
                .filter(it -> it.withdrawnOn() == null || !scope.reaches(it.withdrawnOn()))
                .flatMap(it -> account(it, scope).stream())
                .toList();
    }

    private Optional<StatementAccount> account(Pledge pledge, StatementScope scope) {
        List<StatementLine> toDate = linesByContribution.getOrDefault(pledge.id(), List.of()).stream()
                .filter(it -> scope.reaches(it.day()))
                .sorted(Comparator.comparing(StatementLine::day))
                .toList();
        if (toDate.isEmpty() && !scope.reaches(pledge.pledgedOn())) {
            return Optional.empty();
        }
        List<StatementLine> lines =
                toDate.stream().filter(it -> scope.contains(it.day())).toList();
        BigDecimal writtenOff = sum(pledge.writeOffs().stream()
                .filter(it -> scope.reaches(it.day()))
                .map(WriteOff::amount));
        Terms terms = pledge.termsAtEndOf(scope);
        BigDecimal pledged = NormalisedNumbers.number(terms.amount().subtract(writtenOff));
        BigDecimal unreceived = NormalisedNumbers.number(pledged.subtract(sum(
                        toDate.stream()
                                .filter(it ->
                                        !it.entry().refund() && !it.entry().additional())
                                .toList(),
                        LineKind.RECEIPT))
                .max(BigDecimal.ZERO));
        boolean lapsed = pledge.endedOn() != null && scope.reaches(pledge.endedOn());
        return Optional.of(new StatementAccount(
                pledge.id(),
                pledge.initiative(),
                pledge.project(),
                terms.purpose(),
                pledge.inKind(),
                pledge.pledgedOn(),
                terms.signed(),
                terms.until(),
                pledge.evidence(),
                pledge.currency(),
                pledged,
                writtenOff,
                lapsed ? unreceived : BigDecimal.ZERO,
                lapsed ? BigDecimal.ZERO : unreceived,
                balance(toDate.stream().filter(it -> !scope.contains(it.day()))),
                sum(lines, LineKind.RECEIPT),
                sum(lines, LineKind.EXPENSE),
                sum(lines, LineKind.PROJECT_SHARE),
                sum(lines, LineKind.CLOSURE),
                balance(toDate.stream()),
                lines));
    }

    public BigDecimal sharedExpenses(UUID project, StatementScope scope) {
        return sum(expenses(project).filter(it -> scope.contains(it.day())).map(StatementEntry::amount));
    }

    public BigDecimal unfunded(UUID project, StatementScope scope) {
        return sum(Stream.concat(
                expenses(project).filter(it -> scope.reaches(it.day())).map(StatementEntry::amount),
                sharesByProject.getOrDefault(project, List.of()).stream()
                        .filter(it -> scope.reaches(it.day()))
                        .map(it -> it.amount().negate())));
    }

    public static List<StatementTotal> totals(Stream<StatementAccount> accounts) {
        List<StatementTotal> totals = new ArrayList<>();
        accounts.collect(Collectors.groupingBy(StatementAccount::currency, TreeMap::new, Collectors.toList()))
                .forEach((currency, same) -> totals.add(new StatementTotal(
                        currency,
                        sum(same.stream().map(StatementAccount::pledged)),
                        sum(same.stream().map(StatementAccount::writtenOff)),
                        sum(same.stream().map(StatementAccount::lapsed)),
                        sum(same.stream().map(StatementAccount::outstanding)),
                        sum(same.stream().map(StatementAccount::openingBalance)),
                        sum(same.stream().map(StatementAccount::received)),
                        sum(same.stream().map(StatementAccount::spent)),
                        sum(same.stream().map(StatementAccount::spentByProjects)),
                        sum(same.stream().map(StatementAccount::settledAtClosure)),
                        sum(same.stream().map(StatementAccount::balance)))));
        return totals;
    }

    private Stream<StatementEntry> expenses(UUID project) {
        return expensesByProject.getOrDefault(project, List.of()).stream();
    }

    private static BigDecimal balance(Stream<StatementLine> lines) {
        return sum(lines.map(
                it -> it.kind() == LineKind.RECEIPT ? it.amount() : it.amount().negate()));
    }

    private static BigDecimal sum(List<StatementLine> lines, LineKind kind) {
        return sum(lines.stream().filter(it -> it.kind() == kind).map(StatementLine::amount));
    }

    private static BigDecimal sum(Stream<BigDecimal> amounts) {
        return NormalisedNumbers.number(amounts.reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}

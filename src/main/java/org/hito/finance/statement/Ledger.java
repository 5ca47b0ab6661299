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
public final class Ledger {

    /** @param endedOn the last day of its project or its initiative, or null */
    public record Pledge(
            UUID id,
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
            @Nullable LocalDate endedOn) {}

    public record WriteOff(LocalDate day, BigDecimal amount) {}

    private final MultiValueMap<UUID, Line> linesByContribution = new LinkedMultiValueMap<>();
    private final MultiValueMap<UUID, Entry> expensesByProject = new LinkedMultiValueMap<>();
    private final Map<UUID, List<Share>> sharesByProject;

    /** @param entries in the order in which the lines of one day are listed. They include those of every funder of the projects */
    Ledger(List<LedgerEntry> entries) {
        Map<UUID, Entry> shared = new HashMap<>();
        for (LedgerEntry it : entries) {
            Entry entry = Entry.of(it);
            if (it.contribution() == null) {
                expensesByProject.add(Objects.requireNonNull(it.project()), entry);
                shared.put(it.id(), entry);
            } else {
                LineKind kind = it.receipt() ? LineKind.RECEIPT : LineKind.EXPENSE;
                linesByContribution.add(it.contribution(), new Line(kind, it.day(), it.amount(), entry));
            }
        }
        sharesByProject = SharedExpenses.divide(entries);
        sharesByProject.values().stream().flatMap(List::stream).forEach(share -> {
            Entry expense = Objects.requireNonNull(shared.get(share.expense()));
            linesByContribution.add(
                    share.contribution(),
                    new Line(LineKind.PROJECT_SHARE, share.day(), NormalisedNumbers.number(share.amount()), expense));
        });
    }

    /** The accounts of the pledges that were made, and not withdrawn, by the end of the period. */
    public List<Account> accounts(List<Pledge> pledges, StatementScope scope) {
        return pledges.stream()
                .filter(it -> it.withdrawnOn() == null || !scope.reaches(it.withdrawnOn()))
                .flatMap(it -> account(it, scope).stream())
                .toList();
    }

    private Optional<Account> account(Pledge pledge, StatementScope scope) {
        List<Line> toDate = linesByContribution.getOrDefault(pledge.id(), List.of()).stream()
                .filter(it -> scope.reaches(it.day()))
                .sorted(Comparator.comparing(Line::day))
                .toList();
        if (toDate.isEmpty() && !scope.reaches(pledge.pledgedOn())) {
            return Optional.empty();
        }
        List<Line> lines =
                toDate.stream().filter(it -> scope.contains(it.day())).toList();
        BigDecimal writtenOff = sum(pledge.writeOffs().stream()
                .filter(it -> scope.reaches(it.day()))
                .map(WriteOff::amount));
        BigDecimal pledged = NormalisedNumbers.number(pledge.amount().subtract(writtenOff));
        BigDecimal unreceived = NormalisedNumbers.number(
                pledged.subtract(sum(toDate, LineKind.RECEIPT)).max(BigDecimal.ZERO));
        boolean lapsed = pledge.endedOn() != null && scope.reaches(pledge.endedOn());
        return Optional.of(new Account(
                pledge.id(),
                pledge.initiative(),
                pledge.project(),
                pledge.purpose(),
                pledge.inKind(),
                pledge.pledgedOn(),
                pledge.signed(),
                pledge.until(),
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
                balance(toDate.stream()),
                lines));
    }

    public BigDecimal sharedExpenses(UUID project, StatementScope scope) {
        return sum(expenses(project).filter(it -> scope.contains(it.day())).map(Entry::amount));
    }

    public BigDecimal unfunded(UUID project, StatementScope scope) {
        return sum(Stream.concat(
                expenses(project).filter(it -> scope.reaches(it.day())).map(Entry::amount),
                sharesByProject.getOrDefault(project, List.of()).stream()
                        .filter(it -> scope.reaches(it.day()))
                        .map(it -> it.amount().negate())));
    }

    public static List<Total> totals(Stream<Account> accounts) {
        List<Total> totals = new ArrayList<>();
        accounts.collect(Collectors.groupingBy(Account::currency, TreeMap::new, Collectors.toList()))
                .forEach((currency, same) -> totals.add(new Total(
                        currency,
                        sum(same.stream().map(Account::pledged)),
                        sum(same.stream().map(Account::writtenOff)),
                        sum(same.stream().map(Account::lapsed)),
                        sum(same.stream().map(Account::outstanding)),
                        sum(same.stream().map(Account::openingBalance)),
                        sum(same.stream().map(Account::received)),
                        sum(same.stream().map(Account::spent)),
                        sum(same.stream().map(Account::spentByProjects)),
                        sum(same.stream().map(Account::balance)))));
        return totals;
    }

    private Stream<Entry> expenses(UUID project) {
        return expensesByProject.getOrDefault(project, List.of()).stream();
    }

    private static BigDecimal balance(Stream<Line> lines) {
        return sum(lines.map(
                it -> it.kind() == LineKind.RECEIPT ? it.amount() : it.amount().negate()));
    }

    private static BigDecimal sum(List<Line> lines, LineKind kind) {
        return sum(lines.stream().filter(it -> it.kind() == kind).map(Line::amount));
    }

    private static BigDecimal sum(Stream<BigDecimal> amounts) {
        return NormalisedNumbers.number(amounts.reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}

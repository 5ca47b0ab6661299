package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.allocation.AvailableCashRule;
import org.hito.finance.allocation.AvailableCashRule.CashFlow;
import org.hito.finance.allocation.AvailableCashRule.Share;
import org.hito.finance.allocation.AvailableCashRule.SharedExpense;
import org.hito.finance.contribution.InKind;
import org.hito.organisation.register.Plain;
import org.jspecify.annotations.Nullable;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** Receipts and expenses with the shared expenses divided. It computes balances without reading the database. */
public final class Ledger {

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
            BigDecimal amount) {}

    /** @param pool the project whose shared expenses this contribution pays; null unless it is cash in pesos for a project */
    record Posting(UUID contribution, @Nullable UUID pool, boolean receipt, Entry entry) {

        CashFlow flow() {
            return new CashFlow(
                    contribution,
                    entry.day(),
                    receipt ? entry.amount() : entry.amount().negate());
        }

        Line line() {
            return new Line(receipt ? LineKind.RECEIPT : LineKind.EXPENSE, entry.day(), entry.amount(), entry);
        }
    }

    private final MultiValueMap<UUID, Line> linesByContribution = new LinkedMultiValueMap<>();
    private final MultiValueMap<UUID, Share> sharesByProject = new LinkedMultiValueMap<>();
    private final Map<UUID, List<Entry>> expensesByProject;

    /** Both arguments are in the order of recording. The postings include those of every funder of the projects. */
    Ledger(List<Posting> postings, Map<UUID, List<Entry>> expensesByProject) {
        this.expensesByProject = expensesByProject;
        MultiValueMap<UUID, CashFlow> flows = new LinkedMultiValueMap<>();
        for (Posting posting : postings) {
            linesByContribution.add(posting.contribution(), posting.line());
            if (posting.pool() != null) {
                flows.add(posting.pool(), posting.flow());
            }
        }
        flows.forEach(this::divide);
    }

    private void divide(UUID project, List<CashFlow> flows) {
        Map<UUID, Entry> entries = expenses(project).collect(Collectors.toMap(Entry::id, it -> it));
        List<SharedExpense> shared = expenses(project)
                .map(it -> new SharedExpense(it.id(), it.day(), it.amount()))
                .toList();
        for (Share share : AvailableCashRule.divide(flows, shared)) {
            Entry expense = Objects.requireNonNull(entries.get(share.expense()));
            sharesByProject.add(project, share);
            linesByContribution.add(
                    share.contribution(),
                    new Line(LineKind.PROJECT_SHARE, share.day(), Plain.number(share.amount()), expense));
        }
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
                pledge.amount(),
                pledge.amount().subtract(sum(toDate, LineKind.RECEIPT)).max(BigDecimal.ZERO),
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
        return Plain.number(amounts.reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}

package org.hito.finance.allocation;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Divides a project's shared expenses (those that no single contribution pays) among the contributions that fund it, in
 * proportion to the cash that each has available on the day.
 *
 * <p>What no cash covers is unfunded until more arrives, and is charged on that later day. If a contribution later
 * needs that cash for a direct expense of its own, its latest shares are reversed on that day and divided again. A
 * day's shares depend only on that day and earlier ones, so later entries never change an earlier period.
 */
public final class AvailableCashRule {

    public static final String NAME = "PRO_RATA_AVAILABLE_CASH";

    /** @param amount positive for a receipt, negative for the contribution's own expense */
    public record CashFlow(UUID contribution, LocalDate day, BigDecimal amount) {}

    public record SharedExpense(UUID id, LocalDate day, BigDecimal amount) {}

    /** @param amount negative for a reversal */
    public record Share(UUID contribution, UUID expense, LocalDate day, BigDecimal amount) {}

    private final Map<UUID, BigDecimal> available = new LinkedHashMap<>();
    private final Map<UUID, BigDecimal> unfunded = new LinkedHashMap<>();
    private final Map<UUID, Deque<Share>> reversible = new HashMap<>();
    private final List<Share> shares = new ArrayList<>();

    private AvailableCashRule() {}

    /** Returns the shares by day. Within a day, the order of the arguments decides which expense is first and who wins a tie. */
    public static List<Share> divide(List<CashFlow> flows, List<SharedExpense> expenses) {
        var flowsByDay = flows.stream().collect(Collectors.groupingBy(CashFlow::day));
        var expensesByDay = expenses.stream().collect(Collectors.groupingBy(SharedExpense::day));
        Set<LocalDate> days = new TreeSet<>(flowsByDay.keySet());
        days.addAll(expensesByDay.keySet());
        AvailableCashRule rule = new AvailableCashRule();
        days.forEach(day ->
                rule.close(day, flowsByDay.getOrDefault(day, List.of()), expensesByDay.getOrDefault(day, List.of())));
        return rule.shares;
    }

    private void close(LocalDate day, List<CashFlow> flows, List<SharedExpense> expenses) {
        flows.forEach(it -> available.merge(it.contribution(), it.amount(), BigDecimal::add));
        new LinkedHashMap<>(available).forEach((contribution, cash) -> reverse(contribution, cash.negate(), day));
        expenses.forEach(it -> unfunded.put(it.id(), it.amount()));
        new LinkedHashMap<>(unfunded).forEach((expense, amount) -> charge(expense, amount, day));
        unfunded.values().removeIf(it -> it.signum() == 0);
    }

    private void charge(UUID expense, BigDecimal amount, LocalDate day) {
        LargestRemainder.split(amount, available).forEach((contribution, part) -> {
            Share share = new Share(contribution, expense, day, part);
            book(share);
            chargesOf(contribution).push(share);
        });
    }

    private void reverse(UUID contribution, BigDecimal overdraft, LocalDate day) {
        Deque<Share> charges = chargesOf(contribution);
        BigDecimal missing = overdraft;
        while (missing.signum() > 0 && !charges.isEmpty()) {
            Share latest = charges.pop();
            BigDecimal part = latest.amount().min(missing);
            book(new Share(contribution, latest.expense(), day, part.negate()));
            if (part.compareTo(latest.amount()) < 0) {
                charges.push(new Share(
                        contribution,
                        latest.expense(),
                        latest.day(),
                        latest.amount().subtract(part)));
            }
            missing = missing.subtract(part);
        }
    }

    private void book(Share share) {
        shares.add(share);
        available.merge(share.contribution(), share.amount().negate(), BigDecimal::add);
        unfunded.merge(share.expense(), share.amount().negate(), BigDecimal::add);
    }

    private Deque<Share> chargesOf(UUID contribution) {
        return reversible.computeIfAbsent(contribution, it -> new ArrayDeque<>());
    }
}

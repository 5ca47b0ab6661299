package org.hito.finance.totals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.finance.ledger.Spendings;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Sums the pledges, receipts and expenses of initiatives by calendar year, with a fixed number of queries. The caller
 * checks who may see them.
 */
@Component
public class FundingPeriods {

    private final FundingSummaries summaries;
    private final ApprovedBudgets budgets;
    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final Team team;
    private final People people;
    private final Initiatives initiativeRegister;

    FundingPeriods(
            FundingSummaries summaries,
            ApprovedBudgets budgets,
            JdbcClient jdbc,
            CommunityCalendar calendar,
            Team team,
            People people,
            Initiatives initiativeRegister) {
        this.summaries = summaries;
        this.budgets = budgets;
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.team = team;
        this.people = people;
        this.initiativeRegister = initiativeRegister;
    }

    /** @param year null for all years */
    public FundingPeriod of(UUID initiative, @Nullable Integer year) {
        return Objects.requireNonNull(of(List.of(initiative), year).get(initiative));
    }

    /** @param year null for all years */
    public Map<UUID, FundingPeriod> of(Collection<UUID> initiatives, @Nullable Integer year) {
        return until(initiatives, year, calendar.today());
    }

    /**
     * The same as they stood at the end of a day, by the days on which things happened.
     *
     * @param year null for all years
     */
    public Map<UUID, FundingPeriod> until(Collection<UUID> initiatives, @Nullable Integer year, LocalDate day) {
        return until(initiatives, year, day, Map.of());
    }

    /** @param budgetsThen the budgets of the plans on that day, where they are known */
    public Map<UUID, FundingPeriod> until(
            Collection<UUID> initiatives, @Nullable Integer year, LocalDate day, Map<UUID, BigDecimal> budgetsThen) {
        return load(initiatives, year, day, budgetsThen, this::readsEntries);
    }

    private Map<UUID, FundingPeriod> load(
            Collection<UUID> initiatives,
            @Nullable Integer year,
            LocalDate day,
            Map<UUID, BigDecimal> budgetsThen,
            Predicate<UUID> readsEntries) {
        if (initiatives.isEmpty()) {
            return Map.of();
        }
        Map<UUID, ResourcePlan> plans = summaries.plans(initiatives, day);
        Map<UUID, List<Contribution>> pledges = summaries.contributions(initiatives, day);
        Map<UUID, List<MovementSum>> movements = movements(initiatives, day);
        Map<UUID, List<MovementSum>> settlements = summaries.settlements(pledges.values());
        Map<UUID, BigDecimal> approved = new HashMap<>(year == null ? Map.of() : approved(initiatives, year));
        approved.putAll(budgetsThen);
        Set<UUID> inactive = year == null ? Set.of() : inactiveIn(initiatives, year);
        return initiatives.stream()
                .collect(Collectors.toMap(
                        it -> it,
                        it -> FundingPeriod.of(
                                year,
                                inactive.contains(it) ? null : need(year, approved.get(it), plans.get(it)),
                                approved.containsKey(it),
                                pledges.getOrDefault(it, List.of()),
                                movements.getOrDefault(it, List.of()),
                                settlements.getOrDefault(it, List.of()),
                                day,
                                () -> readsEntries.test(it))));
    }

    /**
     * The totals of all years as they stood at the end of a day.
     *
     * @param budgetsThen the budgets of the plans on that day, where they are known
     */
    public Map<UUID, FundingSummary> summaries(
            Collection<UUID> initiatives, LocalDate day, Map<UUID, BigDecimal> budgetsThen) {
        Map<UUID, ResourcePlan> plans = summaries.plans(initiatives, day);
        Map<UUID, List<Contribution>> pledges = summaries.contributions(initiatives, day);
        Map<UUID, YearGap> gaps = gaps(initiatives, day, budgetsThen);
        return initiatives.stream()
                .collect(Collectors.toMap(
                        it -> it,
                        it -> FundingSummary.of(
                                plans.get(it), pledges.getOrDefault(it, List.of()), gaps.get(it), day)));
    }

    /** For the year of that day. An initiative without a budget for it is left out. */
    Map<UUID, YearGap> gaps(Collection<UUID> initiatives, LocalDate day, Map<UUID, BigDecimal> budgetsThen) {
        Map<UUID, YearGap> gaps = new HashMap<>();
        load(initiatives, day.getYear(), day, budgetsThen, _ -> false)
                .forEach((id, period) -> gaps.compute(id, (_, _) -> period.gap()));
        return gaps;
    }

    private Map<UUID, BigDecimal> approved(Collection<UUID> initiatives, int year) {
        return RequestCache.read(new Budgets(Set.copyOf(initiatives), year), () -> budgets.of(initiatives, year));
    }

    private record Budgets(Set<UUID> initiatives, int year) {}

    /** How the cash changed in each year that has a receipt or an expense. */
    public Map<Integer, List<PeriodCash>> cashByYear(UUID initiative) {
        LocalDate today = calendar.today();
        List<MovementSum> movements = movements(List.of(initiative), today).getOrDefault(initiative, List.of());
        return movements.stream()
                .map(MovementSum::year)
                .distinct()
                .collect(Collectors.toMap(
                        it -> it,
                        year -> FundingPeriod.of(year, null, false, List.of(), movements, List.of(), today, () -> false)
                                .cash()));
    }

    private boolean readsEntries(UUID initiative) {
        PersonView person = people.current();
        return person.has(Role.AUDITOR)
                || team.membershipsOf(person.id()).stream()
                        .anyMatch(it -> it.initiative().equals(initiative));
    }

    /** An initiative needs no money before the year of its registration, nor from the year of its end on. */
    private Set<UUID> inactiveIn(Collection<UUID> ids, int year) {
        return initiativeRegister.all(ids).stream()
                .filter(it -> year < calendar.dayOf(it.registeredAt()).getYear()
                        || (it.closedAt() != null
                                && year >= calendar.dayOf(it.closedAt()).getYear()))
                .map(Initiative::id)
                .collect(Collectors.toSet());
    }

    private static @Nullable ResourcePlan need(
            @Nullable Integer year, @Nullable BigDecimal approved, @Nullable ResourcePlan plan) {
        if (year == null) {
            return plan;
        }
        if (approved != null) {
            return new ResourcePlan(approved, Spendings.CURRENCY, BigDecimal.ONE);
        }
        return plan == null || !plan.covers(year)
                ? null
                : new ResourcePlan(plan.yearlyBudget(), plan.currency(), BigDecimal.ONE);
    }

    private Map<UUID, List<MovementSum>> movements(Collection<UUID> initiatives, LocalDate day) {
        return RequestCache.read(
                new Key(Set.copyOf(initiatives), day),
                () -> jdbc
                        .sql("""
                        SELECT initiative, contribution, project, kind, extract(year FROM day)::int AS year,
                          currency, budget_line, cash, amount < 0 AS refund, additional, sum(amount) AS amount, count(*) AS entries
                        FROM finance_movement WHERE initiative = ANY (CAST((SELECT ?) AS uuid[])) AND (day <= ? OR ?)
                        GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 ORDER BY budget_line COLLATE "C"
                        """)
                        .param(initiatives.toArray(UUID[]::new))
                        .params(day, !day.isBefore(calendar.today()))
                        .query(Rows.of(MovementSum.class))
                        .list()
                        .stream()
                        .collect(Collectors.groupingBy(MovementSum::initiative)));
    }

    private record Key(Set<UUID> initiatives, LocalDate day) {}
}

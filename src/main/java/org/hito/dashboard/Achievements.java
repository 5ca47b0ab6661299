package org.hito.dashboard;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.firms.totals.FirmTotals;
import org.hito.firms.totals.FirmTotals.Kind;
import org.hito.firms.totals.FirmTotals.Total;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Team;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Totals what firms gained from initiatives: sales, joint purchases and services. The caller passes only initiatives that
 * the user may see.
 *
 * <p>A small or detailed total would reveal one firm's sales. Councils and advisers therefore get an initiative's sales only
 * for whole months, and only in a currency in which {@value #MIN_SELLERS} or more firms sold.
 */
@Component
public class Achievements {

    public static final int MIN_SELLERS = 5;

    /**
     * @param sales by currency, without those that are withheld from the reader
     * @param jointPurchases of the firms' networks, in Colombian pesos
     * @param firmsServed the firms that received a service, each counted once
     */
    public record Totals(
            Map<String, BigDecimal> sales, boolean salesWithheld, BigDecimal jointPurchases, int firmsServed) {

        public boolean isEmpty() {
            return sales.isEmpty() && jointPurchases.signum() == 0 && firmsServed == 0;
        }
    }

    /** @param fewSellers whether the reader sees a total of fewer than {@value #MIN_SELLERS} firms */
    public record Breakdown(Totals total, Map<UUID, Totals> byInitiative, boolean fewSellers) {}

    private final FirmTotals firms;
    private final Team team;
    private final People people;
    private final CommunityCalendar calendar;

    Achievements(FirmTotals firms, Team team, People people, CommunityCalendar calendar) {
        this.firms = firms;
        this.team = team;
        this.people = people;
        this.calendar = calendar;
    }

    /** The first day of the twelve calendar months that end with the current one. */
    public static LocalDate startOfLastTwelveMonths(LocalDate today) {
        return today.withDayOfMonth(1).minusMonths(11);
    }

    /** The totals of the report's default period. */
    public Totals lastTwelveMonths(Collection<UUID> initiatives) {
        LocalDate today = calendar.today();
        return of(initiatives, startOfLastTwelveMonths(today), today).total();
    }

    /** Both days are included. */
    public Breakdown of(Collection<UUID> initiatives, LocalDate from, LocalDate to) {
        List<Total> rows = firms.of(initiatives, from, to);
        Set<UUID> own = readInFull(initiatives);
        boolean wholeMonths = from.getDayOfMonth() == 1
                && (to.getDayOfMonth() == to.lengthOfMonth() || !to.isBefore(calendar.today()));
        Predicate<Total> readable = it -> own.contains(it.initiative()) || (wholeMonths && it.firms() >= MIN_SELLERS);
        Map<UUID, List<Total>> rowsOf = rows.stream()
                .filter(it -> it.initiative() != null)
                .collect(Collectors.groupingBy(it -> Objects.requireNonNull(it.initiative())));
        return new Breakdown(
                sum(rows, null, readable),
                initiatives.stream()
                        .distinct()
                        .collect(Collectors.toMap(
                                it -> it, it -> sum(rowsOf.getOrDefault(it, List.of()), it, readable))),
                rows.stream().anyMatch(it -> it.kind() == Kind.SALES && it.firms() < MIN_SELLERS && readable.test(it)));
    }

    private Set<UUID> readInFull(Collection<UUID> initiatives) {
        PersonView person = people.current();
        if (initiatives.isEmpty() || person.has(Role.AUDITOR)) {
            return Set.copyOf(initiatives);
        }
        return team.initiativesOf(person.id(), initiatives);
    }

    private static Totals sum(List<Total> rows, @Nullable UUID initiative, Predicate<Total> readable) {
        List<Total> sales = rows.stream().filter(it -> it.kind() == Kind.SALES).toList();
        return new Totals(
                sales.stream()
                        .filter(readable)
                        .collect(Collectors.toMap(Total::currency, Total::amount, BigDecimal::add, TreeMap::new)),
                !sales.stream().allMatch(readable),
                rows.stream()
                        .filter(it -> it.kind() == Kind.JOINT_PURCHASES)
                        .map(Total::amount)
                        .reduce(BigDecimal.ZERO, BigDecimal::add),
                rows.stream()
                        .filter(it -> it.kind() == Kind.SERVICES && Objects.equals(it.initiative(), initiative))
                        .mapToInt(Total::firms)
                        .sum());
    }
}

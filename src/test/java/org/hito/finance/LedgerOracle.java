package org.hito.finance;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A test oracle: computes the totals of given or random pledges, receipts and expenses by the documented
 * rules. It shares no code with the finance module.
 */
public final class LedgerOracle {

    /**
     * @param project its index, or -1 for operations
     * @param rescheduled the new due date, or null
     */
    public record Pledge(
            int funder,
            int project,
            String purpose,
            String currency,
            long amount,
            LocalDate due,
            LocalDate rescheduled,
            long writtenOff) {

        LocalDate expected() {
            return rescheduled == null ? due : rescheduled;
        }
    }

    /**
     * @param pledge null for a shared expense
     * @param amount negative for a refund
     * @param additional whether it is a transfer on top of the pledge
     */
    public record Entry(Pledge pledge, int project, boolean receipt, LocalDate day, long amount, boolean additional) {
        Entry(Pledge pledge, int project, boolean receipt, LocalDate day, long amount) {
            this(pledge, project, receipt, day, amount, false);
        }

        boolean pays(Pledge other) {
            return pledge == other && receipt && amount > 0 && !additional;
        }

        String currency() {
            return pledge == null ? "COP" : pledge.currency;
        }
    }

    static final int FUNDERS = 3;
    static final int PROJECTS = 2;

    /** This project ends before the figures are read. */
    static final int ENDED = 1;

    final List<Pledge> pledges = new ArrayList<>();
    final List<Entry> entries = new ArrayList<>();

    private final LocalDate today;
    private final IntPredicate ended;
    private final Map<Pledge, Long> shares = new HashMap<>();

    /** @param ended whether the project with this index has ended; -1 stands for the initiative */
    public LedgerOracle(List<Pledge> pledges, List<Entry> entries, IntPredicate ended, LocalDate today) {
        this.today = today;
        this.ended = ended;
        this.pledges.addAll(pledges);
        this.entries.addAll(entries);
        entries.stream()
                .mapToInt(Entry::project)
                .filter(it -> it >= 0)
                .distinct()
                .forEach(this::divide);
    }

    /** Few distinct days and amounts make ties likely. */
    LedgerOracle(Random random, LocalDate today) {
        this.today = today;
        this.ended = project -> project == ENDED;
        Supplier<LocalDate> day = () -> today.minusDays(180L * random.nextInt(5));
        for (int funder = 0; funder < FUNDERS; funder++) {
            for (int project = -1; project < PROJECTS; project++) {
                boolean partly = random.nextBoolean();
                Pledge pledge = new Pledge(
                        funder,
                        project,
                        "Convenio " + pledges.size(),
                        random.nextInt(6) == 0 ? "USD" : "COP",
                        partly ? 9_000_000 : 2_000_000,
                        day.get().minusDays(1),
                        partly && random.nextBoolean() ? today.plusDays(400L * random.nextInt(2)) : null,
                        partly && random.nextBoolean() ? 1 + random.nextInt(2_000_000) : 0);
                pledges.add(pledge);
                for (int i = random.nextInt(3); i > 0; i--) {
                    entries.add(new Entry(pledge, project, true, day.get(), 1_000_001L * (1 + random.nextInt(3))));
                    entries.add(new Entry(pledge, project, false, day.get(), 2 + random.nextInt(1_000_000)));
                }
            }
        }
        for (int i = 0; i < 3 * PROJECTS; i++) {
            entries.add(new Entry(null, i % PROJECTS, false, day.get(), 2 + random.nextInt(3_000_000)));
        }
        for (int project = 0; project < PROJECTS; project++) {
            divide(project);
        }
    }

    long sum(Predicate<Entry> which) {
        return entries.stream().filter(which).mapToLong(Entry::amount).sum();
    }

    public long received(Pledge pledge) {
        return sum(it -> it.pledge == pledge && it.receipt);
    }

    public long spent(Pledge pledge) {
        return sum(it -> it.pledge == pledge && !it.receipt);
    }

    public long outstanding(Pledge pledge) {
        return ended.test(pledge.project)
                ? 0
                : Math.max(0, pledge.amount - pledge.writtenOff - sum(it -> it.pays(pledge)));
    }

    public long balance(Pledge pledge) {
        return received(pledge) - spent(pledge) - shares.getOrDefault(pledge, 0L);
    }

    /** The fields of an initiative's financial summary. A null year means all years. */
    public Map<String, Long> money(String currency, Integer year) {
        Predicate<Entry> within = it -> it.currency().equals(currency) && (year == null || it.day.getYear() == year);
        Map<String, Long> money = new HashMap<>(Map.of("pledged", 0L, "overdue", 0L, "projectFunds", 0L));
        money.put("received", sum(within.and(it -> it.project < 0 && it.receipt)));
        money.put("spent", sum(within.and(it -> it.project < 0 && !it.receipt)));
        for (Pledge pledge : pledges) {
            if (pledge.currency.equals(currency)) {
                money.merge(pledge.project < 0 ? "pledged" : "projectFunds", pledged(pledge, year), Long::sum);
                LocalDate due = pledge.expected();
                if (pledge.project < 0 && due.isBefore(today) && (year == null || due.getYear() == year)) {
                    money.merge("overdue", outstanding(pledge), Long::sum);
                }
            }
        }
        return money;
    }

    /** Each receipt counts in the year of its day, limited to the years between the first and the current due date. */
    private long pledged(Pledge pledge, Integer year) {
        int first = pledge.due.getYear();
        int last = pledge.expected().getYear();
        long received = sum(it ->
                it.pays(pledge) && (year == null || Math.min(last, Math.max(first, it.day.getYear())) == year));
        return received + (year == null || year == last ? outstanding(pledge) : 0);
    }

    private void divide(int project) {
        Map<Pledge, Long> cash = new LinkedHashMap<>();
        List<Long> unfunded = new ArrayList<>();
        List<long[]> charges = new ArrayList<>();
        Map<LocalDate, List<Entry>> days = entries.stream()
                .filter(it -> it.project == project && it.currency().equals("COP"))
                .sorted(Comparator.comparing((Entry it) -> !it.receipt)
                        .thenComparing(it -> -it.amount)
                        .thenComparing(it -> it.pledge == null ? "" : it.pledge.purpose))
                .collect(Collectors.groupingBy(Entry::day, TreeMap::new, Collectors.toList()));
        for (List<Entry> day : days.values()) {
            for (Entry it : day) {
                if (it.pledge == null) {
                    unfunded.add(it.amount);
                } else {
                    cash.merge(it.pledge, it.receipt ? it.amount : -it.amount, Long::sum);
                }
            }
            // A charge is the index of a pledge, the index of an expense and an amount.
            for (int i = charges.size() - 1; i >= 0; i--) {
                long[] charge = charges.get(i);
                Pledge pledge = pledges.get((int) charge[0]);
                long back = Math.min(charge[2], Math.max(0, -cash.get(pledge)));
                charge[2] -= back;
                cash.merge(pledge, back, Long::sum);
                unfunded.set((int) charge[1], unfunded.get((int) charge[1]) + back);
            }
            for (int expense = 0; expense < unfunded.size(); expense++) {
                for (Map.Entry<Pledge, Long> part :
                        split(unfunded.get(expense), cash).entrySet()) {
                    charges.add(new long[] {pledges.indexOf(part.getKey()), expense, part.getValue()});
                    cash.merge(part.getKey(), -part.getValue(), Long::sum);
                    unfunded.set(expense, unfunded.get(expense) - part.getValue());
                }
            }
        }
        charges.forEach(it -> shares.merge(pledges.get((int) it[0]), it[2], Long::sum));
    }

    private static Map<Pledge, Long> split(long amount, Map<Pledge, Long> cash) {
        List<Pledge> payers =
                cash.keySet().stream().filter(it -> cash.get(it) > 0).toList();
        long total = payers.stream().mapToLong(cash::get).sum();
        long covered = Math.min(amount, total);
        Map<Pledge, Long> parts = new HashMap<>();
        payers.forEach(it -> parts.put(it, covered * cash.get(it) / total));
        long rest = covered - parts.values().stream().mapToLong(it -> it).sum();
        payers.stream()
                .sorted(Comparator.comparing(it -> -(covered * cash.get(it) % total)))
                .limit(rest)
                .forEach(it -> parts.merge(it, 1L, Long::sum));
        return parts;
    }
}

package org.hito.finance.yearend;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** The books of an invented cluster from October to March, kept by plain addition. They share no code with the finance module. */
final class TrueBooks {

    static final long MILLION = 1_000_000;

    /** The province funds an old and a new agreement, and the city funds operations and a project that ends in December. */
    enum Fund {
        OLD(0, "Convenio anterior"),
        NEW(0, "Convenio nuevo"),
        CITY(1, "Aporte anual"),
        PROJECT(1, "Aporte al proyecto");

        final int funder;
        final String purpose;

        Fund(int funder, String purpose) {
            this.funder = funder;
            this.purpose = purpose;
        }
    }

    enum Kind {
        RECEIPT,
        EXPENSE,
        REFUND,
        TRANSFER
    }

    /** A transfer goes from the old agreement to the new one. */
    record Event(int number, Kind kind, Fund fund, LocalDate day, long amount, String payee) {

        /** How it changes the cash of a fund. */
        long change(Fund of) {
            if (kind == Kind.TRANSFER && of == Fund.NEW) {
                return amount;
            }
            if (fund != of) {
                return 0;
            }
            return kind == Kind.RECEIPT ? amount : -amount;
        }
    }

    record Figures(long received, long spent, long balance, long outstanding) {}

    private static final List<String> PAYEES =
            List.of("Imprenta Sol", "Hotel La Ceiba", "Consultores Andinos", "Transportes Ruiz");

    final LocalDate october;
    final LocalDate newAgreement;
    final boolean transferOnTop;
    final Map<Fund, Long> pledged = new EnumMap<>(Fund.class);
    final List<Event> events = new ArrayList<>();
    private final Random random;

    /** @param year that of October */
    TrueBooks(Random random, int year) {
        this.random = random;
        this.october = LocalDate.of(year, 10, 1);
        this.newAgreement = day(70, 100);
        this.transferOnTop = random.nextBoolean();
        Stream.of(Fund.values())
                .forEach(it -> pledged.put(it, (it == Fund.PROJECT ? 20 : 40 + 10L * random.nextInt(4)) * MILLION));
        receive(Fund.OLD, day(0, 5), 30);
        receive(Fund.OLD, day(60, 95), 10 * random.nextInt(2));
        receive(Fund.CITY, day(0, 5), 20);
        receive(Fund.CITY, day(80, 150), 10);
        receive(Fund.PROJECT, day(0, 5), 15);
        receive(Fund.PROJECT, day(86, 110), 5 * random.nextInt(2));
        LocalDate firstOfNew = newAgreement.plusDays(random.nextInt(10));
        receive(Fund.NEW, firstOfNew, 20);
        receive(Fund.NEW, day(125, 180), 10 * random.nextInt(2));
        LocalDate moved = day(105, 120);
        spend(Fund.OLD, october.plusDays(6), moved, 6);
        spend(Fund.CITY, october.plusDays(6), october.plusDays(181), 4);
        spend(Fund.PROJECT, october.plusDays(6), october.plusDays(120), 4);
        spend(Fund.NEW, firstOfNew, october.plusDays(181), 5);
        add(Kind.TRANSFER, Fund.OLD, moved, (2 + random.nextInt(3)) * MILLION, "");
        add(
                Kind.REFUND,
                random.nextBoolean() ? Fund.CITY : Fund.PROJECT,
                day(88, 135),
                (1 + random.nextInt(3)) * MILLION,
                "");
        events.sort(Comparator.comparing(Event::day).thenComparing(Event::number));
    }

    Figures figures(Fund fund) {
        long balance = events.stream().mapToLong(it -> it.change(fund)).sum();
        long spent = sum(fund, Kind.EXPENSE);
        long paid = sum(fund, Kind.RECEIPT) + (fund == Fund.NEW && !transferOnTop ? sum(Fund.OLD, Kind.TRANSFER) : 0);
        return new Figures(balance + spent, spent, balance, fund == Fund.PROJECT ? 0 : pledged.get(fund) - paid);
    }

    private long sum(Fund fund, Kind kind) {
        return events.stream()
                .filter(it -> it.fund() == fund && it.kind() == kind)
                .mapToLong(Event::amount)
                .sum();
    }

    private void receive(Fund fund, LocalDate day, int millions) {
        if (millions > 0) {
            add(Kind.RECEIPT, fund, day, millions * MILLION, "");
        }
    }

    /** Few distinct amounts make equal payments likely, also beside the refund and the transfer. */
    private void spend(Fund fund, LocalDate from, LocalDate to, int times) {
        for (int i = 0; i < times; i++) {
            add(
                    Kind.EXPENSE,
                    fund,
                    from.plusDays(random.nextInt((int) ChronoUnit.DAYS.between(from, to) + 1)),
                    (1 + random.nextInt(5)) * MILLION / 2,
                    PAYEES.get(random.nextInt(PAYEES.size())));
        }
    }

    private void add(Kind kind, Fund fund, LocalDate day, long amount, String payee) {
        events.add(new Event(100 + events.size(), kind, fund, day, amount, payee));
    }

    private LocalDate day(int first, int last) {
        return october.plusDays(first + random.nextInt(last - first + 1));
    }
}

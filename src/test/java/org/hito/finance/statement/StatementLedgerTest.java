package org.hito.finance.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.finance.statement.StatementLedger.Pledge;
import org.junit.jupiter.api.Test;

/**
 * Checks that funders' financial statements add up to the ledger, on generated data in which three funders each
 * contribute to two projects.
 */
class StatementLedgerTest {

    private static final LocalDate START = LocalDate.of(2027, 1, 1);
    private static final List<UUID> PROJECTS = List.of(new UUID(1, 0), new UUID(1, 1));
    private static final List<Pledge> PLEDGES =
            IntStream.range(0, 6).mapToObj(it -> pledge(it, null)).toList();
    private static final StatementScope ALL = period(null, null);
    private static final int HISTORIES = 300;
    private static final int DAYS = 20;

    @Test
    void theStatementsAddUpToTheLedger() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = new History(seed, DAYS);
            List<StatementAccount> accounts = history.statementLedger.accounts(PLEDGES, ALL);
            for (int project = 0; project < 2; project++) {
                long cash = 0;
                long charged = 0;
                for (int i = project; i < PLEDGES.size(); i += 2) {
                    // units() fails if a history in whole pesos has produced cents
                    long share = history.units(accounts.get(i).spentByProjects());
                    assertThat(share).as("seed %d", seed).isBetween(0L, history.cash[i]);
                    assertThat(history.units(accounts.get(i).balance())).isEqualTo(history.cash[i] - share);
                    cash += history.cash[i];
                    charged += share;
                }
                assertThat(charged).as("seed %d", seed).isEqualTo(Math.min(cash, history.shared[project]));
                assertThat(history.units(history.statementLedger.unfunded(PROJECTS.get(project), ALL)))
                        .isEqualTo(history.shared[project] - charged);
            }
        }
    }

    @Test
    void adjacentPeriodsAddUpAndLaterEntriesLeaveTheFirstUnchanged() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            int days = 1 + seed % (DAYS - 1);
            StatementLedger statementLedger = new History(seed, DAYS).statementLedger;
            List<StatementAccount> first = statementLedger.accounts(PLEDGES, period(null, START.plusDays(days - 1)));
            List<StatementAccount> second = statementLedger.accounts(PLEDGES, period(START.plusDays(days), null));
            List<StatementAccount> whole = statementLedger.accounts(PLEDGES, ALL);

            assertThat(first)
                    .as("seed %d", seed)
                    .isEqualTo(new History(seed, days).statementLedger.accounts(PLEDGES, ALL));
            for (int i = 0; i < PLEDGES.size(); i++) {
                assertThat(second.get(i).openingBalance())
                        .isEqualTo(first.get(i).balance());
                assertThat(second.get(i).balance()).isEqualTo(whole.get(i).balance());
                for (var amount : List.<Function<StatementAccount, BigDecimal>>of(
                        StatementAccount::received, StatementAccount::spent, StatementAccount::spentByProjects)) {
                    assertThat(amount.apply(first.get(i)).add(amount.apply(second.get(i))))
                            .isEqualByComparingTo(amount.apply(whole.get(i)));
                }
            }
        }
    }

    @Test
    void aPledgeCountsFromItsDayUntilItIsWithdrawn() {
        StatementLedger statementLedger = new StatementLedger(List.of());
        List<Pledge> withdrawn = List.of(pledge(0, START.plusDays(1)));

        assertThat(statementLedger.accounts(withdrawn, period(null, START.minusDays(1))))
                .isEmpty();
        assertThat(statementLedger.accounts(withdrawn, period(null, START))).hasSize(1);
        assertThat(statementLedger.accounts(withdrawn, period(null, START.plusDays(1))))
                .isEmpty();
    }

    private static Pledge pledge(int number, LocalDate withdrawn) {
        return new Pledge(
                new UUID(0, number),
                new UUID(3, 0),
                new UUID(2, 0),
                PROJECTS.get(number % 2),
                "Aporte",
                null,
                START,
                withdrawn,
                true,
                null,
                List.of(),
                "COP",
                BigDecimal.TEN.pow(12),
                List.of(),
                null,
                null,
                List.of(),
                false);
    }

    private static StatementScope period(LocalDate from, LocalDate to) {
        return new StatementScope(from, to, null, null);
    }

    /** Keeps its own sums, in pesos for even seeds and in cents for odd ones. */
    private static final class History {

        final long[] cash = new long[PLEDGES.size()];
        final long[] shared = new long[PROJECTS.size()];
        final int scale;
        final StatementLedger statementLedger;

        History(int seed, int days) {
            Random random = new Random(seed);
            scale = seed % 2 * 2;
            List<LedgerEntry> entries = new ArrayList<>();
            for (int step = 0; step < days * 3; step++) {
                int i = random.nextInt(PLEDGES.size());
                Pledge pledge = PLEDGES.get(i);
                long amount = 1 + random.nextLong(seed % 3 == 0 ? 200 : 9_000_000_000L);
                int kind = random.nextInt(4);
                if (kind == 0) {
                    shared[i % 2] += amount;
                    entries.add(entry(step, pledge.project(), null, -amount));
                } else {
                    long change = kind == 1 && cash[i] > 0 ? -Math.min(amount, cash[i]) : amount / 2 + 1;
                    cash[i] += change;
                    entries.add(entry(step, pledge.project(), pledge.id(), change));
                }
            }
            statementLedger = new StatementLedger(entries);
        }

        long units(BigDecimal amount) {
            return amount.movePointRight(scale).longValueExact();
        }

        private LedgerEntry entry(int step, UUID project, UUID contribution, long change) {
            return new LedgerEntry(
                    new UUID(3, step),
                    new UUID(2, 0),
                    "Iniciativa",
                    project,
                    "Proyecto",
                    contribution,
                    null,
                    null,
                    null,
                    change > 0 ? Movement.Kind.RECEIVED : Movement.Kind.SPENT,
                    START.plusDays(step / 3),
                    BigDecimal.valueOf(Math.abs(change), scale),
                    "COP",
                    null,
                    true,
                    "Concepto",
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    List.of(),
                    null,
                    Instant.EPOCH,
                    false,
                    false,
                    false);
        }
    }
}

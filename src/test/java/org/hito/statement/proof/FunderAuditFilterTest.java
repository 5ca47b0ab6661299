package org.hito.statement.proof;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static java.math.BigDecimal.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.HistoryEntry;
import org.hito.finance.statement.LineKind;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementEntry;
import org.hito.finance.statement.StatementLine;
import org.hito.statement.funder.FunderStatement;
import org.junit.jupiter.api.Test;

class FunderAuditFilterTest {

    private static final LocalDate DAY = LocalDate.of(2025, 6, 30);
    private static final UUID PLEDGE = UUID.randomUUID();
    private static final UUID PROJECT = UUID.randomUUID();
    private static final UUID EXPENSE = UUID.randomUUID();

    @Test
    void includesOwnMovementsUpToTheEndOfThePeriod() {
        String event = "actor.contribution-received";
        assertThat(includes(event, Map.of("contribution", PLEDGE, "day", DAY.minusYears(1))))
                .isTrue();
        assertThat(includes(event, Map.of("contribution", PLEDGE, "day", DAY))).isTrue();
        assertThat(includes(event, Map.of("contribution", PLEDGE, "day", DAY.plusDays(1))))
                .isFalse();
    }

    @Test
    void includesOnlyListedProjectExpensesEvenIfTheirEntriesHaveNoId() {
        String event = "project.money-spent";
        assertThat(includes(event, Map.of("project", PROJECT, "expense", EXPENSE)))
                .isTrue();
        assertThat(includes(event, Map.of("project", PROJECT, "expense", UUID.randomUUID())))
                .isFalse();
        assertThat(includes(event, Map.of("project", PROJECT, "spentOn", DAY, "concept", "Ensayos", "amount", 10)))
                .isTrue();
        assertThat(includes(event, Map.of("project", PROJECT, "spentOn", DAY, "concept", "Ensayos", "amount", 11)))
                .isFalse();
    }

    private static boolean includes(String event, Map<String, Object> data) {
        StatementLine share = new StatementLine(
                LineKind.PROJECT_SHARE,
                DAY,
                ONE,
                new StatementEntry(
                        EXPENSE, DAY, TEN, "Ensayos", null, null, null, null, List.of(), false, false, false));
        StatementAccount statementAccount = new StatementAccount(
                PLEDGE,
                UUID.randomUUID(),
                PROJECT,
                "Ensayos",
                null,
                DAY,
                true,
                null,
                List.of(),
                "COP",
                ONE,
                ZERO,
                ZERO,
                ZERO,
                ONE,
                ZERO,
                ZERO,
                ONE,
                ZERO,
                ZERO,
                List.of(share));
        FunderStatement statement = new FunderStatement(
                null,
                DAY,
                DAY,
                "",
                List.of(),
                List.of(),
                List.of(statementAccount),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null);
        return new FunderAuditFilter(statement, organisation -> true)
                .includes(new HistoryEntry("", 1, Instant.EPOCH, null, null, event, null, Map.of(), data, ""));
    }
}

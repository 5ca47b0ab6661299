package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.finance.LedgerOracle;
import org.hito.finance.LedgerOracle.Entry;
import org.hito.finance.LedgerOracle.Pledge;
import tools.jackson.databind.JsonNode;

/** Checks that an initiative's money agrees between its ledger and everything that is computed from it, and with {@link LedgerOracle}. */
final class MoneyInvariants {

    private static final List<String> OF_PLEDGE = List.of("received", "spent", "outstanding", "balance");
    private static final int MONEY_SHEET = 3;
    private static final long HIGHEST_SHORT_PATH_LIMIT = 30_000_000;

    private final Chamber chamber;
    private final JsonNode initiative;
    private final String query;
    private final List<JsonNode> projects;
    private final List<JsonNode> ledger;
    private final Map<JsonNode, Pledge> cash = new LinkedHashMap<>();
    private final LedgerOracle oracle;

    MoneyInvariants(Chamber chamber, JsonNode initiative) {
        this.chamber = chamber;
        this.initiative = initiative;
        this.query = "?initiative=" + text(initiative, "/id");
        this.projects = chamber.all("/projects" + query);
        this.ledger = chamber.all("/initiatives/" + text(initiative, "/id") + "/movements");
        Map<String, Pledge> byId = new HashMap<>();
        for (JsonNode it : chamber.all("/contributions" + query)) {
            if (!it.hasNonNull("inKind")) {
                cash.put(it, pledge(it));
                byId.put(text(it, "/id"), cash.get(it));
            }
        }
        List<Entry> entries = ledger.stream()
                .filter(is("/cash", "true"))
                .map(it -> new Entry(
                        byId.get(text(it, "/contribution")),
                        project(it.path("project")),
                        is("/kind", "RECEIVED").test(it),
                        LocalDate.parse(text(it, "/day")),
                        amount(it, "amount"),
                        it.path("additional").asBoolean()))
                .toList();
        this.oracle = new LedgerOracle(List.copyOf(cash.values()), entries, this::hasEnded, chamber.today());
    }

    void check() {
        List<JsonNode> table = chamber.read("/tables/contributions.json" + query)
                .path("items")
                .valueStream()
                .toList();
        cash.forEach((contribution, pledge) -> {
            Map<String, Long> expected = Map.of(
                    "received",
                    oracle.received(pledge),
                    "spent",
                    oracle.spent(pledge),
                    "outstanding",
                    oracle.outstanding(pledge),
                    "balance",
                    is("/leftOver/fate", "RETURNED_TO_GIVER", "HANDED_OVER").test(contribution)
                            ? 0
                            : oracle.balance(pledge));
            assertFigures(
                    "the pledge " + text(contribution, "/purpose"),
                    contribution,
                    pledge.currency(),
                    expected,
                    OF_PLEDGE);
            for (JsonNode row : Stream.concat(
                            table.stream(),
                            statement(contribution).path("contributions").valueStream())
                    .toList()) {
                if (row.path("id").equals(contribution.path("id"))) {
                    assertFigures(
                            "a table or statement with " + text(contribution, "/purpose"),
                            row,
                            pledge.currency(),
                            expected,
                            OF_PLEDGE);
                }
            }
            statement(contribution).path("projects").forEach(this::assertReleases);
        });
        Stream.concat(
                        status().valueStream(),
                        chamber.read("/tables/funding.json" + query)
                                .path("items")
                                .valueStream())
                .forEach(it -> assertFigures(
                        "the totals",
                        it,
                        text(it, "/currency"),
                        totals(text(it, "/currency")),
                        List.of("received", "spent")));
        projects.forEach(this::assertSpending);
        projects.forEach(this::assertFullGateAboveLimit);
    }

    /** Only a G2 of the full path has a score. An imported project may have passed its G2 elsewhere. */
    private void assertFullGateAboveLimit(JsonNode listed) {
        if (listed.at("/budget/released").asLong() <= HIGHEST_SHORT_PATH_LIMIT) {
            return;
        }
        JsonNode project = chamber.read("/projects/" + text(listed, "/id"));
        long execution = project.path("parts")
                .valueStream()
                .filter(is("/purpose", "EXECUTION").and(it -> it.hasNonNull("releasedAt")))
                .mapToLong(it -> it.path("amount").asLong())
                .sum();
        if (execution > HIGHEST_SHORT_PATH_LIMIT && !project.has("earlierGates")) {
            assertThat(chamber.all("/gate-decisions?project=" + text(listed, "/id")))
                    .as("the decisions that released %d to %s", execution, text(listed, "/name"))
                    .anyMatch(is("/gate", "G2").and(is("/decision", "GO")).and(it -> it.hasNonNull("score")));
        }
    }

    /** An expense in another currency counts with its value in pesos, which one of an earlier release may lack. */
    private void assertSpending(JsonNode project) {
        Predicate<JsonNode> expenses =
                is("/project", text(project, "/id")).and(is("/kind", "SPENT")).and(is("/cash", "true"));
        long valued = ledger.stream()
                .filter(expenses)
                .mapToLong(it -> it.path("pesoValue").asLong(0))
                .sum();
        long released = project.at("/budget/released").asLong();
        assertThat(project.at("/budget/spent").asLong())
                .as("spent by %s", text(project, "/name"))
                .isEqualTo(sum(expenses.and(is("/currency", "COP"))) + valued)
                .as("spent by %s, against what was released", text(project, "/name"))
                .isLessThanOrEqualTo(released);
    }

    /** The management report has the figures of the status. */
    void checkReport(byte[] report) throws IOException {
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(report))) {
            for (Row row : workbook.getSheet(MONEY_SHEET).orElseThrow().read()) {
                if (row.getCellText(0).equals(text(initiative, "/name"))) {
                    Map<String, Long> expected = totals(row.getCellText(1));
                    assertThat(Stream.of(4, 5).map(it -> units(row.getCell(it).asNumber(), row.getCellText(1))))
                            .as("received and spent in the report")
                            .containsExactly(expected.get("received"), expected.get("spent"));
                }
            }
        }
    }

    /** The totals of operations include what was given in kind, which the oracle does not know. */
    private Map<String, Long> totals(String currency) {
        Map<String, Long> totals = oracle.money(currency, null);
        Predicate<JsonNode> inKind =
                is("/cash", "false").and(is("/project", "")).and(is("/currency", currency));
        totals.merge("received", sum(inKind.and(is("/kind", "RECEIVED"))), Long::sum);
        totals.merge("spent", sum(inKind.and(is("/kind", "SPENT"))), Long::sum);
        return totals;
    }

    private long sum(Predicate<JsonNode> entries) {
        return ledger.stream()
                .filter(entries)
                .mapToLong(it -> amount(it, "amount"))
                .sum();
    }

    private void assertReleases(JsonNode inStatement) {
        assertThat(inStatement
                        .path("releases")
                        .valueStream()
                        .mapToLong(it -> it.path("amount").asLong())
                        .sum())
                .as("releases of %s in a statement", text(inStatement, "/name"))
                .isEqualTo(projects.get(project(inStatement.path("id")))
                        .at("/budget/released")
                        .asLong());
    }

    private JsonNode status() {
        return chamber.read("/initiatives/" + text(initiative, "/id") + "/status")
                .path("money");
    }

    private JsonNode statement(JsonNode contribution) {
        return chamber.read("/actors/" + text(contribution, "/organisation/id") + "/statement" + query);
    }

    private Pledge pledge(JsonNode it) {
        long amount = is("/status", "WITHDRAWN").test(it) ? 0 : amount(it, "amount");
        return new Pledge(
                cash.size(),
                project(it.path("project")),
                text(it, "/purpose"),
                text(it, "/currency"),
                amount,
                chamber.today(),
                null,
                amount(it, "writtenOff"));
    }

    /** The project's index, or -1 for none. */
    private int project(JsonNode id) {
        int index = projects.stream().map(it -> it.path("id")).toList().indexOf(id);
        assertThat(index >= 0 || !id.isString())
                .as("the project %s of a pledge or entry exists", id)
                .isTrue();
        return index;
    }

    private boolean hasEnded(int project) {
        return is("/status", "CLOSED", "KILLED").test(project < 0 ? initiative : projects.get(project));
    }

    private static void assertFigures(
            String what, JsonNode actual, String currency, Map<String, Long> expected, List<String> fields) {
        fields.forEach(field -> assertThat(amount(actual, field, currency))
                .as("%s of %s: %s", field, what, actual)
                .isEqualTo(expected.get(field)));
    }

    private static long amount(JsonNode record, String field) {
        return amount(record, field, text(record, "/currency"));
    }

    private static long amount(JsonNode record, String field, String currency) {
        return units(record.required(field).decimalValue(), currency);
    }

    /** Whole pesos, in which shared expenses are divided, and cents of other currencies. */
    private static long units(BigDecimal amount, String currency) {
        return amount.movePointRight(currency.equals("COP") ? 0 : 2).longValueExact();
    }
}

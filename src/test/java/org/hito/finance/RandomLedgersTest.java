package org.hito.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.testing.ShownMoney.assertShown;
import static org.hito.testing.ShownMoney.written;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.finance.LedgerOracle.Entry;
import org.hito.finance.LedgerOracle.Pledge;
import org.hito.journey.DownloadedText;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/**
 * Enters the same random pledges, receipts and expenses twice, in different orders, and once with mistakes that are
 * corrected or annulled. Every page, file and table must then show the totals that {@link LedgerOracle} computes.
 */
@HitoTest
@AtDepth(Depth.CI)
class RandomLedgersTest {

    /** In the order of the report's columns. */
    private static final List<String> REPORTED =
            List.of("needed", "pledged", "received", "spent", "gap", "overdue", "projectFunds");

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private LedgerOracle oracle;
    private List<String> projects;
    private List<JsonNode> funders;
    private final Map<Pledge, String> ids = new HashMap<>();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Depth.of(2, 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void totalsLedgerAndStatementsMatchTheOracleInAnyOrder(int seed) throws IOException {
        for (boolean mistakes : List.of(false, true)) {
            money = new MoneyFixture(context);
            oracle = new LedgerOracle(new Random(seed), money.today);
            play(new Random(seed * 31L + (mistakes ? 1 : 0)), mistakes);

            assertTotals();
            assertContributions();
            assertLedger();
            assertStatements();
            assertThat(money.differences()).isEmpty();
        }
    }

    private void play(Random random, boolean mistakes) {
        projects = Stream.generate(money::project).limit(LedgerOracle.PROJECTS).toList();
        funders = Stream.generate(() -> money.organisation("ACADEMIA"))
                .limit(LedgerOracle.FUNDERS)
                .toList();
        List<Runnable> corrections = new ArrayList<>();
        for (Pledge pledge : shuffled(oracle.pledges, random)) {
            boolean wrong = mistakes && random.nextInt(3) == 0;
            String id = enter(pledge, wrong ? pledge.amount() * 10 : pledge.amount());
            ids.put(pledge, id);
            if (wrong) {
                String twice = enter(pledge, pledge.amount());
                corrections.add(() -> money.annul(200, "contribution", twice));
                corrections.add(() -> money.correct(200, "contribution", id, "amount", pledge.amount()));
            }
            if (pledge.rescheduled() != null) {
                money.reschedule(200, id, pledge.rescheduled());
            }
            if (pledge.writtenOff() > 0) {
                money.writeOff(200, id, pledge.writtenOff());
            }
        }
        Deque<Entry> waiting = new ArrayDeque<>(shuffled(oracle.entries, random));
        Map<Pledge, Long> unspent = new HashMap<>();
        while (!waiting.isEmpty()) {
            Entry entry = waiting.remove();
            long left = unspent.getOrDefault(entry.pledge(), 0L) + (entry.receipt() ? entry.amount() : -entry.amount());
            if (entry.pledge() != null && left < 0) {
                waiting.add(entry);
            } else {
                unspent.put(entry.pledge(), left);
                enter(entry, mistakes ? random.nextInt(4) : 0, corrections);
            }
        }
        money.setProject(
                projects.get(LedgerOracle.ENDED), "status = 'CLOSED', ended_at = past_change() - interval '1 day'");
        shuffled(corrections, random).forEach(Runnable::run);
    }

    private String enter(Pledge pledge, long amount) {
        return money.pledge(
                amount,
                "project",
                pledge.project() < 0 ? "INITIATIVE" : projects.get(pledge.project()),
                "contributor",
                funders.get(pledge.funder()).path("name").asString(),
                "purpose",
                pledge.purpose(),
                "currency",
                pledge.currency(),
                "due",
                pledge.due());
    }

    /** Mistake 1 is a wrong amount and day, and mistake 2 a second entry. Neither breaks a limit until it is put right. */
    private void enter(Entry entry, int mistake, List<Runnable> corrections) {
        if (mistake == 1) {
            String id = enter(entry, money.today, entry.receipt() ? entry.amount() * 10 : entry.amount() / 2);
            corrections.add(() -> money.correct(200, "movement", id, "amount", entry.amount(), "day", entry.day()));
            return;
        }
        enter(entry, entry.day(), entry.amount());
        if (mistake == 2 && (entry.receipt() || entry.pledge() == null)) {
            String id = enter(entry, entry.day(), entry.amount());
            corrections.add(() -> money.annul(200, "movement", id));
        }
    }

    private String enter(Entry entry, LocalDate day, long amount) {
        if (entry.pledge() == null) {
            return money.spendShared(projects.get(entry.project()), amount, "spentOn", day, "budgetLine", "Ferias");
        }
        String pledge = ids.get(entry.pledge());
        if (!entry.receipt() && entry.project() >= 0 && !entry.currency().equals("COP")) {
            return money.spend(pledge, amount, "day", day, "pesoValue", Math.max(1, entry.amount()));
        }
        return entry.receipt() ? money.receive(pledge, amount, "day", day) : money.spend(pledge, amount, "day", day);
    }

    private void assertTotals() throws IOException {
        assertOverviewAndReport();
        String page = "/initiatives/" + money.stage.initiative() + "/funding";
        int current = money.today.getYear();
        for (Integer year : Arrays.asList(null, current - 2, current - 1, current, current + 1)) {
            String query = year == null ? "" : "?year=" + year;
            String html = money.page(page + (year == null ? "?year=all" : year == current ? "" : query));
            assertThat(money.get(money.path() + "/status" + query).path("money"))
                    .isNotEmpty()
                    .allSatisfy(it -> {
                        String currency = it.path("currency").asString();
                        assertFields(it, oracle.money(currency, year));
                        assertShown(html, currency, oracle.money(currency, year));
                    });
            JsonNode lines =
                    money.get(money.path() + "/funding/budget-lines" + query).path("items");
            assertThat(sum(lines, "projects") + sum(lines, "operations"))
                    .isEqualTo(oracle.sum(
                            it -> !it.receipt() && (year == null || it.day().getYear() == year)));
        }
        assertThat(table("funding")).isNotEmpty().allSatisfy(row -> {
            String currency = row.path("currency").asString();
            assertFields(row, oracle.money(currency, null));
            assertThat(row.path("projectSpent").asLong())
                    .isEqualTo(oracle.sum(it ->
                            !it.receipt() && it.project() >= 0 && it.currency().equals(currency)));
        });
        assertThat(sum(table("projects"), "spent"))
                .as("each dollar was valued at one peso")
                .isEqualTo(oracle.sum(it -> !it.receipt() && it.project() >= 0));
    }

    /** The director reads only this initiative, so the report's totals are its own. */
    private void assertOverviewAndReport() throws IOException {
        int current = money.today.getYear();
        String overview = money.page("/initiatives/" + money.stage.initiative());
        String[] reports = money.page("/reports").split("data-period=\"all\"", 2);
        String pdf = DownloadedText.of(download("/api/portfolio/report")).replaceAll("\\s+", " ");
        byte[] workbook = download("/api/portfolio/report?format=xlsx");
        assertThat(overview).contains("Recursos de operación de " + current);
        for (String currency :
                oracle.pledges.stream().map(Pledge::currency).distinct().toList()) {
            Map<String, Long> year = oracle.money(currency, current);
            Map<String, Long> all = oracle.money(currency, null);
            assertShown(overview, currency, year);
            assertShown(reports[0], currency, year);
            assertShown(reports[1], currency, all);
            assertThat(pdf).containsSubsequence("Recursos de todos los años", printed(currency, all));
            // The PDF leaves out a table of zeros, with its heading.
            if (!printed(currency, year).isBlank()) {
                assertThat(pdf)
                        .containsSubsequence(
                                "Recursos de " + current, printed(currency, year), "Recursos de todos los años");
            }
            assertCells(sheet(workbook, 3), 1, currency, all, "Todos los años");
            assertCells(sheet(workbook, 10), 0, currency, all, "Todos los años");
            assertCells(sheet(workbook, 13), 1, currency, year, String.valueOf(current));
            assertCells(sheet(workbook, 14), 0, currency, year, String.valueOf(current));
        }
        assertThat(sheet(workbook, 15).stream()
                        .skip(1)
                        .mapToLong(it -> it.getCell(3)
                                .asNumber()
                                .add(it.getCell(4).asNumber())
                                .longValue())
                        .sum())
                .isEqualTo(oracle.sum(it -> !it.receipt() && it.day().getYear() == current));
        long shared = oracle.sum(it -> it.pledge() == null && it.day().getYear() == current);
        if (shared > 0) {
            assertThat(reports[0]).containsSubsequence("Ferias", written(shared) + " COP");
            assertThat(pdf).contains("Ferias COP 0 " + written(shared));
        }
    }

    private static String printed(String currency, Map<String, Long> figures) {
        List<Long> operating = REPORTED.subList(0, REPORTED.indexOf("overdue")).stream()
                .filter(figures::containsKey)
                .map(figures::get)
                .toList();
        // The PDF leaves out a row of zeros.
        return operating.stream().allMatch(it -> it == 0)
                ? " "
                : operating.stream().map(it -> written(it)).collect(Collectors.joining(" ", currency + " ", " "));
    }

    /** @param first the column of the currency */
    private static void assertCells(
            List<Row> rows, int first, String currency, Map<String, Long> figures, String year) {
        assertThat(rows)
                .filteredOn(it -> it.getCellText(first).equals(currency))
                .singleElement()
                .satisfies(row -> {
                    figures.forEach((field, value) -> assertThat(row.getCell(first + 1 + REPORTED.indexOf(field))
                                    .asNumber())
                            .as(field)
                            .isEqualByComparingTo(BigDecimal.valueOf(value)));
                    assertThat(row.getCellText(first + 1 + REPORTED.size())).isEqualTo(year);
                });
    }

    private void assertContributions() {
        JsonNode rows = table("contributions");
        assertThat(rows).hasSameSizeAs(oracle.pledges);
        for (Pledge pledge : oracle.pledges) {
            String id = ids.get(pledge);
            assertFields(money.contribution(id), figures(pledge));
            assertFields(withId(rows, id), figures(pledge));
            assertThat(money.page("/contributions/" + id))
                    .contains("data-money=\"balance\">" + written(oracle.balance(pledge)) + " ")
                    .contains("data-money=\"outstanding\">" + written(oracle.outstanding(pledge)) + " ");
        }
        assertThat(sum(rows, "pledged"))
                .isEqualTo(sum(table("funding"), "pledged") + sum(table("funding"), "projectFunds"));
    }

    private void assertLedger() throws IOException {
        List<String> expected = oracle.entries.stream()
                .map(it -> (it.receipt() ? "RECEIVED " : "SPENT ") + it.day() + " " + it.amount())
                .toList();
        JsonNode listed = money.get(money.path() + "/movements?limit=200").path("items");
        assertThat(lines(listed, "day")).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(lines(table("movements"), "date")).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(sum(table("receipts"), "amount")).isEqualTo(oracle.sum(Entry::receipt));
        assertThat(sum(table("expenses"), "amount")).isEqualTo(oracle.sum(it -> !it.receipt()));
        String page = "/initiatives/" + money.stage.initiative() + "/movements";
        long spent = oracle.sum(
                it -> !it.receipt() && it.project() >= 0 && it.currency().equals("COP"));
        assertThat(money.page(page)).contains("data-total=\"PROJECTS spent COP\">" + written(spent) + " COP");
        List<Row> rows = sheet(page + "?export=xlsx", 0);
        assertThat(rows).hasSize(expected.size() + 1);
        assertThat(rows.stream()
                        .skip(1)
                        .mapToLong(it ->
                                it.getCellAsNumber(7).orElse(BigDecimal.ZERO).longValue())
                        .sum())
                .isEqualTo(oracle.sum(Entry::receipt));
    }

    private void assertStatements() throws IOException {
        for (Pledge pledge : oracle.pledges) {
            assertFields(
                    withId(money.get(statement(pledge.funder())).path("contributions"), ids.get(pledge)),
                    figures(pledge));
        }
        List<Pledge> own = oracle.pledges.stream()
                .filter(it -> it.funder() == 0 && it.currency().equals("COP"))
                .toList();
        long balance = own.stream().mapToLong(oracle::balance).sum();
        long outstanding = own.stream().mapToLong(oracle::outstanding).sum();
        assertThat(DownloadedText.of(download(statement(0) + ".pdf"))).contains(written(balance), written(outstanding));
        Row cash = sheet(statement(0) + ".xlsx", 1).get(1);
        assertThat(cash.getCell(2).asNumber().longValue()).isEqualTo(outstanding);
        assertThat(cash.getCell(7).asNumber().longValue()).isEqualTo(balance);
    }

    private Map<String, Long> figures(Pledge pledge) {
        return Map.of(
                "received", oracle.received(pledge),
                "spent", oracle.spent(pledge),
                "writtenOff", pledge.writtenOff(),
                "outstanding", oracle.outstanding(pledge),
                "balance", oracle.balance(pledge));
    }

    private static void assertFields(JsonNode actual, Map<String, Long> expected) {
        expected.forEach((field, value) -> assertThat(actual.required(field).decimalValue())
                .as("%s of %s", field, actual)
                .isEqualByComparingTo(BigDecimal.valueOf(value)));
    }

    private String statement(int funder) {
        return "/api/actors/" + funders.get(funder).path("id").asString() + "/statement";
    }

    private JsonNode table(String name) {
        return money.get("/api/tables/" + name + ".json?initiative=" + money.stage.initiative())
                .path("items");
    }

    private List<Row> sheet(String path, int index) throws IOException {
        return sheet(download(path), index);
    }

    private static List<Row> sheet(byte[] file, int index) throws IOException {
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
            return workbook.getSheet(index).orElseThrow().read();
        }
    }

    private byte[] download(String path) {
        As as = money.api.as();
        UUID director = money.stage.director();
        return Answer.bytes(
                money.api.mvc(),
                200,
                MockMvcRequestBuilders.get(path)
                        .with(path.startsWith("/api") ? as.person(director) : as.visitor(director)));
    }

    private static JsonNode withId(JsonNode rows, String id) {
        return rows.valueStream()
                .filter(it -> it.path("id").asString().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> lines(JsonNode rows, String day) {
        return rows.valueStream()
                .map(it -> it.path("kind").asString() + " " + it.path(day).asString() + " "
                        + it.path("amount").asLong())
                .toList();
    }

    private static long sum(JsonNode rows, String field) {
        return rows.valueStream().mapToLong(it -> it.required(field).asLong()).sum();
    }

    private static <T> List<T> shuffled(List<T> items, Random random) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }
}

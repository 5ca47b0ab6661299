package org.hito.finance.yearend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.MoneyFixture;
import org.hito.finance.yearend.TrueBooks.Event;
import org.hito.finance.yearend.TrueBooks.Fund;
import org.hito.finance.yearend.TrueBooks.Kind;
import tools.jackson.databind.JsonNode;

/** Enters the true books in Hito in a random order, and answers every question truthfully. She corrects nothing that Hito books without asking. */
final class Bookkeeper {

    private static final Pattern ROW = Pattern.compile("[fF]ila (\\d+)");
    private static final int MAX_PASSES = 6;

    final Map<Fund, String> pledges = new EnumMap<>(Fund.class);
    final List<String> log = new ArrayList<>();
    private final MoneyFixture money;
    private final TrueBooks books;
    private final Random random;
    private final List<String> funders;
    final String project;
    private boolean projectEnded;

    Bookkeeper(MoneyFixture money, TrueBooks books, Random random) {
        this.money = money;
        this.books = books;
        this.random = random;
        this.funders = List.of("Gobernación " + money.stage.initiative(), "Alcaldía " + money.stage.initiative());
        this.project = money.project();
        Stream.of(Fund.OLD, Fund.CITY, Fund.PROJECT).forEach(this::pledge);
    }

    /** Work that Hito refuses for now, such as an expense before its receipt, is done again after the rest. */
    void work() {
        List<BooleanSupplier> work = new ArrayList<>();
        BookFile.of(books, funders, random).forEach(file -> work.add(() -> importFile(file)));
        books.events.stream()
                .filter(it -> it.kind() == Kind.REFUND || it.kind() == Kind.TRANSFER)
                .forEach(it -> work.add(() -> giveBack(it)));
        work.add(this::endProject);
        Collections.shuffle(work, random);
        for (int pass = 0; pass < MAX_PASSES && !work.isEmpty(); pass++) {
            work.removeIf(BooleanSupplier::getAsBoolean);
        }
        assertThat(work).as("work that Hito kept refusing: %s", log).isEmpty();
    }

    private String pledge(Fund fund) {
        return pledges.computeIfAbsent(
                fund,
                it -> money.pledge(
                        books.pledged.get(fund),
                        "contributor",
                        funders.get(fund.funder),
                        "purpose",
                        fund.purpose,
                        "project",
                        fund == Fund.PROJECT ? project : "INITIATIVE",
                        "pledgedOn",
                        fund == Fund.NEW ? books.newAgreement : books.october,
                        "due",
                        books.october.plusMonths(fund == Fund.NEW ? 8 : 2)));
    }

    private boolean endProject() {
        money.setProject(project, "status = 'KILLED', ended_at = past_change()");
        projectEnded = true;
        return true;
    }

    private boolean importFile(BookFile file) {
        file.rows().stream().filter(it -> it.event() != null).forEach(it -> pledge(it.fund()));
        Map<String, String> answers = new HashMap<>();
        JsonNode preview = answered(file, answers);
        List<JsonNode> toType = rows(preview)
                .filter(it -> is(it, "NEW") && random.nextInt(6) == 0)
                .toList();
        if (toType.stream().filter(it -> type(file.row(it.path("row").asInt()))).count() > 0) {
            preview = answered(file, answers);
        }
        JsonNode report = money.confirm(preview);
        rows(report)
                .filter(it -> !is(it, "RECORDED"))
                .forEach(it -> log.add("%n%s %s %s %s"
                        .formatted(
                                file.name(),
                                file.row(it.path("row").asInt()).event(),
                                it.path("outcome").asString(),
                                it.path("problem").asString(""))));
        rows(report)
                .filter(it -> is(it, "REFUSED") && it.path("problem").asString().contains("ya terminó"))
                .forEach(it -> type(file.row(it.path("row").asInt())));
        return rows(report).allMatch(it -> is(it, "NEW") || is(it, "RECORDED"));
    }

    /** Uploads the file until nothing is left to answer. */
    private JsonNode answered(BookFile file, Map<String, String> answers) {
        Map<String, String> before;
        JsonNode preview;
        do {
            before = Map.copyOf(answers);
            preview = money.upload(
                    file.text(),
                    answers.entrySet().stream()
                            .map(it -> it.getKey() + ":" + it.getValue())
                            .toArray(String[]::new));
            preview.path("warnings")
                    .valueStream()
                    .filter(it -> it.hasNonNull("question"))
                    .forEach(it -> answers.put(it.path("question").asString(), answer(file, it)));
            if (answers.equals(before)) {
                // The books and the bank date each payment alike, so an entry of another day or amount is another
                // payment.
                rows(preview)
                        .filter(it -> is(it, "DIFFERENT"))
                        .forEach(it -> answers.put("row." + it.path("row").asInt(), "OTHER_PAYMENT"));
            }
        } while (!answers.equals(before));
        return preview;
    }

    private String answer(BookFile file, JsonNode question) {
        String key = question.path("question").asString();
        String text = question.path("text").asString();
        Matcher number = ROW.matcher(text);
        if (number.find()) {
            BookFile.Row row = file.row(Integer.parseInt(number.group(1)));
            if (key.startsWith("source.")) {
                return row.event() == null ? "LEAVE_OUT" : pledge(row.fund());
            }
            return row.event() == null ? "LEAVE_OUT" : "ENTRY";
        }
        if (key.equals("contribution") || key.startsWith("source.")) {
            Set<Fund> funds = file.rows().stream()
                    .filter(it -> it.event() != null && it.fund().funder == 0)
                    .map(BookFile.Row::fund)
                    .collect(Collectors.toSet());
            return funds.size() == 1 ? pledge(funds.iterator().next()) : "EACH";
        }
        return switch (key.replaceFirst("\\..*", "")) {
            case "amounts" -> "SIGNED";
            case "dateOrder" -> "DMY";
            case "legs", "rows" -> "ALL";
            default -> throw new AssertionError("No answer to " + question + " about " + file.text());
        };
    }

    /** Types a receipt or an expense in her own words. */
    private boolean type(BookFile.Row row) {
        Event event = row.event();
        if (event == null || event.kind() == Kind.REFUND || event.kind() == Kind.TRANSFER) {
            return false;
        }
        Map<String, Object> data = money.entryData(event.amount(), "day", event.day(), "concept", "Anotado a mano");
        if (projectEnded && event.fund() == Fund.PROJECT) {
            data.put("grounds", "La factura llegó tarde");
        }
        if (event.kind() == Kind.EXPENSE) {
            data.put("payee", event.payee());
        }
        return send(event, event.kind() == Kind.RECEIPT ? "receipts" : "spendings", Map.of("data", data));
    }

    /** Records the refund or the transfer. The form asks whether the payment is in the ledger already. */
    private boolean giveBack(Event event) {
        Map<String, Object> body =
                new HashMap<>(Map.of("day", event.day(), "amount", event.amount(), "grounds", "Saldo no ejecutado"));
        boolean transfer = event.kind() == Kind.TRANSFER;
        if (transfer) {
            body.putAll(Map.of("to", pledge(Fund.NEW), "additional", books.transferOnTop));
        }
        money.get(money.path() + "/movements?from=%1$s&to=%1$s".formatted(event.day()))
                .path("items")
                .valueStream()
                .filter(it -> it.path("concept").asString().startsWith(transfer ? "Traslado" : "Devolución"))
                .findFirst()
                .ifPresent(it -> body.put("replaces", it.path("id").asString()));
        return send(event, transfer ? "transfers" : "refunds", body);
    }

    private boolean send(Event event, String what, Object body) {
        int status = money.api.status(
                money.stage.director(), "POST /api/contributions/" + pledge(event.fund()) + "/" + what, body);
        assertThat(status).as("%s", event).isIn(200, 409);
        log.add("%ntyped %s %d".formatted(event, status));
        return status == 200;
    }

    private static Stream<JsonNode> rows(JsonNode report) {
        return report.path("rows").valueStream();
    }

    private static boolean is(JsonNode row, String outcome) {
        return row.path("outcome").asString().equals(outcome);
    }
}

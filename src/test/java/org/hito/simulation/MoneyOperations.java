package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Operation.post;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** What people do with pledges, receipts, expenses and statements. */
final class MoneyOperations {

    private static final String PLEDGE = "/contributions/{contribution}";
    private static final Predicate<JsonNode> OUTSTANDING =
            it -> it.path("outstanding").asLong() > 0;
    private static final Predicate<JsonNode> HAS_BALANCE =
            it -> it.path("balance").asLong() > 0;

    static final List<Operation> MONEY = List.of(
            post("/contributions")
                    .form(
                            "record-contribution?initiative={initiative}",
                            it -> Map.of(
                                    "form",
                                    it.chamber.chance(85) ? "CASH" : "IN_KIND",
                                    "applied",
                                    it.chamber.chance(20)))
                    .creates("contribution")
                    .weight(5)
                    .essential(),
            post(PLEDGE + "/receipts")
                    .by(Who.TEAM)
                    .where("contribution", OUTSTANDING)
                    .form("record-receipt?about={contribution}")
                    .creates("movement")
                    .weight(6)
                    .essential(),
            post(PLEDGE + "/spendings")
                    .by(Who.TEAM)
                    .where("contribution", HAS_BALANCE)
                    .form("spend-contribution?about={contribution}")
                    .creates("movement")
                    .weight(4),
            post("/initiatives/{initiative}/expenses")
                    .by(Who.TEAM)
                    .form("record-initiative-expense?initiative={initiative}")
                    .creates("movement")
                    .weight(3),
            post("/projects/{project}/spendings")
                    .by(Who.TEAM)
                    .where("project", is("/status", "ACTIVE"))
                    .form("record-spending?about={project}")
                    .creates("movement")
                    .weight(4),
            post("/movements/{movement}/peso-value")
                    .by(Who.TEAM)
                    .where(
                            "movement",
                            is("/kind", "SPENT")
                                    .and(is("/pesoValue", ""))
                                    .and(is("/currency", "COP").negate()))
                    .form("value-expense?about={movement}"),
            post("/contributions/{application}/award")
                    .with(it -> Map.of(
                            "day",
                            it.chamber.day(it.chamber.chance(70) ? 0 : -it.chamber.between(1, 40)),
                            "amount",
                            1_000_000L * it.chamber.between(1, 15)))
                    .weight(2),
            post("/contributions/{application}/refusal")
                    .with(it -> Map.of("day", it.chamber.day(0), "grounds", it.grounds()))
                    .offeredAs("refuse"),
            post(PLEDGE + "/refunds")
                    .where("contribution", HAS_BALANCE)
                    .with(MoneyOperations::refund)
                    .creates("movement")
                    .weight(2)
                    .essential(),
            post(PLEDGE + "/transfers")
                    .where("contribution", HAS_BALANCE)
                    .with(it -> it.answers("/forms/transfer-contribution?about={contribution}", refund(it)))
                    .weight(2),
            post("/initiatives/{initiative}/movements/assign")
                    .by(Who.TEAM)
                    .where("movement", Chamber.is("/kind", "SPENT"))
                    .with(MoneyOperations::assignment)
                    .weight(2),
            post(PLEDGE + "/reschedule")
                    .where("contribution", OUTSTANDING)
                    .with(it -> Map.of("due", it.chamber.day(it.chamber.between(0, 400)), "grounds", it.grounds())),
            post(PLEDGE + "/write-off")
                    .where("contribution", OUTSTANDING)
                    .with(it -> Map.of(
                            "amount",
                            it.subject("contribution").path("outstanding").asLong() / it.chamber.between(1, 3),
                            "grounds",
                            it.grounds())),
            post("/records/write-off/{change}/annul")
                    .where("contribution", it -> it.path("writtenOff").asLong() > 0)
                    .grounds(),
            post(PLEDGE + "/withdraw")
                    .where("contribution", is("/status", "PROMISED", "SIGNED"))
                    .grounds()
                    .offeredAs("withdraw"),
            post("/records/contribution/{contribution}/annul").grounds(),
            post("/records/contribution/{contribution}/correct")
                    .with(it -> correction(
                            it,
                            it.chamber.pick(List.of(
                                    Map.of("amount", 1_000_000L * it.chamber.between(1, 50)),
                                    Map.of("form", it.chamber.oneOf("CASH", "IN_KIND")),
                                    Map.of("applied", true, "decisionDue", it.chamber.day(30)),
                                    Map.of(
                                            "contributor",
                                            it.chamber.pick(
                                                    it.chamber.chance(50) ? Answers.FIRMS : Answers.FUNDERS)))))),
            post("/records/movement/{movement}/annul").grounds(),
            post("/records/movement/{movement}/correct")
                    .with(it -> correction(it, Map.of("amount", 50_001L * it.chamber.between(1, 200)))),
            post("/initiatives/{initiative}/closed-years")
                    .by(Who.DIRECTOR)
                    .with(it -> Map.of("year", it.chamber.today().getYear() - it.chamber.between(1, 2)))
                    .creates("closed-year"),
            // A task's form has no field for the reasons to change a closed year.
            post("/records/closed-year/{closing}/annul")
                    .by(Who.ANY_DIRECTOR)
                    .when(MoneyOperations::chooseClosedYear)
                    .grounds()
                    .remedy(),
            post("/actors/{contribution/organisation/id}/statements")
                    .by(Who.DIRECTOR)
                    .with(it -> Map.of(
                            "initiative", it.id("initiative"), "from", it.chamber.day(-365), "to", it.chamber.day(-1)))
                    .creates("statement"));

    private MoneyOperations() {}

    private static Map<String, ?> refund(Attempt attempt) {
        return Map.of(
                "amount",
                Math.max(1, attempt.subject("contribution").path("balance").asLong() / attempt.chamber.between(1, 4)),
                "day",
                attempt.chamber.day(attempt.chamber.chance(70) ? 0 : -attempt.chamber.between(1, 40)),
                "grounds",
                attempt.grounds());
    }

    private static Object assignment(Attempt attempt) {
        String action = attempt.chamber.chance(20) ? "NONE" : attempt.id("action");
        return Map.of("movements", List.of(attempt.id("movement")), "action", action, "grounds", attempt.grounds());
    }

    private static Object correction(Attempt attempt, Map<String, ?> data) {
        return Map.of("data", data, "grounds", attempt.grounds());
    }

    private static boolean chooseClosedYear(Attempt attempt) {
        List<Chamber.Entered> closings = attempt.chamber.entered.stream()
                .filter(it -> it.type().equals("closed-year"))
                .toList();
        Chamber.Entered closing = attempt.chamber.pick(closings);
        attempt.variable("closing", closing.id());
        return true;
    }
}

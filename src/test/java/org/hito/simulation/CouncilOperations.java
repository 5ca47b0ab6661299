package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;
import static org.hito.simulation.Operation.delete;
import static org.hito.simulation.Operation.post;
import static org.hito.simulation.Operation.put;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** What people do to councils, their votes and their conditions. */
final class CouncilOperations {

    private static final String ROUND = "/rounds/{round}";
    private static final String BODY = "/bodies/{body}";
    private static final String SEAT = BODY + "/seats/{seat}";
    private static final Predicate<JsonNode> OPEN = is("/status", "OPEN");
    private static final Predicate<JsonNode> ACTIVE = is("/retiredOn", "");

    private static final Predicate<JsonNode> RECORDED = is("/ballot/way", "PHONE", "HAND");

    static final List<Operation> VOTES = List.of(
            onOpenRound("/recall", Who.DIRECTOR).grounds().weight(8),
            onOpenRound("/adjourn", Who.CHAIR).groundsAndMaybeUntil(25, 60).offeredAs("adjourn"),
            post(ROUND + "/resume")
                    .by(Who.CHAIR)
                    .when(CouncilOperations::chooseAdjourned)
                    .offeredAs("resume")
                    .weight(3)
                    .essential()
                    .remedy(),
            onOpenRound("/close", Who.CHAIR).grounds().offeredAs("close"),
            onOpenRound("/remind", Who.CHAIR).weight(3),
            onOpenRound("/remind", Who.OFFICER),
            onOpenRound("/deadline", Who.CHAIR)
                    .with(it -> Map.of("date", it.chamber.day(it.chamber.between(1, 12)), "grounds", it.grounds())),
            onOpenRound("/questions", Who.MEMBER)
                    .with(it -> Map.of("text", it.grounds()))
                    .offeredAs("ask")
                    .then(post(ROUND + "/questions/{question}/answer")
                            .by("{initiative/director}")
                            .with(it -> Map.of("text", it.grounds()))),
            onOpenRound("/recusals", Who.MEMBER).grounds().weight(3),
            onOpenRound("/recusals", Who.MEMBER)
                    .with(it -> Map.of("seat", it.id("voter"), "grounds", it.grounds()))
                    .weight(2),
            onOpenRound("/recusals/{claim}/ruling", Who.CHAIR)
                    .where("voter", it -> !it.path("claims").isEmpty())
                    .with(it -> Map.of("ruling", it.chamber.oneOf("UPHELD", "DISMISSED"), "grounds", it.grounds()))
                    .weight(2)
                    .remedy(),
            onOpenRound("/phoned-votes", Who.ANY_SECRETARY)
                    .with(it -> Map.of(
                            "seat",
                            it.id("voter"),
                            "vote",
                            it.chamber.oneOf("APPROVE", "RETURN"),
                            "steps",
                            RemarkSteps.choose(it, it.fill("{voter/person}")),
                            "grounds",
                            it.wordsOf(it.fill("{voter/person}"))))
                    .weight(2),
            onOpenRound("/phoned-votes", Who.ANY_SECRETARY)
                    .with(it -> Map.of(
                            "seat",
                            it.id("voter"),
                            "vote",
                            "APPROVE",
                            "grounds",
                            it.wordsOf(it.fill("{voter/person}"))))
                    .then(post(ROUND + "/phoned-votes/objection")
                            .by("{voter/person}")
                            .with(it -> Map.of("grounds", it.wordsOf(it.person())))),
            onOpenRound("/phoned-votes", Who.ANY_SECRETARY)
                    .with(it -> Map.of("seat", it.id("voter"), "vote", "APPROVE", "told", true))
                    .then(post(ROUND + "/close").by(Who.CHAIR).grounds())
                    .weight(2),
            post(ROUND + "/phoned-votes/objection")
                    .where(
                            "round",
                            OPEN.negate()
                                    .and(it -> it.path("roll").valueStream().anyMatch(RECORDED)))
                    .where("voter", RECORDED)
                    .by("{voter/person}")
                    .with(it -> Map.of("grounds", it.wordsOf(it.person())))
                    .weight(4),
            put(ROUND + "/ballot")
                    .where("round", OPEN)
                    .by("{voter/person}")
                    .with(CouncilOperations::adoption)
                    .weight(2),
            post(ROUND + "/reopen")
                    .by(Who.CHAIR)
                    .where("round", is("/status", "CLOSED").and(is("/item/kind", "STRATEGIC")))
                    .grounds()
                    .offeredAs("reopen")
                    .weight(3),
            post("/items/{round/item/id}/propose").where("round", OPEN),
            post("/items/{round/item/id}/propose").where("round", OPEN).then(delete("/items/{round/item/id}/propose")),
            post("/decisions/{decision}/review")
                    .by(Who.CHAIR)
                    .with(it -> Map.of("date", it.chamber.day(30), "grounds", it.grounds())),
            post("/decisions/{decision}/teams")
                    .by(Who.CHAIR)
                    .where("decision", is("/kind", "STRATEGIC").and(it -> !it.hasNonNull("initiative")))
                    .with(it -> Map.of("initiatives", it.chamber.chance(75) ? List.of(it.id("initiative")) : List.of()))
                    .weight(2),
            post("/opinions/{opinion}/close")
                    .essential()
                    .by(Who.DIRECTOR)
                    .where("opinion", is("/closedAt", ""))
                    .grounds()
                    .offeredAs("close"),
            post("/conditions/{condition}/extend")
                    .by(Who.CHAIR)
                    .with(it -> Map.of("until", it.chamber.day(45), "grounds", it.grounds())),
            post("/conditions/{condition}/ask").by(Who.DIRECTOR).groundsAndMaybeUntil(25, 60),
            post("/conditions/{condition}/waive").by(Who.CHAIR).grounds().offeredAs("waive"));

    static final List<Operation> BODIES = List.of(
            post("/bodies")
                    .by(Who.ADMIN)
                    .when(it -> it.chamber.chance(40))
                    .with(it -> Map.of(
                            "kind",
                            it.chamber.oneOf("PROMOTER_COUNCIL", "COMMITTEE"),
                            "name",
                            it.chamber.unique("Consejo"))),
            onBody(post(BODY + "/seats")).with(CouncilOperations::newSeat).weight(2),
            onBody(post(BODY + "/seats"))
                    .where(
                            "body",
                            ACTIVE.and(is("/kind", "PROMOTER_COUNCIL"))
                                    .and(it -> it.path("seats").size() < 3 || !hasChair(it))
                                    .or(ACTIVE.and(it -> it.path("seats").isEmpty())))
                    .with(CouncilOperations::newSeat)
                    .remedy(),
            onBody(put(SEAT + "/holder")).with(CouncilOperations::newHolder),
            onBody(put(SEAT + "/holder"))
                    .when(it -> !Who.everybody(it.chamber).contains(it.fill("{seat/person}")))
                    .with(CouncilOperations::newHolder)
                    .weight(4)
                    .essential()
                    .remedy(),
            onBody(delete(SEAT + "/holder")),
            onBody(put(SEAT + "/substitute")).with(it -> Map.of("person", outsider(it))),
            onBody(put(SEAT + "/substitute"))
                    .with(it -> Map.of("person", outsider(it)))
                    .then(delete(SEAT + "/substitute")),
            onBody(post(SEAT + "/rename")).with(it -> Map.of("institution", it.chamber.unique("Gremio"))),
            onBody(post(SEAT + "/retire")).grounds(),
            onBody(post(BODY + "/rename")).with(it -> Map.of("name", it.chamber.unique("Consejo"))),
            onBody(post(BODY + "/retire")).grounds(),
            post(BODY + "/reinstate")
                    .by(Who.ADMIN)
                    .where("body", ACTIVE.negate())
                    .essential()
                    .remedy(),
            onBody(put(BODY + "/settings")).with(it -> rule(it.chamber)).weight(3),
            onBody(post(BODY + "/rules")).with(it -> Map.of("from", it.chamber.day(10), "settings", rule(it.chamber))),
            onBody(post(BODY + "/rule/wait-for-all-present")),
            post(BODY + "/choices")
                    .by(Who.CHAIR)
                    .where("body", ACTIVE)
                    .form("ask-to-choose?about={body}", it -> Map.of("about", "OTHER")),
            post(BODY + "/choices")
                    .by(Who.CHAIR)
                    .where("body", ACTIVE)
                    .form("ask-to-choose?about={body}", CouncilOperations::election),
            post(BODY + "/choices")
                    .by(Who.CHAIR)
                    .where("body", ACTIVE)
                    .form("ask-to-choose?about={body}", CouncilOperations::priorities)
                    .weight(2));

    private CouncilOperations() {}

    private static Operation onOpenRound(String command, Who who) {
        return post(ROUND + command).by(who).where("round", OPEN);
    }

    private static Operation onBody(Operation operation) {
        return operation.by(Who.ADMIN).where("body", ACTIVE);
    }

    private static boolean hasChair(JsonNode body) {
        return body.path("seats").valueStream().anyMatch(is("/position", "CHAIR"));
    }

    /** An adjourned round keeps its status after a later round has taken up its matter. */
    static boolean chooseAdjourned(Attempt attempt) {
        List<JsonNode> rounds = attempt.chamber.all("/rounds");
        attempt.on(
                "round",
                attempt.chamber.pick(rounds.stream()
                        .filter(is("/status", "HELD"))
                        .filter(held -> rounds.stream()
                                .filter(is("/item/id", text(held, "/item/id")))
                                .noneMatch(it -> it.path("number").asInt()
                                        > held.path("number").asInt()))
                        .toList()));
        return true;
    }

    private static Map<String, ?> election(Attempt attempt) {
        List<String> candidates = attempt
                .chamber
                .client
                .ordered(attempt.subject("body").path("seats"))
                .stream()
                .filter(it -> it.hasNonNull("person"))
                .map(it -> text(it, "/seat"))
                .limit(2)
                .toList();
        return Map.of(
                "about",
                "CHAIR",
                "candidates",
                candidates,
                "from",
                attempt.chamber.day(attempt.chamber.between(5, 60)));
    }

    /** There is no occasion unless the form offers two projects. */
    private static Map<String, ?> priorities(Attempt attempt) {
        List<String> offered = attempt.chamber
                .client
                .get(attempt.person(), attempt.fill("/forms/ask-to-choose?about={body}"))
                .body()
                .at("/schema/components")
                .valueStream()
                .filter(is("/key", "projects"))
                .flatMap(it -> it.path("values").findValuesAsString("value").stream())
                .toList();
        int ticked = attempt.chamber.pick(
                IntStream.rangeClosed(2, Math.min(5, offered.size())).boxed().toList());
        return Map.of(
                "about",
                "PROJECTS",
                "projects",
                offered.subList(0, ticked),
                "sum",
                attempt.chamber.between(1, 2000) * 1_000_000L);
    }

    private static Object newSeat(Attempt attempt) {
        return Map.of(
                "institution",
                        attempt.fill("{body/kind}").equals("ADVISORY_COUNCIL")
                                ? attempt.chamber.pick(Answers.FIRMS)
                                : attempt.chamber.unique("Entidad"),
                "position", hasChair(attempt.subject("body")) ? "MEMBER" : "CHAIR",
                "sector", attempt.chamber.oneOf("PUBLIC", "PRIVATE"));
    }

    private static Object newHolder(Attempt attempt) {
        return attempt.fill("{body/kind}").equals("ADVISORY_COUNCIL")
                ? Map.of("person", outsider(attempt), "post", "MANAGER")
                : Map.of("person", outsider(attempt), "termEnds", attempt.chamber.day(attempt.chamber.between(1, 400)));
    }

    /** Somebody who neither works for the chamber nor sits on this body. */
    private static String outsider(Attempt attempt) {
        List<String> seated = Who.MEMBER.of(attempt);
        return attempt.chamber.pick(Who.people(
                attempt.chamber,
                it -> it.path("roles").isEmpty() && !it.hasNonNull("firm") && !seated.contains(text(it, "/username"))));
    }

    private static Map<String, ?> rule(Chamber chamber) {
        return Map.of(
                "workingDaysOpen", chamber.between(3, 15),
                "threshold", chamber.oneOf("1/2", ">=2/3"),
                "substitutes", chamber.chance(60),
                "tieBreakByChair", chamber.chance(50),
                "secretBallot", chamber.chance(50),
                "choicesInWriting", chamber.chance(50),
                "shortNotice", true,
                "conditionsBy", chamber.oneOf("CHAIR", "BODY"));
    }

    /** Adopts a proposed condition, or proposes the first. */
    private static Object adoption(Attempt attempt) {
        List<String> proposed = attempt.chamber
                .client
                .get(attempt.person(), attempt.fill(ROUND))
                .body()
                .path("proposedConditions")
                .findValuesAsString("id");
        return Map.of(
                "data",
                proposed.isEmpty()
                        ? Map.of(
                                "vote",
                                "APPROVE_WITH_CONDITIONS",
                                "grounds",
                                attempt.wordsOf(attempt.person()),
                                "conditions",
                                List.of(Map.of("text", attempt.grounds(), "due", attempt.chamber.day(60))))
                        : Map.of("vote", "APPROVE_WITH_CONDITIONS", "adopt", proposed));
    }
}

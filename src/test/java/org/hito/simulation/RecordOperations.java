package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;
import static org.hito.simulation.Operation.delete;
import static org.hito.simulation.Operation.patch;
import static org.hito.simulation.Operation.post;
import static org.hito.simulation.Operation.put;

import java.util.List;
import java.util.Map;
import org.hito.platform.colombia.TaxId;
import tools.jackson.databind.node.NullNode;

/** How people record firms, results and the team's own work. */
final class RecordOperations {

    private static final String ONE = "/initiatives/{initiative}";
    private static final String IN_INITIATIVE = "?initiative={initiative}";
    private static final String ENCOUNTER = "/encounters/{encounter}";

    static final List<Operation> FIRMS = List.of(
            post("/actors")
                    .by(Who.DIRECTOR)
                    .form(
                            "register-actor",
                            it -> Map.of(
                                    "taxId",
                                    new TaxId(String.valueOf(902_000_000 + it.chamber.between(1, 99))).toString(),
                                    "municipality",
                                    "Manizales"))
                    .then(post(ONE + "/enrolments")
                            .form("request-enrolment" + IN_INITIATIVE, it -> Map.of("taxId", it.fill("{last/taxId}"))))
                    .weight(2)
                    .essential(),
            patch("/actors/{actor}")
                    .by(Who.DIRECTOR)
                    .with(it -> Map.of("data", Map.of("municipality", it.chamber.oneOf("Manizales", "Pereira")))),
            post("/actors/{actor}/merge")
                    .by(Who.DIRECTOR)
                    .with(it -> Map.of(
                            "other", text(it.chamber.pick(it.chamber.all("/actors")), "/id"), "grounds", it.grounds())),
            put("/actors/{actor}").by(Who.DIRECTOR).form("register-actor?about={actor}"),
            post("/records/organisation/{actor}/annul").by(Who.DIRECTOR).grounds(),
            post("/enrolments/{enrolment}/drop").by(Who.DIRECTOR).grounds(),
            put("/community/REGION")
                    .by(Who.ADMIN)
                    .where("enrolment", is("/standing", "PARTICIPANT"))
                    .when(it -> it.subject("enrolment").isObject())
                    .with(it -> Map.of("value", "Manizales", "grounds", it.grounds()))
                    .then(patch("/actors/{enrolment/firm/id}")
                            .by("{initiative/director}")
                            .with(it -> Map.of("data", Map.of("municipality", "Pereira")))
                            .then(post("/enrolments/{enrolment}/keep")
                                    .by("{initiative/director}")
                                    .when(it -> it.chamber.chance(70))
                                    .grounds())),
            post(ONE + "/needs")
                    .form("record-need" + IN_INITIATIVE)
                    .creates("need")
                    .essential(),
            post(ONE + "/needs/questions").with(it -> Map.of("firm", it.fill("{enrolment/firm/id}"))),
            delete(ONE + "/needs/questions/{inquiry}"),
            post("/needs/{need}/answer").form("answer-need?about={need}"),
            post("/needs/{need}/outcome").form("record-outcome?about={need}"),
            post("/needs/{need}/referrals").form("refer-need?about={need}").creates("referral"),
            post(ONE + "/interactions")
                    .by(Who.TEAM)
                    .form("record-interaction" + IN_INITIATIVE)
                    .creates("interaction")
                    .weight(2),
            post(ONE + "/markets").form("record-market-step" + IN_INITIATIVE).creates("market-step"),
            post(ONE + "/deals").form("record-direct-deal" + IN_INITIATIVE).creates("deal"),
            post(ONE + "/directory").form("add-listing" + IN_INITIATIVE),
            post(ONE + "/anchors").form("name-anchor" + IN_INITIATIVE),
            post(ONE + "/networks").form("found-network" + IN_INITIATIVE).creates("network"),
            joinNetwork(),
            post("/networks/{network}/leave")
                    .form("leave-network?about={network}")
                    .then(joinNetwork().when(it -> it.chamber.chance(50))),
            post("/networks/{network}/events").form("record-network-event?about={network}"),
            convene().creates("event").essential(),
            post(ENCOUNTER + "/changes")
                    .form("change-encounter?about={encounter}", it -> Map.of("place", it.chamber.unique("Salón"))),
            convene().then(post("/encounters/{last/id}/call-off").form("call-off-encounter?about={last/id}")),
            post(ONE + "/encounters/held")
                    .form(
                            "record-past-event" + IN_INITIATIVE,
                            it -> Map.of(
                                    "firstDay",
                                    it.chamber.day(-it.chamber.between(1, 40)),
                                    "lastDay",
                                    it.chamber.day(-1),
                                    "others",
                                    List.of(Map.of("name", it.chamber.pick(Answers.FIRMS)))))
                    .creates("event"),
            post(ONE + "/encounters")
                    .form(
                            "convene-encounter" + IN_INITIATIVE,
                            it -> Map.of(
                                    "kind", "WORKSHOP", "firstDay", it.chamber.day(0), "lastDay", it.chamber.day(0)))
                    .then(post("/encounters/{last/id}/conclusion").form("conclude-encounter?about={last/id}")),
            post(ENCOUNTER + "/answers").form("note-guest?about={encounter}"),
            post(ENCOUNTER + "/deals").form("record-deal?about={encounter}"),
            post("/commitments/{commitment}/result").form("check-commitments?about={commitment}"));

    static final List<Operation> SERVICES = List.of(
            post("/services")
                    .form(
                            "register-service" + IN_INITIATIVE,
                            it -> Map.of("charging", it.chamber.oneOf("FREE", "CHARGED")))
                    .creates("service")
                    .essential(),
            post("/service-deliveries")
                    .form("deliver-service" + IN_INITIATIVE)
                    .creates("delivery")
                    .weight(3)
                    .essential(),
            post("/services/{service}/retire")
                    .by(Who.DIRECTOR)
                    .when(it -> it.chamber.chance(30))
                    .grounds(),
            post("/services/{service}/overrides")
                    .by(Who.DIRECTOR)
                    .with(it -> Map.of("firm", it.fill("{enrolment/firm/id}"), "grounds", it.grounds())),
            post("/charges/{charge}/payments")
                    .form("record-payment?about={charge}")
                    .weight(2),
            post("/charges/{charge}/reminders"),
            post("/charges/{charge}/correction").by(Who.DIRECTOR).form("correct-charge?about={charge}"),
            post("/charges/{charge}/write-off").by(Who.DIRECTOR).form("write-off-charge?about={charge}"));

    static final List<Operation> RESULTS = List.of(
            post(ONE + "/indicators")
                    .form("define-indicator" + IN_INITIATIVE, it -> Map.of("known", it.chamber.oneOf("YES", "NO")))
                    .creates("indicator")
                    .essential(),
            post("/indicators/{indicator}/measurements")
                    .form("record-measurement?about={indicator}")
                    .creates("measurement")
                    .weight(2),
            post(ONE + "/measurements/single").form("record-initiative-measurement" + IN_INITIATIVE),
            post("/indicators/{indicator}/baseline")
                    .where("indicator", it -> !it.hasNonNull("baseline"))
                    .form("freeze-baseline?about={indicator}"),
            post("/indicators/{indicator}/baseline-changes").by(Who.DIRECTOR).form("change-baseline?about={indicator}"),
            post("/indicators/{indicator}/targets").form("add-targets?about={indicator}"),
            put(ONE + "/evaluation-design").by(Who.DIRECTOR).form("design-evaluation" + IN_INITIATIVE),
            post(ONE + "/business-base/codes").by(Who.DIRECTOR).with(it -> Map.of("data", Map.of("codes", "0123"))));

    static final List<Operation> TEAMWORK = List.of(
            post(ONE + "/todos")
                    .form("add-todo" + IN_INITIATIVE)
                    .creates("todo")
                    .essential(),
            post("/todos/{todo}/edit").form("edit-todo?about={todo}"),
            post("/todos/{todo}/complete").offeredAs("complete").then(post("/todos/{todo}/reopen")),
            post("/comments/projects/{project}")
                    .with(it -> Map.of("text", it.grounds()))
                    .creates("comment"),
            post(ONE + "/letters")
                    .form("file-letter" + IN_INITIATIVE, it -> Map.of("number", ""))
                    .creates("letter"),
            post("/findings")
                    .by(Who.AUDITOR)
                    .when(it -> it.chamber.chance(30))
                    .form("write-finding" + IN_INITIATIVE, it -> Map.of("entry", NullNode.getInstance())));

    private RecordOperations() {}

    private static Operation convene() {
        return post(ONE + "/encounters")
                .form(
                        "convene-encounter" + IN_INITIATIVE,
                        it -> Map.of(
                                "firstDay", it.chamber.day(it.chamber.between(0, 40)), "lastDay", it.chamber.day(40)));
    }

    private static Operation joinNetwork() {
        return post("/networks/{network}/join").form("join-network?about={network}");
    }
}

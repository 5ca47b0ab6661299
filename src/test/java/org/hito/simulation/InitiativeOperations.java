package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;
import static org.hito.simulation.Operation.delete;
import static org.hito.simulation.Operation.patch;
import static org.hito.simulation.Operation.post;
import static org.hito.simulation.Operation.put;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** What people do to an initiative, its team and its years. */
final class InitiativeOperations {

    private static final String ONE = "/initiatives/{initiative}";
    private static final String ACTION = ONE + "/years/{year}/actions/{action}";
    private static final Predicate<JsonNode> IN_CREATION = is("/status", "IN_CREATION");
    private static final Predicate<JsonNode> OPERATING = is("/status", "OPERATING");

    private static final Predicate<JsonNode> APPROVED = is("/status", "APPROVED");

    static final Operation REGISTER = post("/initiatives")
            .by(Who.ANY_DIRECTOR)
            .when(InitiativeOperations::hasRoom)
            .form("register-initiative")
            .creates("initiative")
            .essential();

    static final List<Operation> LIFE_CYCLE = List.of(
            REGISTER,
            post("/initiatives/brought-in")
                    .by(Who.ANY_DIRECTOR)
                    .when(InitiativeOperations::hasRoom)
                    .form("bring-in-initiative", it -> Map.of("phase", phaseOfArrival(it.chamber)))
                    .weight(2),
            // The council may have confirmed the arrival, and refused a later workbook.
            onArrival("/ask", "OPEN", "REFUSED", "CONFIRMED").remedy(),
            onArrival("/correction", "OPEN", "ASKED", "REFUSED")
                    .form(
                            "correct-arrival?initiative={initiative}",
                            it -> Map.of(
                                    "phase", phaseOfArrival(it.chamber), "decidedByM1", it.chamber.unique("Junta"))),
            onArrival("/minutes", "ASKED", "CONFIRMED").form("record-minutes?initiative={initiative}"),
            onArrival("/study", "OPEN", "ASKED", "CONFIRMED")
                    .where("initiative", IN_CREATION)
                    .form("attach-study?initiative={initiative}", it -> Map.of("finishedOn", it.chamber.day(-800))),
            post(ONE + "/hold").by(Who.DIRECTOR).groundsAndMaybeUntil(2, 30),
            post(ONE + "/resume")
                    .by(Who.DIRECTOR)
                    .where("initiative", is("/status", "ON_HOLD"))
                    .grounds()
                    .weight(5)
                    .essential()
                    .remedy(),
            post(ONE + "/withdraw")
                    .by(Who.DIRECTOR)
                    .when(it -> it.chamber.chance(3))
                    .grounds(),
            post(ONE + "/trial")
                    .by(Who.DIRECTOR)
                    .when(it -> it.chamber.chance(3))
                    .grounds(),
            post(ONE + "/plan/preview")
                    .by(Who.DIRECTOR)
                    .where("initiative", IN_CREATION)
                    .with(InitiativeOperations::newDate)
                    .then(post(ONE + "/plan").with(InitiativeOperations::newDate)),
            post(ONE + "/plan/launch")
                    .by(Who.DIRECTOR)
                    .where("initiative", IN_CREATION.and(is("/launchedOn", "")))
                    .with(it -> it.chamber.chance(30)
                            ? Map.of()
                            : Map.of("planned", it.chamber.day(it.chamber.between(200, 700)))),
            post(ONE + "/dossier/{section}/correction")
                    .by(Who.DIRECTOR)
                    .where("initiative", IN_CREATION)
                    .with(it -> Map.of("data", it.answers(ONE + "/dossier/{section}/correction", Map.of())))
                    .conflictsOnlyIf(CorrectionRefusals::isValid)
                    .weight(2),
            correct("assess-environment", it -> Map.of("politicalWill", it.oneOf("HIGH", "LOW", "NONE"))),
            correct("assess-institutions", it -> Map.of("capacity", it.oneOf("HIGH", "LOW"))),
            rewrite("formulate-hypothesis", "hypothesis")
                    .then(post("/tasks/{review/task}/ask-again").where("review", is("/outdated", "true"))),
            rewrite("plan-actions", "strategy")
                    .then(post("/opinions/{opinion}/ask-again").where("opinion", is("/outdated", "true"))),
            changeCouncil(),
            changeCouncil()
                    .where(
                            "initiative",
                            is("/body", "").and(is("/status", "CLOSED").negate()))
                    .remedy(),
            post(ONE + "/region-changes").by(Who.DIRECTOR));

    static final List<Operation> YEARS = List.of(
            post(ONE + "/actions")
                    .where("initiative", OPERATING)
                    .where("year", APPROVED)
                    .when(it -> it.subject("year").isObject())
                    .form("add-action?initiative={initiative}")
                    .creates("action")
                    .weight(2),
            post(ACTION + "/drop")
                    .where("initiative", OPERATING)
                    .where("year", APPROVED)
                    .grounds(),
            post(ONE + "/years/{year}/amendments")
                    .by(Who.DIRECTOR)
                    .where("initiative", OPERATING)
                    .where("year", APPROVED)
                    .with(it -> it.chamber.chance(30)
                            ? Map.of("grounds", it.grounds(), "goal", it.chamber.unique("Otro objetivo"))
                            : Map.of("grounds", it.grounds()))
                    .weight(2),
            planAhead().weight(12).essential(),
            planAhead().then(post(ONE + "/years/{last/year}/discard")).weight(3).essential(),
            post(ACTION + "/preview")
                    .where("initiative", OPERATING)
                    .where("year", APPROVED)
                    .with(InitiativeOperations::progress)
                    .then(post(ACTION).with(InitiativeOperations::progress))
                    .weight(3),
            post(ACTION + "/link")
                    .where("initiative", OPERATING)
                    .where("year", APPROVED)
                    .then(delete(ACTION + "/link")),
            post(ONE + "/communications")
                    .where("initiative", OPERATING)
                    .form("record-communication?initiative={initiative}")
                    .creates("communication"),
            post(ONE + "/continuity")
                    .by(Who.DIRECTOR)
                    .with(it -> Map.of(
                            "kind",
                            "PLAN",
                            "name",
                            it.chamber.unique("Plan regional"),
                            "ends",
                            it.chamber.day(it.chamber.between(200, 500))))
                    .creates("backing"),
            post(ONE + "/continuity/{backing}").by(Who.DIRECTOR).with(it -> Map.of("prepared", it.grounds())),
            post(ONE + "/founding/{founding}")
                    .by(Who.DIRECTOR)
                    .where("founding", is("/founded", "false"))
                    .where("initiative", OPERATING)
                    .weight(2),
            post(ONE + "/representation")
                    .form("record-representation?initiative={initiative}")
                    .then(put("/representations/{last/id}").form("record-representation?about={last/id}")),
            post(ONE + "/agreement")
                    .by(Who.DIRECTOR)
                    .form("write-agreement?initiative={initiative}")
                    .then(post(ONE + "/agreement/signatures").form("sign-agreement?initiative={initiative}")),
            post(ONE + "/report-comments")
                    .by(Who.DIRECTOR)
                    .form("write-report-comment?initiative={initiative}")
                    .creates("report-comment"),
            post(ONE + "/publications")
                    .form("prepare-publication?initiative={initiative}")
                    .then(post(ONE + "/publications/{last/number}/submit")),
            post(ONE + "/publications/{publication}/withdraw").by(Who.DIRECTOR));

    static final List<Operation> TEAM = List.of(
            post(ONE + "/team")
                    .by(Who.DIRECTOR)
                    .with(InitiativeOperations::newColleague)
                    .weight(3)
                    .essential(),
            // A step of a request waits if everybody who could do it wrote the request, or did its other review.
            post(ONE + "/team")
                    .by(Who.DIRECTOR)
                    .when(InitiativeOperations::hasRequestWithoutHolder)
                    .with(InitiativeOperations::newColleague)
                    .remedy(),
            delete(ONE + "/team/{colleague}?role={colleague/role}")
                    .by(Who.DIRECTOR)
                    .where("colleague", is("/role", "PROFESSIONAL", "SECRETARY"))
                    .weight(2),
            post(ONE + "/direction").by(Who.DIRECTOR).form("name-director?initiative={initiative}"),
            post(ONE + "/direction")
                    .by(Who.ADMIN)
                    .when(InitiativeOperations::hasLostItsDirector)
                    .form("name-director?initiative={initiative}", it -> Map.of("kind", "SUCCESSOR"))
                    .essential()
                    .remedy(),
            post(ONE + "/direction/end").by(Who.DIRECTOR).grounds(),
            post("/tasks/{claimed}/release").by(Who.DIRECTOR).grounds().weight(3),
            post("/people").by(Who.ADMIN).with(InitiativeOperations::newPerson),
            patch("/people/{person}")
                    .by(Who.ADMIN)
                    .where("person", it -> canLeave(it))
                    .when(it -> canLeave(it.subject("person")) && hasColleagueWithSameRoles(it))
                    .with(it -> Map.of(
                            "enabled", !it.subject("person").path("enabled").asBoolean())));

    private InitiativeOperations() {}

    /** A few initiatives keep a run short, and give each many steps. */
    static boolean hasRoom(Attempt attempt) {
        long open = attempt.chamber.all("/initiatives").stream()
                .filter(is("/status", "CLOSED").negate().and(is("/demo", "false")))
                .count();
        return open == 0 || attempt.chamber.chance(open == 1 ? 40 : open == 2 ? 10 : 2);
    }

    /** Opening a closed account again does not bring its holder back into the team. */
    private static boolean hasLostItsDirector(Attempt attempt) {
        return attempt.chamber.all(attempt.fill(ONE + "/team")).stream()
                .noneMatch(is("/person", attempt.fill("{initiative/director}")).and(is("/active", "true")));
    }

    private static boolean hasRequestWithoutHolder(Attempt attempt) {
        return attempt.chamber.all(attempt.fill(ONE + "/requests")).stream()
                .anyMatch(is("/status", "OPEN").and(it -> it.path("holders").isEmpty()));
    }

    private static Operation planAhead() {
        return post(ONE + "/years")
                .where("initiative", OPERATING)
                .when(it -> it.chamber.today().getMonthValue() >= 9
                        && it.chamber.all(it.fill(ONE + "/years")).stream()
                                .limit(1)
                                .anyMatch(is(
                                        "/year",
                                        String.valueOf(it.chamber.today().getYear()))))
                .with(it -> Map.of("year", it.chamber.today().getYear() + 1));
    }

    /** Changes an answer that somebody may have reviewed. */
    private static Operation rewrite(String form, String key) {
        return correct(form, it -> Map.of(key, it.unique("Otra apuesta")));
    }

    private static Operation correct(String form, Function<Chamber, Map<String, ?>> answers) {
        String correction = ONE + "/dossier/{section}/correction";
        return post(correction)
                .by(Who.DIRECTOR)
                .where("initiative", IN_CREATION)
                .where("section", is("/form", form))
                .with(it -> Map.of("data", it.answers(correction, answers.apply(it.chamber))))
                .conflictsOnlyIf(CorrectionRefusals::isValid)
                .weight(2)
                .essential();
    }

    private static Operation changeCouncil() {
        return post(ONE + "/council")
                .by(Who.ADMIN)
                .with(it -> Map.of("council", otherCouncil(it), "grounds", it.grounds()));
    }

    private static Operation onArrival(String command, String... confirmation) {
        return post(ONE + "/arrival" + command)
                .by(Who.DIRECTOR)
                .when(it -> is("/confirmation", confirmation)
                        .test(it.chamber
                                .client
                                .get(Chamber.AUDITOR, it.fill(ONE + "/arrival"))
                                .body()));
    }

    private static String phaseOfArrival(Chamber chamber) {
        return chamber.oneOf("MOBILISATION", "STRATEGY", "STRUCTURING", "IMPLEMENTATION", "OPERATING");
    }

    private static Object newDate(Attempt attempt) {
        return Map.of(
                "phase", attempt.fill("{initiative/phase}"),
                "planned", attempt.chamber.day(attempt.chamber.between(10, 200)),
                "following", true,
                "grounds", attempt.grounds());
    }

    private static Object progress(Attempt attempt) {
        return attempt.chamber.chance(50)
                ? Map.of("progress", attempt.chamber.between(0, 4) * 25)
                : Map.of(
                        "progress",
                        attempt.subject("action").path("progress"),
                        "end",
                        attempt.chamber.day(attempt.chamber.between(1, 90)),
                        "following",
                        true,
                        "grounds",
                        attempt.grounds());
    }

    private static String otherCouncil(Attempt attempt) {
        String current = attempt.fill("{initiative/body}");
        return text(
                attempt.chamber.pick(attempt.chamber.all("/bodies").stream()
                        .filter(is("/kind", "PROMOTER_COUNCIL")
                                .and(is("/id", current).negate()))
                        .toList()),
                "/id");
    }

    private static Object newColleague(Attempt attempt) {
        String role = attempt.chamber.oneOf("PROFESSIONAL", "SECRETARY");
        return Map.of("role", role, "person", attempt.chamber.pick(Who.withRole(attempt.chamber, role)));
    }

    private static Object newPerson(Attempt attempt) {
        String name = attempt.chamber.unique("Persona");
        return Map.of(
                "username", name.toLowerCase(Locale.ROOT).replace(" ", ""),
                "displayName", name,
                "roles",
                        attempt.chamber.pick(List.of(
                                List.of(), List.of("DIRECTOR"), List.of("PROFESSIONAL"), List.of("SECRETARY"))));
    }

    private static boolean canLeave(JsonNode person) {
        return !is("/username", Chamber.ADMIN, Chamber.AUDITOR).test(person);
    }

    /** A chamber replaces its last director or secretary before that person leaves. */
    private static boolean hasColleagueWithSameRoles(Attempt attempt) {
        JsonNode person = attempt.subject("person");
        return Who.people(attempt.chamber, it -> it.path("roles").equals(person.path("roles")))
                                .size()
                        > (person.path("roles").isEmpty() ? 6 : 1)
                || !person.path("enabled").asBoolean();
    }
}

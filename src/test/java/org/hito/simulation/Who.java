package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The people who would normally try an operation. */
enum Who {
    ADMIN(attempt -> Stream.of(Chamber.ADMIN)),
    WORKER(attempt -> Stream.of(attempt.chamber.client.worker(Chamber.ADMIN))),
    AUDITOR(attempt -> Stream.of(Chamber.AUDITOR)),
    ANY_DIRECTOR(attempt -> withRole(attempt.chamber, "DIRECTOR").stream()),
    ANY_SECRETARY(attempt -> withRole(attempt.chamber, "SECRETARY").stream()),
    DIRECTOR(attempt -> team(attempt, "DIRECTOR")),
    PROFESSIONALS(attempt -> team(attempt, "DIRECTOR", "PROFESSIONAL")),
    TEAM(attempt -> team(attempt, "DIRECTOR", "PROFESSIONAL", "SECRETARY")),
    CHAIR(attempt -> seated(attempt, "CHAIR")),
    MEMBER(attempt -> seated(attempt, "CHAIR", "MEMBER")),
    OFFICER(attempt -> Stream.concat(seated(attempt, "CHAIR"), secretaries(attempt))),
    SESSION_OFFICER(attempt -> offered(attempt, "/sessions/{session}", "cancel", "close", "attendance")),
    /** A regular officer for whom somebody else acts only records attendance. */
    PRESIDING(attempt -> offered(attempt, "/sessions/{session}", "close")),
    DRAFTER(attempt -> offered(attempt, "/minutes/{minutes}/draft", "word")),
    SIGNER(attempt -> offered(attempt, "/minutes/{minutes}", "sign", "correct")),
    ANYBODY(attempt -> everybody(attempt.chamber).stream());

    private final transient Function<Attempt, Stream<String>> people;

    Who(Function<Attempt, Stream<String>> people) {
        this.people = people;
    }

    /** Usernames in alphabetical order. */
    List<String> of(Attempt attempt) {
        return people.apply(attempt).filter(it -> !it.isEmpty()).sorted().toList();
    }

    /** The people with an open account. */
    static List<String> everybody(Chamber chamber) {
        return people(chamber, it -> true);
    }

    static List<String> withRole(Chamber chamber, String role) {
        return people(chamber, it -> it.path("roles").valueStream().anyMatch(is("", role)));
    }

    static List<String> people(Chamber chamber, Predicate<JsonNode> which) {
        return chamber.client
                .get(Chamber.ADMIN, "/people?limit=200")
                .body()
                .path("items")
                .valueStream()
                .filter(is("/enabled", "true")
                        .and(is("/serviceAccount", "false"))
                        .and(which))
                .map(it -> text(it, "/username"))
                .sorted()
                .toList();
    }

    private static Stream<String> team(Attempt attempt, String... roles) {
        return team(attempt.chamber, attempt.id("initiative"), roles);
    }

    private static Stream<String> team(Chamber chamber, String initiative, String... roles) {
        return chamber.all("/initiatives/" + initiative + "/team").stream()
                .filter(is("/role", roles).and(is("/active", "true")))
                .map(it -> text(it, "/person"));
    }

    private static Stream<String> seated(Attempt attempt, String... positions) {
        return attempt.subject("body")
                .path("seats")
                .valueStream()
                .filter(is("/position", positions))
                .map(it -> text(it, "/person"));
    }

    /** Those who serve the body. A secretary of another initiative cannot see its sessions. */
    private static Stream<String> secretaries(Attempt attempt) {
        return attempt.chamber.all("/initiatives").stream()
                .filter(is("/body", attempt.id("body")).or(is("/id", attempt.fill("{body/initiative}"))))
                .flatMap(it -> team(attempt.chamber, text(it, "/id"), "SECRETARY"))
                .distinct();
    }

    /** The first person to whom the resource offers one of these commands. The body's usual officers are asked first. */
    private static Stream<String> offered(Attempt attempt, String resource, String... commands) {
        String path = attempt.fill(resource);
        List<String> officers = new ArrayList<>(OFFICER.of(attempt));
        Collections.shuffle(officers, attempt.chamber.random);
        return Stream.concat(officers.stream(), everybody(attempt.chamber).stream())
                .filter(it -> attempt.chamber
                        .client
                        .get(it, path)
                        .body()
                        .path("may")
                        .valueStream()
                        .anyMatch(is("", commands)))
                .findFirst()
                .or(() -> officers.stream().findFirst())
                .stream();
    }
}

package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Operation.post;
import static org.hito.simulation.Operation.put;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** What people do to projects, working groups and requests, besides their tasks. */
final class ProjectOperations {

    private static final Predicate<JsonNode> RUNNING = is("/status", "ACTIVE", "HELD");
    private static final int MOST_RUNNING = 3;

    static final List<Operation> PROJECTS = List.of(
            post("/initiatives/{initiative}/projects")
                    .where("initiative", is("/status", "OPERATING").or(is("/phase", "IMPLEMENTATION")))
                    .when(it -> hasRoom(it, "FULL"))
                    .form("propose-project?initiative={initiative}")
                    .creates("project")
                    .weight(4)
                    .essential(),
            post("/initiatives/{initiative}/small-projects")
                    .where("initiative", is("/status", "OPERATING").or(is("/phase", "IMPLEMENTATION")))
                    .when(it -> hasRoom(it, "SHORT"))
                    .form("propose-small-project?initiative={initiative}")
                    .creates("project")
                    .weight(5),
            post("/projects/{project}/change-amount")
                    .where(
                            "project",
                            is("/path", "SHORT").and(is("/gate", "G4")).and(RUNNING))
                    .offeredAs("change-amount")
                    .weight(4),
            post("/projects/{project}/repetition")
                    .where("project", RUNNING.negate())
                    .form("propose-project?about={project}")
                    .offeredAs("repeat"),
            post("/projects/{project}/small-repetition")
                    .where("project", is("/path", "SHORT").and(RUNNING.negate()))
                    .form("propose-small-project?about={project}"),
            post("/projects/{project}/cancel")
                    .by(Who.DIRECTOR)
                    .where("project", RUNNING)
                    .grounds()
                    .offeredAs("cancel")
                    .weight(2),
            post("/records/project/{project}/correct")
                    .with(it -> Map.of(
                            "data", Map.of("name", it.chamber.unique("Sello de origen")), "grounds", it.grounds())),
            post("/records/project/{project}/annul")
                    .where("project", is("/gate", "G0"))
                    .grounds(),
            post("/projects/{project}/reopen")
                    .by(Who.DIRECTOR)
                    .where("project", is("/status", "KILLED"))
                    .grounds()
                    .offeredAs("reopen")
                    .weight(3),
            post("/projects/{project}/sharing")
                    .with(it -> Map.of("shared", it.chamber.chance(70)))
                    .weight(2),
            post("/initiatives/{initiative}/projects/sharing").by(Who.DIRECTOR),
            post("/initiatives/{initiative}/groups")
                    .form("form-working-group?initiative={initiative}")
                    .creates("group"),
            put("/groups/{group}").form("form-working-group?about={group}"),
            post("/groups/{group}/close").grounds());

    static final List<Operation> REQUESTS = List.of(
            post("/requests")
                    .by(Who.TEAM)
                    .with(ProjectOperations::request)
                    .weight(4)
                    .essential(),
            post("/requests/{request}/cancel")
                    .where("request", is("/status", "OPEN"))
                    .grounds()
                    .offeredAs("cancel"));

    private ProjectOperations() {}

    private static boolean hasRoom(Attempt attempt, String path) {
        return attempt.chamber.all(attempt.fill("/projects?initiative={initiative}")).stream()
                        .filter(RUNNING.and(is("/path", path)))
                        .count()
                < MOST_RUNNING;
    }

    private static Object request(Attempt attempt) {
        JsonNode type = attempt.chamber.pick(attempt.chamber
                .client
                .get(attempt.person(), "/request-types")
                .body()
                .path("items")
                .valueStream()
                .toList());
        return Map.of(
                "type",
                type.path("type"),
                "initiative",
                attempt.id("initiative"),
                "data",
                attempt.answers(type, Map.of()));
    }
}

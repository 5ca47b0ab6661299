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
                    .when(it -> it.chamber.all(it.fill("/projects?initiative={initiative}")).stream()
                                    .filter(RUNNING)
                                    .count()
                            < MOST_RUNNING)
                    .form("propose-project?initiative={initiative}")
                    .creates("project")
                    .weight(4)
                    .essential(),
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

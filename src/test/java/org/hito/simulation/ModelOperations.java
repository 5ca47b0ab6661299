package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Operation.post;
import static org.hito.simulation.Operation.put;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** How a chamber changes its process models, and moves running work to them. */
final class ModelOperations {

    private static final String RELEASE = "/model-releases/{release}";
    private static final String MIGRATION = "/initiatives/{initiative}/migration";
    private static final Predicate<JsonNode> ACTIVE = is("/status", "ACTIVE");
    private static final Predicate<JsonNode> LEFT_BEHIND =
            is("/initiatives", "0").negate().and(is("/status", "SUPERSEDED"));

    /** Checking and deploying a release takes seconds. */
    private static final int MOST_NEW_RELEASES = 2;

    static final Operation ALLOW_ACTIVATION = put("/community/ACTIVATE_WITHOUT_VOTE")
            .by(Who.ADMIN)
            .with(it -> Map.of("value", "ON", "grounds", it.grounds()));

    static final Operation ADD_REQUEST =
            upload(it -> Releases.withReviews()).then(post("/model-releases/{last/id}/activate"));

    static final List<Operation> MODELS = List.of(
            upload(it -> Releases.changed(it.chamber))
                    .then(post("/model-releases/{last/id}/activate")
                            .then(migration().by("{initiative/director}")))
                    .weight(3)
                    .essential(),
            upload(it -> Releases.changed(it.chamber))
                    .then(post("/model-releases/{last/id}/submit").grounds()),
            post(RELEASE + "/withdraw")
                    .by(Who.ADMIN)
                    .where("release", is("/status", "SUBMITTED"))
                    .grounds()
                    .offeredAs("withdraw"),
            post(RELEASE + "/discard")
                    .by(Who.ADMIN)
                    .where("release", is("/status", "DRAFT"))
                    .offeredAs("discard"),
            post(RELEASE + "/activate")
                    .by(Who.ADMIN)
                    .where("release", is("/status", "APPROVED", "SUPERSEDED"))
                    .when(it -> it.chamber.chance(40))
                    .offeredAs("activate"),
            post(RELEASE + "/restart-requests")
                    .by(Who.ADMIN)
                    .where("release", ACTIVE)
                    .when(ModelOperations::hasRoomForRelease)
                    .then(post("/model-releases/{last/id}/activate")),
            post(MIGRATION + "/rehearsal")
                    .by(Who.DIRECTOR)
                    .where("release", ACTIVE)
                    .with(it -> Map.of("release", it.id("release")))
                    .then(migration())
                    .weight(3)
                    .essential(),
            post(RELEASE + "/migration/rehearsal")
                    .by(Who.ADMIN)
                    .where("release", LEFT_BEHIND)
                    .weight(2),
            post(RELEASE + "/migration")
                    .by(Who.ADMIN)
                    .where("release", LEFT_BEHIND)
                    .with(it -> Map.of("skipped", skipped(it), "grounds", it.grounds()))
                    .weight(2));

    /** Only the data of the last release have a step for an external system. */
    static final List<Operation> WORKERS = List.of(post("/engine/external-task/fetchAndLock")
            .by(Who.WORKER)
            .with(it -> Map.of(
                    "workerId",
                    "erp",
                    "maxTasks",
                    1,
                    "topics",
                    List.of(Map.of("topicName", "erp-cost-centre", "lockDuration", 60_000))))
            .then(post("/engine/external-task/{last/0/id}/complete")
                    .when(it -> !it.subject("last").isEmpty())
                    .with(it -> Map.of("workerId", "erp")))
            .repeatedRemedy());

    static final List<Operation> SETTINGS = List.of(
            setting("GATES_BY_TWO", "ON", "OFF"),
            setting("MACRO_AMOUNT", "15000000", "30000000", "900000000"),
            setting("SHORT_PATH_AMOUNT", "30000000", "10000000", "0"),
            setting("REGION", "Manizales", ""));

    private ModelOperations() {}

    private static Operation upload(Function<Attempt, Object> file) {
        return post("/model-releases")
                .by(Who.ADMIN)
                .when(ModelOperations::hasRoomForRelease)
                .with(file::apply);
    }

    private static boolean hasRoomForRelease(Attempt attempt) {
        return attempt.chamber.all("/model-releases").size() <= MOST_NEW_RELEASES + 1;
    }

    private static Operation migration() {
        return post(MIGRATION)
                .where("release", ACTIVE)
                .with(it -> Map.of("release", it.id("release"), "skipped", skipped(it), "grounds", it.grounds()));
    }

    private static String skipped(Attempt attempt) {
        return attempt.chamber.chance(75) ? "CATCH_UP" : "WAIVE";
    }

    private static Operation setting(String name, String... values) {
        return put("/community/" + name)
                .by(Who.ADMIN)
                .with(it -> Map.of("value", it.chamber.oneOf(values), "grounds", it.grounds()));
    }
}

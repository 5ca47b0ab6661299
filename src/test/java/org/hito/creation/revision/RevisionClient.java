package org.hito.creation.revision;

import java.util.List;
import java.util.Map;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.testing.Api;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Revises an initiative's strategy through the API, as its director. */
public record RevisionClient(Api api, CreationFixture fixture, Stage stage) {

    public static final String VISION = "define-vision";
    public static final String GROUNDS = "Los compradores piden otra cosa";

    /** An initiative whose milestone 2 was just approved, with this vision. */
    public static RevisionClient approved(Api api, CreationFixture fixture, String vision) {
        return decided(api, fixture, vision, Vote.APPROVE);
    }

    static RevisionClient decided(Api api, CreationFixture fixture, String vision, Vote vote) {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, VISION);
        fixture.workOn(stage, VISION, it -> it.put("vision", vision));
        fixture.completeAllSteps(stage);
        fixture.council(stage, vote);
        return new RevisionClient(api, fixture, stage);
    }

    public StepsClient steps() {
        return new StepsClient(api, stage);
    }

    public String home() {
        return steps().home();
    }

    public String list() {
        return home() + "/strategy-revisions";
    }

    /** Returns the path of its page. */
    public String open(String... steps) {
        return list() + "/"
                + post(201, list(), Map.of("steps", List.of(steps))).path("id").asString();
    }

    public void writeVision(String vision) {
        steps().draft(VISION, Map.of("vision", vision));
    }

    public void submit(String revision) {
        post(200, revision + "/submit", Map.of("grounds", GROUNDS));
    }

    /** Opens and submits a revision with this vision. */
    public String propose(String vision) {
        String revision = open(VISION);
        writeVision(vision);
        submit(revision);
        return revision;
    }

    public void council(Vote vote) {
        fixture.council(stage, vote);
    }

    public JsonNode read(String revision) {
        return api.get(stage.director(), "/api" + revision);
    }

    public String status(String revision) {
        return read(revision).path("status").asString();
    }

    /** The path of the page of its last vote. */
    public String round(String revision) {
        return "/rounds/" + read(revision).path("round").asString();
    }

    public JsonNode post(int status, String path, @Nullable Object body) {
        return api.call(status, stage.director(), "POST /api" + path, body);
    }

    public String page(String path) {
        return api.page(stage.director(), path);
    }

    public String document() {
        return page(home() + "/document");
    }
}

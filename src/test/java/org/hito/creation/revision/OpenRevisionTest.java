package org.hito.creation.revision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.revision.RevisionClient.GROUNDS;
import static org.hito.creation.revision.RevisionClient.VISION;

import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks that an open revision survives what else happens to its initiative. */
@AtDepth(Depth.CI)
class OpenRevisionTest extends ReleaseTestBase {

    private static final String OLD = "Vender grano fermentado a todo el país";
    private static final String NEW = "Exportar licor de cacao a Europa";

    @Autowired
    ManagementService management;

    @Autowired
    RuntimeService runtime;

    @Test
    void aHoldFreezesItUntilTheInitiativeResumes() {
        RevisionClient client = approved();
        String revision = client.open(VISION);
        client.writeVision(NEW);
        client.post(200, client.home() + "/hold", Map.of("grounds", GROUNDS));

        client.steps().draft(409, client.stage().director(), VISION, Map.of("vision", OLD));
        client.post(409, revision + "/submit", Map.of("grounds", GROUNDS));
        assertThat(client.page(revision)).contains("Exportar").doesNotContain("Presentar la revisión");
        client.post(200, client.home() + "/resume", Map.of("grounds", GROUNDS));
        client.submit(revision);
        client.council(Vote.APPROVE);

        assertThat(client.document()).contains(NEW);
    }

    @Test
    void theNextDirectorRecallsAndResubmitsItAfterTheFirstWasErased() {
        RevisionClient first = approved();
        String revision = first.propose(NEW);
        UUID admin = creation.person("admin", "ADMINISTRATOR");
        UUID successor = creation.person("successor", "DIRECTOR");
        first.api()
                .call(
                        200,
                        admin,
                        "POST /api" + first.home() + "/direction",
                        Map.of(
                                "data",
                                Map.of(
                                        "kind",
                                        "SUCCESSOR",
                                        "person",
                                        first.steps().username(successor),
                                        "grounds",
                                        GROUNDS)));
        first.api().call(404, first.stage().director(), "GET /api" + revision, null);
        first.api()
                .call(
                        204,
                        admin,
                        "POST /api/people/" + first.stage().director() + "/erasure",
                        Map.of("ground", "REQUEST"));
        RevisionClient next = new RevisionClient(
                first.api(),
                creation,
                new Stage(successor, first.stage().initiative(), first.stage().client()));

        next.post(200, next.round(revision) + "/recall", Map.of("grounds", "Quiero leerla antes"));
        assertThat(next.status(revision)).isEqualTo("DRAFT");
        assertThat(next.steps().data(VISION).path("vision").asString()).isEqualTo(NEW);
        next.submit(revision);
        next.council(Vote.APPROVE);

        assertThat(next.document()).contains(NEW);
        assertThat(next.api()
                        .get(creation.person("auditor", "AUDITOR"), "/api" + next.home() + "/history/verification")
                        .path("whole")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void closingTheInitiativeEndsItAndItsVote() {
        RevisionClient client = approved();
        String revision = client.propose(NEW);

        client.post(200, client.home() + "/withdraw", Map.of("grounds", GROUNDS));

        assertThat(client.status(revision)).isEqualTo("DISCARDED");
        assertThat(client.read(client.round(revision)).path("status").asString())
                .isEqualTo("WITHDRAWN");
        assertThat(client.document()).contains(OLD).doesNotContain(NEW);
    }

    @Test
    void itKeepsTheFormsWithWhichItOpenedAndTheNextHasTheChambersOwn() {
        RevisionClient client = approved();
        String revision = client.open(VISION);
        client.writeVision(NEW);
        String name = "forms/creation/define-vision.form";
        ObjectNode form = (ObjectNode) JsonMapper.shared().readTree(shipped(name));
        form.withArrayProperty("components")
                .addObject()
                .put("id", "Field_motto")
                .put("type", "textfield")
                .put("key", "motto")
                .put("label", "Lema regional")
                .putObject("validate")
                .put("required", true);
        activate(Map.of(name, form.toString()));

        client.submit(revision);
        client.council(Vote.APPROVE);
        String next = client.open(VISION);

        assertThat(client.steps().data(VISION).path("vision").asString()).isEqualTo(NEW);
        assertThat(client.post(422, next + "/submit", Map.of("grounds", GROUNDS))
                        .at("/errors/0/field")
                        .asString())
                .isEqualTo("define-vision.motto");
    }

    @Test
    void aLapsedVoteCanBeRecalledAlthoughAMemberHadVoted() {
        RevisionClient client = approved();
        String revision = client.propose(NEW);
        String round = client.round(revision);
        client.api()
                .call(
                        200,
                        creation.chair(client.stage()),
                        "PUT /api" + round + "/ballot",
                        Map.of("data", Map.of("vote", "APPROVE")));
        client.post(409, round + "/recall", Map.of("grounds", GROUNDS));
        client.api()
                .call(200, creation.chair(client.stage()), "POST /api" + round + "/close", Map.of("grounds", GROUNDS));

        client.post(200, client.round(revision) + "/recall", Map.of("grounds", GROUNDS));

        assertThat(client.status(revision)).isEqualTo("DRAFT");
    }

    @Test
    void itWaitsWhileMilestoneTwoIsReopened() {
        RevisionClient client = RevisionClient.decided(new Api(mvc, as), creation, OLD, Vote.APPROVE_WITH_CONDITIONS);
        String revision = client.open(VISION);
        client.writeVision(NEW);
        lapseCondition(client);

        client.post(409, revision + "/submit", Map.of("grounds", GROUNDS));
        client.council(Vote.APPROVE);
        client.submit(revision);
        client.council(Vote.APPROVE_WITH_CONDITIONS);
        lapseCondition(client);

        assertThat(client.status(revision)).isEqualTo("APPROVED_WITH_CONDITIONS");
        assertThat(client.document()).contains(NEW);
    }

    private void lapseCondition(RevisionClient client) {
        String condition = client.read(
                        "/conditions?pending=true&initiative=" + client.stage().initiative())
                .at("/items/0/id")
                .asString();
        String instance = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(condition)
                .singleResult()
                .getId();
        management.executeJob(management
                .createJobQuery()
                .processInstanceId(instance)
                .activityId("BoundaryEvent_DueDatePassed")
                .singleResult()
                .getId());
    }

    private RevisionClient approved() {
        return RevisionClient.approved(new Api(mvc, as), creation, OLD);
    }
}

package org.hito.creation.milestone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.history.InitiativeHistory;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Tests what a recall does to the council's earlier remarks, and who reads its reasons. */
@HitoTest
class RecallAfterReturnTest {

    private static final String GROUNDS = "Faltaba el convenio con Telares";

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private Stage stage;

    @BeforeEach
    void aSubmittedMilestone() {
        api = new Api(mvc, as);
        stage = fixture.registered();
        fixture.completeAllSteps(stage);
    }

    @Test
    void theNextSubmissionKeepsTheRemarksAndIsComparedWithTheDecidedOne() {
        fixture.council(stage, Vote.RETURN);
        fixture.workOn(
                stage,
                "answer-remarks",
                data -> data.path("remarks").forEach(it -> ((ObjectNode) it).put("answer", "Ya hay cifras")));
        fixture.workUntil(stage, "submit-milestone");
        fixture.workOn(stage, "submit-milestone", data -> data.put("summary", "Resumen del segundo envío"));
        recall();
        fixture.workUntil(stage, "submit-milestone");

        fixture.workOn(stage, "submit-milestone", data -> data.put("summary", "Resumen del tercer envío"));

        assertThat(api.get(
                                stage.director(),
                                "/api/initiatives/" + stage.initiative() + "/dossier?phase=MOBILISATION&round=3")
                        .at("/dossiers/0/remarks"))
                .extracting(
                        it -> it.path("remark").asString(),
                        it -> it.path("answer").asString())
                .containsOnly(tuple("Por estas razones", "Ya hay cifras"));
        assertThat(api.page(fixture.chair(stage), round()))
                .contains("Ya hay cifras", "Resumen del tercer envío")
                .doesNotContain("Resumen del segundo envío");
    }

    @Test
    void aRecusedMemberDoesNotReadTheReasons() {
        UUID member = fixture.chair(stage);
        String round = round();
        api.call(200, member, "POST /api" + round + "/recusals", Map.of("grounds", "Soy socia de Telares"));

        recall();

        for (String path : List.of(round, "/initiatives/" + stage.initiative() + "/history")) {
            assertThat(api.get(stage.director(), "/api" + path).toString())
                    .as(path)
                    .contains(GROUNDS);
            assertThat(api.get(member, "/api" + path).toString()).as(path).doesNotContain(GROUNDS);
            assertThat(api.page(member, path)).as(path).doesNotContain(GROUNDS);
        }
    }

    @Test
    void aMembersProofIsRedactedWithoutASignedInUser(
            @Autowired InitiativeHistory readable, @Autowired History history) {
        UUID member = fixture.chair(stage);
        api.call(200, member, "POST /api" + round() + "/recusals", Map.of("grounds", "Soy socia de Telares"));
        recall();
        AuditStream stream = AuditStream.initiative(stage.initiative());

        Predicate<HistoryEntry> disclosed = fixture.as(member, () -> readable.fullyReadableTest(stage.initiative()));

        assertThat(disclosed)
                .rejects(history.entry(stream, history.last(stream, "initiative.milestone-recalled"))
                        .orElseThrow());
    }

    private String round() {
        return "/rounds/" + fixture.openRound(stage).id();
    }

    private void recall() {
        api.call(200, stage.director(), "POST /api" + round() + "/recall", Map.of("grounds", GROUNDS));
    }
}

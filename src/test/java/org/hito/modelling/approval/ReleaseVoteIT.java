package org.hito.modelling.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.command.Confirmation;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@AtDepth(Depth.CI)
class ReleaseVoteIT extends ReleaseTestBase {

    private static final String PHASE = "bpmn/creation/phase-strategy.bpmn";
    private static final String TABLE = "bpmn/creation/environment-viability.dmn";
    private static final String GROUNDS = "{\"grounds\": \"Lo pide el <b>área</b> jurídica\"}";

    @Autowired
    Community community;

    @Autowired
    Bodies bodies;

    @Autowired
    RoundList rounds;

    @Autowired
    CastBallot castBallot;

    @Autowired
    RecordCheck recordCheck;

    private UUID admin;
    private UUID chair;
    private UUID council;
    private ModelRelease release;

    @BeforeEach
    void draftARelease() {
        council = bodies.communityCouncil()
                .orElseGet(() -> creation.initiative(creation.registered()).body());
        chair = bodies.seats(council).get(0).holder();
        admin = as.view("admin").id();
        release = draft(Map.of(PHASE, shipped(PHASE).replace("Definir la visión", "Acordar la visión")));
    }

    @Test
    void anApprovedReleaseCanBeActivatedAndProved(@TempDir Path folder) throws Exception {
        List<Difference> before = recordCheck.in(Set.of(), Set.of("model-release", "question", "ballot"));
        String round = submit();
        assertThat(read(chair, round).at("/papers/0/sha256").asString()).isEqualTo(release.hash());
        assertThat(page(chair, round))
                .contains(
                        "Process release " + release.number(), release.path() + "/changes", "Changes: 1 in processes");
        assertThat(page(chair, release.path() + "/changes"))
                .contains("Definir la visión", "Acordar la visión", "data-note=\"UserTask_DefineVision\"");
        assertThatThrownBy(() -> releases.save(release.id(), release.revision(), Map.of(), Set.of(PHASE)))
                .isInstanceOf(StateConflict.class);
        send(409, admin, release.path() + "/submit", null);
        send(409, admin, release.path() + "/activate", null);

        vote(Vote.APPROVE);

        assertThat(status()).isEqualTo(ReleaseStatus.APPROVED);
        assertThat(page(admin, "/")).contains("The council approved process release " + release.number() + ".");
        assertThat(page(chair, "/decisions")).contains("Process release " + release.number());
        assertThat(page(admin, round)).contains("Approved").doesNotContain("proof.zip");
        Answer.of(mvc, 403, get("/api" + round + "/proof.zip").with(as.person(admin)));
        Answer.of(mvc, 404, get("/api" + round).with(as.person(community.person("other", "ADMINISTRATOR"))));
        send(409, chair, round + "/reopen", GROUNDS);
        send(200, admin, release.path() + "/activate", null);
        UnpackedProof proof = UnpackedProof.of(
                Answer.bytes(mvc, 200, get("/api" + round + "/proof.zip").with(as.person(chair))), folder);
        assertThat(proof.text("papers/" + release.hash() + ".json")).contains(PHASE);
        assertThat(proof.text("papers/" + release.hash() + ".en.html")).contains("Step “Acordar la visión”");
        assertThat(proof.verify().exitCode()).isZero();
        assertThat(recordCheck.in(Set.of(), Set.of("model-release", "question", "ballot")))
                .isSubsetOf(before);
    }

    @ParameterizedTest
    @CsvSource({"RETURN, RETURNED, returned", "REJECT, REJECTED, rejected"})
    void aRefusedReleaseCannotBeActivated(Vote vote, ReleaseStatus expected, String verb) {
        submit();

        vote(vote);

        assertThat(status()).isEqualTo(expected);
        assertThat(page(admin, "/")).contains("The council " + verb + " process release " + release.number());
        assertThat(page(admin, release.path())).contains("Por estas razones");
        send(409, admin, release.path() + "/activate", null);
    }

    @Test
    void theConditionsOfAnApprovalGoToTheSubmitter() {
        admin = community.person("submitter", "ADMINISTRATOR");
        submit();

        vote(Vote.APPROVE_WITH_CONDITIONS);

        assertThat(status()).isEqualTo(ReleaseStatus.APPROVED);
        assertThat(page(
                        admin,
                        "/tasks/" + read(admin, "/tasks").at("/items/0/id").asString()))
                .contains("Firmar el convenio");
        assertThat(page(
                        admin,
                        "/conditions/"
                                + read(admin, "/conditions").at("/items/0/id").asString()))
                .contains("Firmar el convenio");
        assertThat(page(admin, release.path())).contains("Firmar el convenio");
    }

    @Test
    void aLapsedVoteIsRepeatedUntilItIsWithdrawn() {
        send(200, chair, submit() + "/close", GROUNDS);
        String lapsed = "release " + release.number() + " ended without a quorum";
        assertThat(status()).isEqualTo(ReleaseStatus.SUBMITTED);
        assertThat(lastRound().number()).isEqualTo(2);
        assertThat(page(admin, "/")).contains(lapsed);

        send(422, admin, release.path() + "/withdraw", "{}");
        send(200, admin, release.path() + "/withdraw", GROUNDS);

        assertThat(status()).isEqualTo(ReleaseStatus.WITHDRAWN);
        assertThat(lastRound().end().status()).isEqualTo(RoundStatus.WITHDRAWN);
        assertThat(page(admin, "/")).doesNotContain(lapsed);
        assertThat(page(chair, "/rounds/" + lastRound().id())).contains("withdrawn", "&lt;b&gt;área");
    }

    @Test
    void aDraftWithProblemsCannotBeSubmitted() {
        release = draft(Map.of(TABLE, "not a table", PHASE, "not a process"));

        send(409, admin, release.path() + "/submit", null);

        assertThat(page(admin, release.path() + "/changes")).contains("This file cannot be read");
    }

    @Test
    void theCouncilReadsOnlyWhatWasSubmitted() {
        String diagram = release.path() + "/changes/diagram?file=" + PHASE;
        Answer.of(mvc, 404, get(diagram).with(as.visitor(chair)));
        send(403, as.view("auditor").id(), release.path() + "/submit", null);

        Answer.of(mvc, 302, post(release.path() + "/submit").with(as.visitor(admin)));

        assertThat(page(chair, diagram)).contains("Acordar la visión");
        Answer.of(mvc, 404, get("/api" + release.path() + "/changes").with(as.person("director")));
        send(200, admin, release.path() + "/withdraw", GROUNDS);
    }

    @Test
    void pastResultsFollowTheReadRuleOfTheirAuditEntries() {
        String foreign = checkedInitiative(
                community
                        .council(BodyKind.PROMOTER_COUNCIL, "Otro consejo", 3, CouncilRule.SIMPLE)
                        .body(),
                true);
        String own = checkedInitiative(council, true);
        String unsubmitted = checkedInitiative(council, false);
        release = draft(Map.of(TABLE, shipped(TABLE).replace("&gt;= 3", "&gt;= 0")));
        submit();

        assertThat(pastResults(admin).path("different").asInt()).isGreaterThanOrEqualTo(2);
        assertThat(pastResults(admin).path("cases")).isEmpty();
        assertThat(pastResults(as.view("auditor").id()).toString()).contains(own, foreign, "Débil");

        assertThat(page(chair, release.path() + "/changes"))
                .contains(own, "Verdict: Weak")
                .doesNotContain(foreign, unsubmitted);
        send(200, admin, release.path() + "/withdraw", GROUNDS);
    }

    private String checkedInitiative(UUID decidingCouncil, boolean submitted) {
        CreationFixture.Stage stage = creation.withCouncil(decidingCouncil).registered();
        creation.workUntil(stage, "submit-milestone");
        if (submitted) {
            creation.work(stage);
        }
        return stage.initiative().toString();
    }

    private JsonNode pastResults(UUID reader) {
        return read(reader, release.path() + "/changes").at("/pastResults/0");
    }

    /** Returns the path of the round. */
    @Test
    void aReleaseWithoutChangesCannotBeSubmitted() {
        assertThat(page(admin, release.path())).contains("/submit");
        release = draft(Map.of());

        assertThat(page(admin, release.path())).contains("changes nothing").doesNotContain("/submit");
        assertThat(read(admin, release.path()).at("/warnings/0/message").asString())
                .contains("no cambia nada");
        assertThat(send(409, admin, release.path() + "/submit", null)
                        .path("detail")
                        .asString())
                .contains("no cambia nada");
    }

    @Test
    void theSummaryAndOutdatedEnglishAreListed() {
        assertThat(read(admin, release.path() + "/changes")
                        .at("/summary/0/changes/0/element")
                        .asString())
                .isEqualTo("UserTask_DefineVision");
        assertThat(read(admin, release.path()).path("warnings").toString())
                .contains("Acordar la visión", "Define the vision");
        assertThat(page(admin, release.path() + "/edit/elements?file=" + PHASE)).contains("no English");
    }

    @Test
    void revertingToAnEarlierReleaseWarnsOfTheChangesItUndoes() throws Exception {
        ModelRelease standard = releases.active();
        activate(Map.of(PHASE, shipped(PHASE).replace("Definir la visión", "Acordar la visión")));
        String loss = "Going back undoes the change to Step “Acordar la visión”";

        assertThat(read(admin, standard.path()).at("/warnings/0/message").asString())
                .contains("Al volver", "Acordar la visión", "lo anterior (Nombre: Definir la visión)");
        assertThat(page(admin, standard.path())).contains(loss);
        assertThat(mvc.perform(post(standard.path() + "/activate")
                                .header("Accept-Language", "en")
                                .param(Confirmation.PARAMETER, "false")
                                .with(as.visitor(admin)))
                        .andReturn()
                        .getResponse()
                        .getContentAsString())
                .contains("id=\"confirmation\"", loss);
    }

    private String submit() {
        return "/rounds/"
                + send(200, admin, release.path() + "/submit", null)
                        .path("round")
                        .asString();
    }

    private void vote(Vote vote) {
        Round round = lastRound();
        for (RollSeat seat : round.roll()) {
            if (seat.mayVote() && lastRound().open()) {
                community.run(seat.holder(), () -> castBallot.execute(round.id(), Community.ballot(vote)));
            }
        }
    }

    private Round lastRound() {
        return rounds.last(releases.get(release.id()).item()).orElseThrow();
    }

    private ReleaseStatus status() {
        return releases.get(release.id()).status();
    }

    private JsonNode send(int status, UUID person, String path, @Nullable String body) {
        return JsonMapper.shared()
                .readTree(Answer.of(mvc, status, post("/api" + path).with(as.person(person)), body));
    }

    private JsonNode read(UUID person, String path) {
        return JsonMapper.shared()
                .readTree(Answer.of(mvc, 200, get("/api" + path).with(as.person(person))));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).header("Accept-Language", "en").with(as.visitor(person)));
    }
}

package org.hito.modelling.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.council.body.Bodies;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.validation.ModelFault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.request.AbstractMockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests uploading, validating, activating and rolling back model releases (versions of the processes and forms),
 * through the REST API and the pages.
 */
@AtDepth(Depth.CI)
class ModelReleasesIT extends ReleaseTestBase {

    private static final String API = "/api/model-releases";
    private static final String MODEL = "bpmn/creation/phase-mobilisation.bpmn";
    private static final String FORM = "forms/creation/write-narrative.form";
    private static final String ENGLISH = "i18n/models_en.properties";

    @Autowired
    RecordCheck records;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transaction;

    @AfterEach
    void requireVotesAgain() {
        activateWithoutVote("OFF");
    }

    @Test
    void newWorkFollowsAnActivatedUploadUntilTheAdministratorGoesBack() {
        ModelRelease standard = releases.active();
        JsonNode draft = upload(zip(MODEL, renamed("Plantear la apuesta")));
        assertThat(draft.path("status").asString()).isEqualTo("DRAFT");
        assertThat(draft.path("problems")).isEmpty();
        call(409, post(path(draft) + "/activate"));
        assertThat(tasks(creation.registered())).contains("Formular la hipótesis");

        activateWithoutVote("ON");
        assertThat(call(200, post(path(draft) + "/activate")).path("status").asString())
                .isEqualTo("ACTIVE");
        CreationFixture.Stage onUpload = creation.registered();
        activateWithoutVote("OFF");
        call(200, post("/api" + standard.path() + "/activate"));

        assertThat(tasks(onUpload)).contains("Plantear la apuesta");
        assertThat(tasks(creation.registered())).contains("Formular la hipótesis");
        JsonNode listed = call(200, get(API).param("limit", "1")).path("items").path(0);
        assertThat(listed.path("status").asString()).isEqualTo("SUPERSEDED");
        assertThat(listed.path("initiatives").asInt()).isOne();
        assertThat(page("/model-releases/" + draft.path("id").asString()))
                .contains(creation.initiative(onUpload).name(), "Volver a esta versión");
        assertThat(page(standard.path())).contains(draft.path("id").asString() + "/migration");
        assertThat(page("/model-releases")).contains(standard.path(), MODEL);
        assertThat(records.compare())
                .filteredOn(it -> it.kind().startsWith("model"))
                .isEmpty();
    }

    @Test
    void theCouncilIsNotifiedOfTheSettingAndOfAnActivationWithoutItsVote(@Autowired Bodies bodies) {
        creation.registered();
        UUID council = bodies.communityCouncil().orElseThrow();
        UUID member = bodies.seats(council).get(0).holder();

        activateWithoutVote("ON");
        ModelRelease active = activate(Map.of(MODEL, renamed("Apostar")));

        assertThat(jdbc.sql("SELECT event || args FROM inbox_notice WHERE key = ?")
                        .param("member@" + council)
                        .query(String.class)
                        .list())
                .contains("model-release.vote-waived{}")
                .anyMatch(it -> it.contains(active.path() + "/changes"));
        assertThat(Answer.of(mvc, 200, get(active.path() + "/changes").with(as.visitor(member))))
                .contains("Apostar");
    }

    @Test
    void aProblemNamesItsElementAndBlocksActivationUntilTheFileIsRemoved() {
        activateWithoutVote("ON");
        JsonNode draft = upload(zip(MODEL, shipped(MODEL).replace("\"formulate-hypothesis\"", "\"missing\"")));

        JsonNode problem = draft.path("problems").path(0);
        assertThat(problem.path("file").asString()).isEqualTo(MODEL);
        assertThat(problem.path("element").asString()).isEqualTo("UserTask_FormulateHypothesis");
        assertThat(problem.path("message").asString()).contains("missing");
        String page = "/model-releases/" + draft.path("id").asString();
        assertThat(page(page))
                .contains("data-note=\"UserTask_FormulateHypothesis\"")
                .doesNotContain("/activate");
        call(409, post(path(draft) + "/activate"));

        Answer.of(
                mvc,
                302,
                post(page + "/remove-file")
                        .param("name", MODEL)
                        .param("revision", "1")
                        .with(as.visitor("admin")));
        assertThat(page(page)).contains("/activate");
    }

    @ParameterizedTest
    @ValueSource(strings = {MODEL, FORM, ENGLISH, "bpmn/creation/phase-readiness.dmn"})
    void aMalformedFileIsAProblemOfTheDraft(String name) {
        JsonNode draft = upload(zip(name, "<{\\uZZ"));

        assertThat(draft.path("problems")).isNotEmpty();
        assertThat(page("/model-releases/" + draft.path("id").asString())).contains("problem-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDownloadUploadsToTheSameHash(boolean own) {
        ModelRelease draft = draft(Map.of(MODEL, renamed("Apostar")));

        JsonNode copy = upload(Answer.bytes(
                mvc, 200, get(draft.path() + "/files.zip?own=" + own).with(as.visitor("auditor"))));

        assertThat(copy.path("hash").asString()).isEqualTo(draft.hash());
        assertThat(copy.path("files")).extracting(JsonNode::asString).containsExactly(MODEL);
    }

    @Test
    void aSingleFileChangesTheActiveReleaseAndAnArchiveReplacesIt() {
        activate(Map.of(FORM, shipped(FORM) + "\n"));

        assertThat(call(201, multipart(API).file(modelFile("Apostar"))).path("files"))
                .hasSize(2);
        assertThat(upload(zip(MODEL, renamed("Apostar"))).path("files")).hasSize(1);
    }

    @Test
    void onlyTheLatestRevisionOfADraftCanBeChanged() {
        String draft = path(call(201, post("/api" + releases.active().path() + "/drafts")));

        call(200, multipart(draft + "/files?revision=1").file(modelFile("Primero")));
        call(409, multipart(draft + "/files?revision=1").file(modelFile("Segundo")));
        call(200, post(draft + "/discard"));
        call(409, multipart(draft + "/files?revision=2").file(modelFile("Tercero")));
        call(409, post(draft + "/activate"));

        assertThat(Answer.of(mvc, 200, get(draft + "/file").param("name", MODEL).with(as.person("admin"))))
                .contains("Primero");
    }

    @Test
    void anOlderDraftCannotUndoALaterReleaseButCanBeCombinedWithIt() {
        String strategy = "bpmn/creation/phase-strategy.bpmn";
        activateWithoutVote("ON");
        String older = "/api"
                + draft(Map.of(strategy, shipped(strategy) + "\n", ENGLISH, "phase-strategy=Two"))
                        .path();
        ModelRelease conflicting = draft(Map.of(MODEL, renamed("Proponer")));
        activate(Map.of(MODEL, renamed("Apostar"), ENGLISH, "phase-mobilisation=One"));

        call(409, post(older + "/activate"));
        assertThat(releases.problems(conflicting)).extracting(ModelFault::key).contains("conflict", "outdated");
        call(200, post(path(call(201, post(older + "/drafts"))) + "/activate"));

        assertThat(releases.ownFiles(releases.active().id()))
                .containsOnlyKeys(MODEL, strategy, ENGLISH)
                .containsEntry(ENGLISH, "phase-mobilisation=One\nphase-strategy=Two\n".getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"auditor, 200", "director, 403", "chair, 403"})
    void onlyAdministratorsChangeReleases(String person, int readStatus) {
        String draft = "/api" + draft(Map.of()).path();

        for (String path : List.of(API, draft, draft + "/files.zip", draft + "/file?name=" + MODEL)) {
            Answer.bytes(mvc, readStatus, get(path).with(as.person(person)));
        }
        for (String command : List.of("/activate", "/discard", "/drafts")) {
            Answer.of(mvc, 403, post(draft + command).with(as.person(person)));
        }
        for (String path : List.of(API, draft + "/files?revision=1")) {
            Answer.of(mvc, 403, multipart(path).file(modelFile("Apostar")).with(as.person(person)));
        }
    }

    @Test
    void anUnknownGroupIsAWarningThatBlocksNothing() {
        ModelRelease active = activate(Map.of(
                MODEL, shipped(MODEL).replaceFirst("candidateGroups=\"[^\"]+\"", "candidateGroups=\"surveyors\"")));

        assertThat(call(200, get("/api" + active.path())).path("warnings").toString())
                .contains("surveyors");
        assertThat(page("/setup-warnings")).contains("surveyors");
    }

    @Test
    void rejectsEmptyUnknownAndOversizedUploads() {
        call(400, multipart(API));
        call(400, multipart(API).file("file", new byte[0]));
        call(400, multipart(API).file("file", new byte[10]));
        assertThat(call(413, multipart(API).file("file", new byte[ReleaseUploads.MAX_UPLOAD_BYTES + 1]))
                        .toString())
                .contains("5 MB");
    }

    @Test
    void filesThatWereChangedInTheDatabaseAreNotActivated() {
        activateWithoutVote("ON");
        ModelRelease draft = draft(Map.of(MODEL, renamed("Apostar")));

        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("DELETE FROM modelling_file WHERE release = ?")
                    .param(draft.id())
                    .update();
            assertThatThrownBy(() -> activation.execute(draft)).hasMessage("problem.model-release-altered");
        });
    }

    @Test
    void aChangeInTheDatabaseDiffersFromTheAuditLog() {
        ModelRelease active = activate(Map.of(MODEL, renamed("Apostar")));

        for (String change : List.of(
                "UPDATE modelling_file SET content = 'x' WHERE release = ?",
                "UPDATE modelling_release SET status = 'APPROVED' WHERE id = ?",
                "UPDATE modelling_release SET item = id WHERE id = ?",
                "UPDATE modelling_deployment SET deployment = 'other' WHERE release = ?")) {
            transaction.executeWithoutResult(status -> {
                status.setRollbackOnly();
                jdbc.sql(change).param(active.id()).update();
                assertThat(records.differences(it -> it.name().equals("model-release")))
                        .as(change)
                        .isNotEmpty();
            });
        }
        assertThat(records.on(active.path())).isEmpty();
    }

    private static String renamed(String name) {
        return shipped(MODEL).replace("Formular la hipótesis", name);
    }

    private static MockMultipartFile modelFile(String stepName) {
        return new MockMultipartFile(
                "file", "diagram_1.bpmn", null, renamed(stepName).getBytes(UTF_8));
    }

    private static byte[] zip(String name, String content) {
        return ReleaseArchive.write(Map.of(name, content.getBytes(UTF_8)));
    }

    private static String path(JsonNode release) {
        return API + "/" + release.path("id").asString();
    }

    private JsonNode upload(byte[] archive) {
        return call(201, multipart(API).file("file", archive));
    }

    private JsonNode call(int status, AbstractMockHttpServletRequestBuilder<?> request) {
        return JsonMapper.shared().readTree(Answer.of(mvc, status, request.with(as.person("admin"))));
    }

    private String page(String path) {
        return Answer.of(mvc, 200, get(path).param("lang", "es").with(as.visitor("admin")));
    }

    private String tasks(CreationFixture.Stage stage) {
        return Answer.of(
                mvc, 200, get("/api/tasks").header("Accept-Language", "es").with(as.person(stage.director())));
    }

    private void activateWithoutVote(String value) {
        Answer.of(
                mvc,
                200,
                put("/api/community/ACTIVATE_WITHOUT_VOTE").with(as.person("admin")),
                "{\"value\":\"" + value + "\"}");
    }
}

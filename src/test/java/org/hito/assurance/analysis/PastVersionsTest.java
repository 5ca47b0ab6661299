package org.hito.assurance.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.assurance.analysis.VersionChange.Kind;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that earlier versions of models and forms stay readable, and that a later version lists its differences. */
@HitoTest
class PastVersionsTest {

    private static final String FORM = "forms/project/record-spending.form";
    private static final String MODEL = "bpmn/council/agreed-task.bpmn";

    @Autowired
    RepositoryService repository;

    @Autowired
    PastVersions versions;

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private final List<String> deployed = new ArrayList<>();

    @AfterEach
    void forget() {
        deployed.forEach(it -> repository.deleteDeployment(it, true));
    }

    @Test
    void addedRemovedRenamedAndNewlyRequiredQuestionsAreReported() throws IOException {
        String first = Files.readString(Path.of(FORM)).replace("\"id\": \"record-spending\"", "\"id\": \"tested\"");
        deploy("forms/project/tested.form", first);
        deploy("forms/project/tested.form", first);
        deploy(
                "forms/project/tested.form",
                first.replace("\"key\": \"payee\"", "\"key\": \"receiver\"").replace("\"Concepto\"", "\"Motivo\""));

        PastVersions.VersionComparison versionComparison = versions.show("tested:3", null);
        assertThat(versionComparison.thing().versions())
                .extracting(it -> it.version())
                .as("the second changed nothing")
                .containsExactly(1, 3);
        assertThat(versionComparison.changes())
                .extracting(VersionChange::kind, VersionChange::element)
                .containsExactlyInAnyOrder(
                        tuple(Kind.RENAMED, "concept"),
                        tuple(Kind.ADDED, "receiver"),
                        tuple(Kind.REQUIRED, "receiver"),
                        tuple(Kind.REMOVED, "payee"));
        assertThat(versions.show("tested:2", null).other())
                .as("what was in force then was the first")
                .isNull();
    }

    @Test
    void optionsAreShownAndChangedOptionsAreReported() throws IOException {
        String first = Files.readString(Path.of("forms/council/vote-on-milestone.form"))
                .replace("\"id\": \"vote-on-milestone\"", "\"id\": \"tested-choice\"");
        deploy("forms/council/tested-choice.form", first);
        deploy(
                "forms/council/tested-choice.form",
                first.replace("\"Abstenerse\"", "\"No opinar\"")
                        .replace("\"Rechazar\"", "\"Negar\"")
                        .replace("\"REJECT\"", "\"DENY\""));

        assertThat(versions.show("tested-choice:2", null).changes())
                .extracting(VersionChange::kind, VersionChange::element, VersionChange::before, VersionChange::after)
                .containsExactly(tuple(Kind.CHANGED, "vote", "Rechazar, Abstenerse", "Negar, No opinar"));
        UUID anybody = fixture.person("anybody", null);
        assertThat(page(anybody, "/versions?of=tested-choice:2"))
                .contains("cambiaron sus opciones", "Opciones: Aprobar · Aprobar con condiciones", "Negar · No opinar");
        assertThat(page(anybody, "/versions?of=vote-on-milestone:1")).contains("Rechazar · Abstenerse");
    }

    @Test
    void questionShowsWhenItIsAskedAndWhenItIsRequired() {
        assertThat(versions.show("vote-on-milestone:1", null).questions())
                .extracting(it -> it.field().path(), FormQuestion::only)
                .containsExactly(
                        tuple("vote", List.of()),
                        tuple("grounds", List.of()),
                        tuple("conditions", List.of(List.of("Aprobar con condiciones"))),
                        tuple("conditions.text", List.of(List.of("Aprobar con condiciones"))),
                        tuple("conditions.due", List.of(List.of("Aprobar con condiciones"))));
        UUID anybody = fixture.person("anybody", null);
        assertThat(page(anybody, "/versions?of=vote-on-milestone:1"))
                .contains("Solo con «Aprobar con condiciones»", "Obligatorias, salvo si aprueba sin condiciones");
        assertThat(page(anybody, "/versions?of=link-beneficiaries:1")).contains("Solo en algunos casos");
    }

    @Test
    void renamedAndReassignedTaskIsReportedAndTheOldDiagramIsKept() throws Exception {
        String first = Files.readString(Path.of(MODEL)).replace("\"agreed-task\"", "\"tested-model\"");
        deploy("bpmn/council/tested-model.bpmn", first);
        deploy(
                "bpmn/council/tested-model.bpmn",
                first.replace("Cumplir el compromiso", "Cumplir lo acordado")
                        .replace("candidateGroups=\"owner\"", "candidateGroups=\"director\""));

        assertThat(versions.show("tested-model:2", null).changes())
                .extracting(VersionChange::kind, VersionChange::before, VersionChange::after)
                .containsExactly(
                        tuple(Kind.RENAMED, "Cumplir el compromiso", "Cumplir lo acordado"),
                        tuple(Kind.GIVEN, "responsable", "dirección"));
        UUID anybody = fixture.person("anybody", null);
        assertThat(page(anybody, "/models/tested-model?version=1")).contains("Cumplir el compromiso");
        assertThat(page(anybody, "/versions?of=tested-model:2"))
                .contains("data-note=\"UserTask_ReportAgreedTask\"", "Cumplir lo acordado");
    }

    @Test
    void raisedMinimumIsReportedFromOldToNewWhicheverVersionIsOpened() throws IOException {
        String first = Files.readString(Path.of("bpmn/creation/phase-readiness.dmn"))
                .replace("\"phase-readiness\"", "\"tested-table\"");
        deploy("bpmn/creation/tested-table.dmn", first);
        deploy("bpmn/creation/tested-table.dmn", first.replaceFirst("&gt;= 3", "&gt;= 5"));

        assertThat(versions.show("tested-table:2", null).changes())
                .extracting(VersionChange::kind, VersionChange::element, VersionChange::before, VersionChange::after)
                .containsExactly(tuple(
                        Kind.CHANGED,
                        "Rule_CommitmentMet",
                        "Empresas comprometidas: >= 3",
                        "Empresas comprometidas: >= 5"));
        UUID anybody = fixture.person("anybody", null);
        for (String asked : List.of("tested-table:2", "tested-table:1&with=2")) {
            assertThat(page(anybody, "/versions?of=" + asked))
                    .contains(
                            "de la versión 1 a la 2",
                            "Fila\u00a01",
                            "cambió su contenido",
                            "Empresas comprometidas: &gt;= 5");
        }
    }

    @Test
    void auditEntryOfACompletedTaskLinksToItsFormAndModelVersions() {
        Stage stage = fixture.registered();
        fixture.workOn(stage, "formulate-hypothesis");
        int submitted = fixture.auditEvents(stage).lastIndexOf("task.submitted") + 1;

        String entry = page(stage.director(), "/initiatives/" + stage.initiative() + "/history/" + submitted);
        assertThat(entry).contains("/versions?of=formulate-hypothesis:", "/versions?of=phase-mobilisation:");
        Answer.of(mvc, 404, get("/versions?of=formulate-hypothesis:999").with(as.visitor(stage.director())));
        Answer.of(mvc, 404, get("/api/versions?of=nothing").with(as.person(stage.director())));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)));
    }

    private void deploy(String name, String content) {
        deployed.add(repository
                .createDeployment()
                .name("tested")
                .addString(name, content)
                .deploy()
                .getId());
    }
}

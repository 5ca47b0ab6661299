package org.hito.creation.questionnaire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.initiative.Phase.MOBILISATION;
import static org.hito.initiative.Phase.STRATEGY;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.initiative.Phase;
import org.hito.journey.DownloadedText;
import org.hito.platform.print.word.WordFile;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Statements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/** A team downloads the questions of a phase as a Word file. */
@HitoTest
class PhaseQuestionnaireTest {

    private static final String LATER = "benchmark-experiences";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    private Api api;
    private Stage stage;
    private StepsClient team;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        team = new StepsClient(api, stage);
    }

    @Test
    void everyPhaseHasItsStepsFromTheFirstDay() throws IOException {
        for (Phase phase : Phase.values()) {
            XWPFDocument file = file(phase);

            List<String> titles = team.phase(phase)
                    .path("steps")
                    .valueStream()
                    .map(it -> it.path("title").asString())
                    .toList();
            assertThat(file.getParagraphs().stream()
                            .filter(it -> "Heading1".equals(it.getStyle()))
                            .map(XWPFParagraph::getText)
                            .map(it -> it.replaceFirst("\\d+\\. ", "")))
                    .isNotEmpty()
                    .containsExactlyElementsOf(titles);
            assertThat(text(file))
                    .contains("Escriba solo en las celdas blancas", "Sin empezar")
                    .doesNotContain("??");
        }
    }

    @Test
    void questionsComeWithHintsChoicesAndConditions() throws IOException {
        assertThat(text(file(MOBILISATION)))
                .contains(
                        "Ventas anuales (opcional)",
                        "En COP.",
                        "Solo si la respuesta a «Tipo de organización» es: Empresa.",
                        "☐ Alta",
                        "Opciones: Empresa · ");
    }

    @Test
    void answersAndDraftsStandBelowTheirQuestions() throws IOException {
        creation.workUntil(stage, "assess-environment");
        creation.work(stage, data -> data.put("businessCapacityGrounds", "Hay líderes & ganas"));
        team.draft(LATER, Map.of("adopt", "La marca", "evidence", List.of(creation.upload(stage))));
        team.draft("identify-actors", Map.of("actors", List.of(Map.of("name", "Cacaos del Sur", "kind", "FIRM"))));

        assertThat(text(file(MOBILISATION)))
                .containsSubsequence(
                        "\nHecho\n", "☒", "Hay líderes & ganas", "\nAbierto · Borrador de", "Cacaos del Sur\tEmpresa")
                .contains("La marca", "\nEn borrador · Borrador de", ".pdf");
        assertThat(DownloadedText.of(bytes(200, stage.director(), MOBILISATION)))
                .contains("Hay líderes & ganas");
        assertThat(text(file(STRATEGY))).doesNotContain("La marca", "Cacaos del Sur");
    }

    @Test
    void thePageLinksToTheFileInTheReadersLanguage() throws Exception {
        String path = team.home() + "/phases/STRATEGY/questions.docx";
        assertThat(api.page(stage.director(), team.home() + "/phases/STRATEGY")).contains(path);

        MockHttpServletResponse response = mvc.perform(
                        get(path).param("lang", "en").with(as.visitor(stage.director())))
                .andReturn()
                .getResponse();

        assertThat(response.getContentType()).startsWith(WordFile.MEDIA_TYPE);
        assertThat(response.getHeader("Content-Disposition")).contains("attachment", "questions.docx");
        assertThat(DownloadedText.of(response.getContentAsByteArray()))
                .contains("Questions of phase II", "Identify the markets", "en-US")
                .doesNotContain("opcional");
    }

    @Test
    void noStatementIsRepeatedForEachStep() throws Exception {
        creation.workUntil(stage, "identify-actors");
        team.draft(LATER, Map.of("adopt", "La marca"));
        bytes(200, stage.director(), MOBILISATION);

        List<Statements.Statement> statements = Statements.of(() -> bytes(200, stage.director(), MOBILISATION));

        assertThat(statements.stream().collect(Collectors.groupingBy(it -> it, Collectors.counting())))
                .isNotEmpty()
                .allSatisfy((sql, count) -> assertThat(count).as("%s", sql).isLessThan(3));
    }

    @Test
    void onlyTheTeamGetsTheFile() {
        String path = team.home() + "/phases/MOBILISATION/questions.docx";
        bytes(200, creation.member(stage, "SECRETARY"), MOBILISATION);
        UUID auditor = creation.person("auditor", "AUDITOR");

        for (UUID outsider : List.of(creation.chair(stage), creation.adviser(stage), auditor)) {
            bytes(404, outsider, MOBILISATION);
            Answer.of(mvc, 404, get(path).with(as.visitor(outsider)));
            assertThat(api.page(outsider, team.home())).doesNotContain("questions.docx");
        }
        api.call(404, stage.director(), "GET /api" + team.home() + "/phases/FIFTH/questions.docx", null);
    }

    private byte[] bytes(int status, UUID user, Phase phase) {
        return Answer.bytes(
                mvc,
                status,
                get("/api" + team.home() + "/phases/" + phase + "/questions.docx")
                        .with(as.person(user)));
    }

    private XWPFDocument file(Phase phase) throws IOException {
        return new XWPFDocument(new ByteArrayInputStream(bytes(200, stage.director(), phase)));
    }

    private static String text(XWPFDocument file) {
        return new XWPFWordExtractor(file).getText();
    }
}

package org.hito.creation.questionnaire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.questionnaire.WordClient.unread;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.initiative.Phase;
import org.hito.testing.Api;
import org.hito.testing.Archives;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A returned questionnaire meets what the team has done meanwhile. */
@AtDepth(Depth.CI)
@HitoTest
class WordImportIT {

    private static final String STEP = "benchmark-experiences";
    private static final String LIST = "experiences";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    QuestionnaireExports exports;

    @Autowired
    JdbcClient jdbc;

    private Api api;
    private Stage stage;
    private StepsClient team;
    private WordClient word;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        team = new StepsClient(api, stage);
        word = new WordClient(team, Phase.MOBILISATION, exports);
    }

    @Test
    void aPreviewWritesNothingAndAConfirmationKeepsAColleaguesText() {
        team.draft(STEP, Map.of("adopt", "La marca"));
        byte[] file = word.download("es");
        team.draft(STEP, Map.of("adopt", "La feria", "studySummary", "Tres casos"));

        JsonNode preview = word.upload(new Consultant(file)
                .answer(word.code(file, STEP, "adopt"), "El sello")
                .answer(word.code(file, STEP, "avoid"), "Los subsidios")
                .save());

        assertThat(team.data(STEP).has("avoid")).isFalse();
        assertThat(preview.path("changes").findValuesAsString("after")).containsExactly("Los subsidios");
        assertThat(preview.at("/conflicts/0/before").asString()).isEqualTo("La feria");
        assertThat(api.page(
                        stage.director(), word.path() + "/" + preview.path("id").asString()))
                .contains("1 cambio y 1 conflicto en 1 paso", "La feria", "El sello", "/confirm");
        word.confirm(preview);
        assertThat(draftPage())
                .contains(
                        "La feria",
                        "El sello",
                        "Los subsidios",
                        "Tres casos",
                        "Elija qué queda",
                        "La versión de «respuestas.docx»");
        assertThat(team.states(Phase.MOBILISATION)).contains(STEP + " DRAFTED");

        team.draft(STEP, Map.of("avoid", "Las cuotas"));
        word.confirm(preview);
        assertThat(team.data(STEP).path("avoid").asString()).isEqualTo("Las cuotas");
    }

    @Test
    void rowsAreRenamedRemovedAndAddedAndKeepTheirFiles() {
        String form = "formulate-hypothesis";
        String document = creation.upload(stage);
        team.draft(
                form,
                Map.of(
                        "analyses",
                        List.of(Map.of("title", "Sobra"), Map.of("title", "Censo", "document", List.of(document)))));
        byte[] file = word.download("es");
        String list = word.code(file, form, "analyses");
        String heading = heading(file, list, 0);

        JsonNode result = word.confirm(word.upload(new Consultant(file)
                .cell(list, 1, heading, "Censo de 2025")
                .cell(list, 2, heading, "Encuesta")
                .removeRow(list, 0)
                .save()));

        assertThat(result.path("changes").findValuesAsString("kind"))
                .containsExactly("CHANGED", "ROW_REMOVED", "ROW_ADDED");
        JsonNode rows = team.data(form).path("analyses");
        assertThat(rows.findValuesAsString("title")).containsExactly("Censo de 2025", "Encuesta");
        assertThat(rows.at("/0/document/0").asString()).isEqualTo(document);
    }

    @Test
    void aLaterVersionOfAFileBringsOnlyWhatChangedInIt() {
        byte[] file = word.download("es");
        String list = word.code(file, STEP, LIST);
        Consultant consultant = new Consultant(file)
                .answer(word.code(file, STEP, "adopt"), "Un sello de origen común")
                .answer(word.code(file, STEP, "avoid"), "Depender de un solo aportante");
        for (int row = 0; row < 3; row++) {
            consultant
                    .cell(list, row, heading(file, list, 0), "Caso " + row)
                    .cell(list, row, heading(file, list, 1), "País " + row)
                    .cell(list, row, heading(file, list, 2), "Duplicó sus ventas en " + row + " años");
        }
        word.confirm(word.upload(consultant.save()));
        team.draft(STEP, Map.of("avoid", "Las cuotas"));

        JsonNode result = word.confirm(word.upload(consultant
                .answer(word.code(file, STEP, "adopt"), "Una marca")
                .cell(list, 0, heading(file, list, 0), "Caso del cacao")
                .removeRow(list, 1)
                .save()));

        assertThat(result.path("earlierVersion").asString()).isEqualTo("respuestas.docx");
        assertThat(result.path("conflicts")).isEmpty();
        assertThat(result.path("changes").findValuesAsString("kind"))
                .containsExactly("CHANGED", "ROW_REMOVED", "CHANGED");
        assertThat(team.data(STEP).path(LIST).findValuesAsString("name")).containsExactly("Caso del cacao", "Caso 2");
        assertThat(team.data(STEP).path("avoid").asString()).isEqualTo("Las cuotas");
        assertThat(word.upload(consultant.removeTable(list).save()).path("changes"))
                .isEmpty();
    }

    @Test
    void anUnreadableValueOfALaterVersionKeepsTheEarlierOne() {
        byte[] file = word.download("es");
        String list = word.code(file, STEP, LIST);
        Consultant consultant = new Consultant(file).answer(word.code(file, STEP, "adopt"), "Un sello de origen común");
        for (int row = 0; row < 3; row++) {
            consultant
                    .cell(list, row, heading(file, list, 0), "Caso " + row)
                    .cell(list, row, heading(file, list, 2), "Duplicó sus ventas en " + row + " años")
                    .cell(list, row, dateHeading(file), "0" + (row + 1) + "/12/2025");
        }
        word.confirm(word.upload(consultant.save()));

        JsonNode result = word.confirm(word.upload(consultant
                .cell(list, 1, dateHeading(file), "por confirmar")
                .cell(list, 2, dateHeading(file), "")
                .removeRow(list, 0)
                .save()));

        assertThat(team.data(STEP).path(LIST).findValuesAsString("name")).containsExactly("Caso 1", "Caso 2");
        assertThat(team.data(STEP).findValuesAsString("studiedOn")).containsExactly("2025-12-02");
        assertThat(unread(result)).containsExactly("NOT_UNDERSTOOD por confirmar");
    }

    @Test
    void oneRowsSlipDoesNotChangeHowAnotherIsRead() {
        byte[] file = word.download("es");
        String list = word.code(file, STEP, LIST);
        String heading = dateHeading(file);

        JsonNode result = word.confirm(word.upload(new Consultant(file)
                .cell(list, 0, heading, "05-12-2025")
                .cell(list, 1, heading, "12/15/2025")
                .cell(list, 2, heading, "marzo de 2025")
                .save()));

        assertThat(team.data(STEP).findValuesAsString("studiedOn")).containsExactly("2025-12-05", "2025-03-31");
        assertThat(unread(result)).containsExactly("NOT_UNDERSTOOD 12/15/2025", "ASSUMED marzo de 2025");
        assertThat(api.page(
                        stage.director(), word.path() + "/" + result.path("id").asString()))
                .containsSubsequence(
                        "No se toma del archivo (1)", "12/15/2025", "Para precisar en los pasos (1)", "marzo de 2025");
    }

    @Test
    void whatIsNotTakenIsNamed() {
        team.draft("assess-environment", Map.of("firmCount", 40));
        byte[] file = word.download("es");
        String actors = word.code(file, "identify-actors", "actors");

        JsonNode result = word.confirm(word.upload(new Consultant(file)
                .answer(word.code(file, "assess-environment", "firmCount"), "bastantes")
                .mark(word.code(file, "assess-environment", "businessCapacity"), List.of("Alta", "Baja"))
                .cell(actors, 0, heading(file, actors, 0), "Alcaldía de Neiva")
                .cell(actors, 0, heading(file, actors, 1), "PUBLIC_LOCAL")
                .cell(actors, 0, "Tamaño", "Grande")
                .cell(actors, 1, heading(file, actors, 0), "Los Pinos")
                .cell(actors, 1, heading(file, actors, 1), "Parroquia")
                .addParagraph("Falta hablar con el gremio")
                .save()));

        assertThat(unread(result))
                .hasSize(5)
                .contains(
                        "CHOICE_IN_DOUBT Parroquia",
                        "NOT_UNDERSTOOD bastantes",
                        "NOT_ASKED Grande",
                        "OUTSIDE_ANSWERS Falta hablar con el gremio")
                .anyMatch(it -> it.startsWith("SEVERAL_CHOICES X ☐ Alta"));
        assertThat(team.data("assess-environment").path("firmCount").asInt()).isEqualTo(40);
        assertThat(api.page(stage.director(), team.home() + "/steps/identify-actors/draft"))
                .contains("Los Pinos", "Parroquia");
    }

    @Test
    void anAnswerToACompletedStepBecomesADraftOfItsCorrection() {
        byte[] early = word.download("es");
        creation.workUntil(stage, "identify-actors");
        String form = "assess-environment";
        byte[] file = word.download("es");
        String dossier = "/api" + team.home() + "/dossier";
        String correction = team.home() + "/dossier/" + form + "/correction";

        JsonNode result = word.confirm(word.upload(new Consultant(file)
                .answer(word.code(file, form, "businessCapacityGrounds"), "Hay tres líderes")
                .save()));

        assertThat(result.at("/steps/0/url").asString()).isEqualTo(correction);
        assertThat(result.path("changes")).hasSize(1);
        assertThat(api.page(stage.director(), correction)).contains("Hay tres líderes");
        assertThat(api.get(stage.director(), dossier).toString()).doesNotContain("Hay tres líderes");

        byte[] late = new Consultant(early)
                .answer(word.code(early, form, "politicalWillGrounds"), "Hay un plan")
                .save();
        assertThat(word.upload(late).path("conflicts")).hasSize(1);
        creation.completeAllSteps(stage);
        JsonNode submitted = word.confirm(word.upload(late));
        assertThat(submitted.path("steps")).isEmpty();
        assertThat(unread(submitted)).singleElement().asString().contains("STEP_CLOSED", "Hay un plan");
    }

    @Test
    void aFileOfAnotherInitiativeOrPhaseOrWithoutCodesIsRefused() {
        byte[] foreign =
                new WordClient(new StepsClient(api, creation.registered()), Phase.MOBILISATION, exports).download("es");
        byte[] later = new WordClient(team, Phase.STRATEGY, exports).download("es");
        byte[] plain = Consultant.textOnly(Consultant.edited(word.download("es"), it -> it.replace("HITO-", "")));
        Map<String, byte[]> parts = new LinkedHashMap<>(Archives.parts(plain));
        parts.replaceAll((_, part) ->
                new String(part, StandardCharsets.UTF_8).replace("HITO-", "").getBytes(StandardCharsets.UTF_8));

        assertThat(refusal(foreign)).contains("otra iniciativa");
        assertThat(refusal(later)).contains("fase II");
        assertThat(refusal(Archives.of(parts))).contains("no tiene el código");
        assertThat(refusal("hola".getBytes(StandardCharsets.UTF_8))).contains("no es un archivo DOCX");
    }

    @Test
    void onlyTheTeamUploadsAndOnlyTheUploaderSeesThePreview() {
        byte[] file = word.download("es");
        String preview =
                "/api" + word.path() + "/" + word.upload(file).path("id").asString();
        UUID colleague = creation.member(stage, "PROFESSIONAL");

        word.upload(201, colleague, file);
        for (UUID outsider : List.of(creation.chair(stage), creation.person("auditor", "AUDITOR"))) {
            word.upload(404, outsider, file);
        }
        api.call(404, colleague, "GET " + preview, null);
        api.call(404, colleague, "POST " + preview + "/confirm", null);
    }

    @Test
    void twoFilesAndAColleagueLoseNoText() {
        for (int seed = 0; seed < Depth.of(3, 8, 200); seed++) {
            Random random = new Random(seed);
            jdbc.sql("DELETE FROM inbox_step_draft WHERE initiative = ?")
                    .param(stage.initiative())
                    .update();
            team.draft(
                    STEP,
                    Map.of(
                            "adopt",
                            "Base " + seed,
                            LIST,
                            Stream.of("Chile", "Perú", "Italia")
                                    .map(it -> Map.of("name", it, "country", it))
                                    .toList()));
            byte[] file = word.download("es");
            Set<String> written = new HashSet<>();
            List<Runnable> turns = new ArrayList<>();
            for (String author : List.of("uno", "dos")) {
                byte[] returned = fillAtRandom(file, random, author, written);
                List<JsonNode> preview = new ArrayList<>();
                int at = random.nextInt(turns.size() + 1);
                turns.add(at, () -> preview.add(word.upload(returned)));
                turns.add(random.nextInt(at, turns.size()) + 1, () -> word.confirm(preview.getFirst()));
            }
            for (int i = 0; i < 3; i++) {
                String text = "colega" + i + "z";
                turns.add(random.nextInt(turns.size() + 1), () -> typeAtRandom(random, text, written));
            }

            turns.forEach(Runnable::run);

            assertThat(draftPage()).as("seed %d", seed).contains(written);
        }
    }

    private byte[] fillAtRandom(byte[] file, Random random, String author, Set<String> written) {
        Consultant consultant = new Consultant(file);
        String list = word.code(file, STEP, LIST);
        int removed = random.nextInt(6);
        for (String question : List.of("adopt", "avoid")) {
            if (random.nextBoolean()) {
                written.add(author + question);
                consultant.answer(word.code(file, STEP, question), author + question);
            }
        }
        for (int row = 0; row < 5; row++) {
            if (row != removed && random.nextBoolean()) {
                written.add(author + row + "z");
                consultant.cell(list, row, heading(file, list, random.nextInt(3)), author + row + "z");
            }
        }
        return (removed < 3 ? consultant.removeRow(list, removed) : consultant).save();
    }

    /** The colleague sees what she replaces or removes. */
    private void typeAtRandom(Random random, String text, Set<String> written) {
        JsonNode form = api.get(stage.director(), team.path(STEP) + "/form");
        ObjectNode data = (ObjectNode) form.path("data");
        String before = data.toString();
        ArrayNode rows = data.withArrayProperty(LIST);
        for (int i = 0; i < rows.size(); i++) {
            ((ObjectNode) rows.get(i)).set("_id", form.path("rowIds").path(LIST).get(i));
        }
        switch (rows.isEmpty() ? 0 : random.nextInt(4)) {
            case 0 -> rows.addObject().put("name", text);
            case 1 -> data.put(random.nextBoolean() ? "adopt" : "avoid", text);
            case 2 ->
                ((ObjectNode) rows.get(random.nextInt(rows.size())))
                        .put(random.nextBoolean() ? "name" : "country", text);
            default -> rows.remove(random.nextInt(rows.size()));
        }
        written.removeIf(it -> before.contains(it) && !data.toString().contains(it));
        if (data.toString().contains(text)) {
            written.add(text);
        }
        team.draft(STEP, data);
    }

    private String heading(byte[] file, String list, int column) {
        return word.exportOf(file).steps().stream()
                .flatMap(it -> it.lists().stream())
                .filter(it -> it.code().equals(list))
                .findFirst()
                .orElseThrow()
                .columns()
                .get(column)
                .label();
    }

    private String dateHeading(byte[] file) {
        return word.exportOf(file).steps().stream()
                .flatMap(it -> it.lists().stream())
                .flatMap(it -> it.columns().stream())
                .filter(it -> it.path().equals(LIST + ".studiedOn"))
                .findFirst()
                .orElseThrow()
                .label();
    }

    private String draftPage() {
        return api.page(stage.director(), team.home() + "/steps/" + STEP + "/draft");
    }

    private String refusal(byte[] file) {
        return word.upload(400, stage.director(), file).path("detail").asString();
    }
}

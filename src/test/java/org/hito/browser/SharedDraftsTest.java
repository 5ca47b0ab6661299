package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.People;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** A director and a colleague write in the same task, and one person in two tabs. */
@HitoTest
class SharedDraftsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    People people;

    @Autowired
    JdbcClient jdbc;

    private CreationFixture.Stage stage;
    private UUID colleague;
    private String task;
    private FormTab hers;
    private FormTab his;

    @BeforeEach
    void openTheTask() {
        stage = creation.registered();
        colleague = creation.member(stage, "PROFESSIONAL");
        task = "/tasks/" + creation.open(stage).get(0).id();
        hers = tab(stage.director(), task);
        his = tab(colleague, task);
    }

    @Test
    void aDraftOfAnEarlierDayShowsThatDay(@Autowired MovableClock clock) {
        clock.moveTo(clock.instant());
        hers.type("hypothesis", "El café de altura").autosave();
        assertThat(hers.open(task).text("page")).containsPattern("Borrador guardado a las \\d\\d:\\d\\d");
        int day = clock.instant().atZone(TestClock.ZONE).getDayOfMonth();

        clock.advance(Duration.ofDays(1));

        assertThat(tab(colleague, task).text("page")).containsPattern("Borrador guardado el " + day + " \\S+ \\d{4}, ");
    }

    @Test
    void completingShowsAColleaguesChangeFirstAndThenSubmitsBoth() {
        assertThat(hers.type("hypothesis", "El café de altura")
                        .autosave()
                        .path("state")
                        .asString())
                .isEqualTo("saved");
        JsonNode told = his.type("whyHere", "Hay suelos").autosave();
        assertThat(told.path("message").asString()).contains(name(stage.director()));

        assertThat(his.type("evidence", creation.upload(stage)).press("complete"))
                .isEqualTo(409);
        assertThat(his.text("draft-review")).contains(name(stage.director()), "El café de altura");
        assertThat(his.press("complete")).isEqualTo(302);

        assertThat(submitted()).contains("El café de altura", "Hay suelos");
    }

    @Test
    void aConflictShowsBothTextsAndBlocksCompletionUntilOneIsChosen() {
        hers.type("hypothesis", "Texto de ella").type("evidence", creation.upload(stage));
        assertThat(hers.press("draft")).isEqualTo(302);
        assertThat(his.type("hypothesis", "Texto de él").press("draft")).isEqualTo(200);
        assertThat(his.text("draft-review")).contains("Texto de él", "Texto de ella", name(stage.director()));

        assertThat(hers.open(task).press("complete")).isEqualTo(409);
        assertThat(hers.type(hers.choices("BOTH").get(0), "BOTH").press("complete"))
                .isEqualTo(409);
        assertThat(hers.value("hypothesis")).isEqualTo("Texto de él\n\nTexto de ella");
        assertThat(hers.press("complete")).isEqualTo(302);
    }

    @Test
    void rowsOfBothWritersSurviveAValidationErrorAndCarryNoIdIntoTheAnswers() {
        hers.press("add:products");
        his.press("add:products");
        hers.type("products[0].product", "Cacao").autosave();
        assertThat(hers.press("complete")).isEqualTo(422);
        his.type("products[0].product", "Panela").autosave();
        hers.type("products[0].buyer", "Hoteles").type("hypothesis", "x").type("evidence", creation.upload(stage));

        assertThat(hers.press("complete")).isEqualTo(409);
        assertThat(hers.press("complete")).isEqualTo(302);

        assertThat(submitted()).contains("[{\"product\":\"Cacao\",\"buyer\":\"Hoteles\"},{\"product\":\"Panela\"}]");
    }

    @Test
    void simultaneousSavesAreAllKept() {
        List<FormTab> tabs = IntStream.range(0, 4)
                .mapToObj(i -> tab(colleague, task).type("products[0].product", "Producto " + i))
                .toList();
        tabs.forEach(it -> it.type("_row.products[0]", "%012x".formatted(tabs.indexOf(it))));

        tabs.stream()
                .map(it -> CompletableFuture.runAsync(it::autosave, work -> new Thread(work).start()))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(hers.open(task).fields().toString())
                .contains("Producto 0", "Producto 1", "Producto 2", "Producto 3");
    }

    @Test
    void savingWithoutAChangeStoresNoDraft() {
        assertThat(hers.autosave().path("state").asString()).isEqualTo("saved");

        assertThat(jdbc.sql("SELECT count(*) FROM inbox_draft WHERE '/tasks/' || task = ?")
                        .param(task)
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void theApiReplacesTheWholeDraftThatItHasReadAndAnOpenPageKeepsWhatItWrote() throws Exception {
        hers.type("whyHere", "Hay suelos").autosave();
        String read = mvc.perform(get("/api" + task + "/form").with(as.person(colleague)))
                .andReturn()
                .getResponse()
                .getHeader("ETag");
        Answer.of(
                mvc,
                204,
                put("/api" + task + "/draft").header("If-Match", read).with(as.person(colleague)),
                "{\"data\":{\"hypothesis\":\"API\"}}");
        assertThat(Answer.of(mvc, 200, get("/api" + task + "/form").with(as.person(colleague))))
                .doesNotContain("Hay suelos");

        hers.type("hypothesis", "Página").press("draft");

        assertThat(hers.text("draft-review")).contains("Página", "API", name(colleague));
    }

    @Test
    void aWriterLearnsWhoClaimedTheTaskAndSavesOnceItIsReleased() {
        Answer.of(mvc, 302, post(task + "/claim").with(as.visitor(colleague)));

        assertThat(hers.type("hypothesis", "Mi texto").autosave().path("detail").asString())
                .isEqualTo(name(colleague) + " tomó esta tarea.");
        assertThat(hers.press("draft")).isEqualTo(409);
        assertThat(hers.text("late-input")).contains("Mi texto");

        Answer.of(mvc, 302, post(task + "/give-back").with(as.visitor(colleague)));
        hers.press("draft");
        assertThat(hers.value("hypothesis")).isEqualTo("Mi texto");
    }

    @Test
    void aTextThatCameAfterTheCompletionBecomesACorrection() {
        his.type("hypothesis", "La de él").type("evidence", creation.upload(stage));
        assertThat(his.press("complete")).isEqualTo(302);

        assertThat(hers.type("whyHere", "Mi página").autosave().path("detail").asString())
                .isEqualTo(name(colleague) + " ya completó esta tarea.");
        assertThat(hers.press("complete")).isEqualTo(409);
        assertThat(hers.text("late-input")).contains("Mi página");
        hers.press("adopt");
        assertThat(hers.type("correctionGrounds", "Faltaba mi parte").press("complete"))
                .isEqualTo(302);

        FormTab corrected =
                tab(colleague, "/initiatives/" + stage.initiative() + "/dossier/formulate-hypothesis/correction");
        assertThat(List.of(corrected.value("hypothesis"), corrected.value("whyHere")))
                .containsExactly("La de él", "Mi página");
    }

    @Test
    void twoCorrectionsOfOneRowAreMergedByField() {
        creation.work(stage, data -> data.putArray("products").addObject().put("product", "Cacao"));
        String path = "/initiatives/" + stage.initiative() + "/dossier/formulate-hypothesis/correction";
        hers.open(path).type("products[0].product", "Cacao fino").type("correctionGrounds", "Otro nombre");
        his.open(path).type("products[0].buyer", "Hoteles").type("correctionGrounds", "Faltaba el comprador");
        assertThat(his.press("complete")).isEqualTo(302);

        assertThat(hers.press("complete")).isEqualTo(409);
        assertThat(hers.press("complete")).isEqualTo(302);

        his.open(path);
        assertThat(List.of(
                        his.value("products[0].product"),
                        his.value("products[0].buyer"),
                        his.value("products[1].product")))
                .containsExactly("Cacao fino", "Hoteles", "");
    }

    @Test
    void twoTabsOfAStartFormDoNotOverwriteEachOther() {
        FormTab first = tab(stage.director(), "/initiatives/new");
        FormTab second = tab(stage.director(), "/initiatives/new");

        first.type("name", "Café").type("territory", "Quindío").autosave();
        assertThat(second.type("name", "Cacao").autosave().path("state").asString())
                .isEqualTo("conflict");

        assertThat(second.press("complete")).isEqualTo(409);
        assertThat(second.text("draft-review")).contains("Café", "Cacao", "otra pestaña suya");
        second.type(second.choices("OTHER").get(0), "OTHER").press("draft");
        assertThat(List.of(second.value("name"), second.value("territory"), second.text("draft-review")))
                .containsExactly("Café", "Quindío", "");
    }

    @Test
    void discardingShowsWhatAnotherTabWroteFirst() {
        FormTab first = tab(stage.director(), "/initiatives/new");
        tab(stage.director(), "/initiatives/new").type("name", "Cacao").autosave();

        assertThat(first.press("discard")).isEqualTo(200);
        assertThat(first.text("draft-review")).contains("Cacao");
        assertThat(first.press("discard")).isEqualTo(302);
        assertThat(first.open("/initiatives/new").value("name")).isEmpty();
    }

    private FormTab tab(UUID person, String path) {
        return new FormTab(mvc, as.visitor(person), path);
    }

    private String name(UUID person) {
        return people.find(person).orElseThrow().displayName();
    }

    private String submitted() {
        return jdbc.sql("SELECT data FROM inbox_entry WHERE '/tasks/' || task = ?")
                .param(task)
                .query(String.class)
                .single();
    }
}

package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.browser.Visitor.Screen;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A comment and the text of a paste box are no part of a draft. No button of a task's page loses them, with script or without. */
@HitoTest
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class UnsentTextIT {

    private static final String COMMENT = "#comment-text";
    private static final String HYPOTHESIS = "[name=hypothesis]";
    private static final String BOX = "[name='_pasted.analyses']";
    private static final String TITLE = "[name='analyses[0].title']";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    JdbcClient jdbc;

    private CreationFixture.Stage stage;
    private Visitor director;
    private Page page;
    private String task;

    @AfterEach
    void leave() {
        director.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommentOutlivesEveryOtherButtonAndIsPostedOnlyByItsOwn(boolean script) {
        open(script);
        page.fill(COMMENT, "Falta el censo");
        page.fill(HYPOTHESIS, "El café puede exportarse tostado.");

        for (String button : List.of("Tomar la tarea", "Agregar análisis", "Guardar borrador", "Completar la tarea")) {
            press(button);
            assertThat(page.inputValue(COMMENT)).as(button).isEqualTo("Falta el censo");
            assertThat(page.inputValue(HYPOTHESIS)).as(button).isEqualTo("El café puede exportarse tostado.");
        }
        assertThat(page.locator("#form-errors").isVisible()).isTrue();
        assertThat(director.text()).contains("Devolver al equipo", "Su comentario aún no se ha enviado");

        director.choose("[type=file][name=evidence]", "estudio.txt", "Un estudio");
        press("Completar la tarea");

        assertThat(creation.openSteps(stage)).doesNotContain("formulate-hypothesis");
        assertThat(director.text())
                .contains("Tarea completada", "Su comentario aún no se ha enviado", "Continuar sin enviar");
        assertThat(comments()).isEmpty();
        if (script) {
            director.assertNoPageProblems();
        }

        press("Comentar");

        assertThat(comments()).containsExactly("Falta el censo");
        assertThat(director.path())
                .isEqualTo("/tasks/" + creation.open(stage).get(0).id());
    }

    @Test
    void postingACommentSavesTheFormEvenIfTheCommentIsRejected() {
        open(false);
        page.fill(HYPOTHESIS, "Primera idea");
        page.fill(COMMENT, "x".repeat(2001));
        press("Comentar");

        assertThat(director.text()).contains("como máximo 2.000 caracteres");
        assertThat(page.inputValue(COMMENT)).hasSize(2001);
        assertThat(page.inputValue(HYPOTHESIS)).isEqualTo("Primera idea");

        page.fill(HYPOTHESIS, "Segunda idea");
        page.fill(COMMENT, "Mire la hipótesis");
        page.click(".comment-form summary");
        director.choose("#comment-files", "nota.txt", "Una nota");
        press("Guardar borrador");

        assertThat(director.text()).contains("Vuelva a adjuntar «nota.txt»");
        assertThat(jdbc.sql("SELECT count(*) FROM document WHERE name = 'nota.txt'")
                        .query(Long.class)
                        .single())
                .isZero();

        page.fill(HYPOTHESIS, "Tercera idea");
        director.choose("#comment-files", "nota.txt", "Una nota");
        press("Comentar");

        assertThat(comments()).containsExactly("Mire la hipótesis");
        assertThat(page.innerText(".comment-file")).contains("nota.txt");
        assertThat(page.inputValue(COMMENT)).isEmpty();
        assertThat(page.inputValue(HYPOTHESIS)).isEqualTo("Tercera idea");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePasteBoxKeepsItsTextUntilItsRowsAreInTheList(boolean script) {
        open(script);
        String ambiguous = "Título\tFecha\nCenso\t3/4/2025";
        page.click("#f-analyses .hf-paste summary");
        page.fill(BOX, ambiguous);

        press("Agregar análisis");
        assertThat(page.locator("#f-analyses .hf-row").count()).isEqualTo(2);
        assertThat(page.inputValue(BOX)).isEqualTo(ambiguous);

        for (String button : List.of("Guardar borrador", "Completar la tarea")) {
            press(button);
            assertThat(page.inputValue(BOX)).as(button).isEqualToIgnoringWhitespace(ambiguous);
            assertThat(director.text()).contains("filas pegadas o marcadas sin agregar");
        }

        page.selectOption("[name='_answer.analyses.dateOrder']", "MDY");
        press("Responder y agregar las filas");
        assertThat(page.inputValue(TITLE)).isEqualTo("Censo");
        assertThat(page.inputValue(BOX)).isEmpty();

        page.locator("#f-analyses .hf-paste").evaluate("it => it.open = true");
        page.fill(BOX, "Encuesta\tGremio");
        press("Guardar borrador");
        director.open("/tasks/" + task);
        assertThat(page.inputValue("[name='analyses[1].title']")).isEqualTo("Encuesta");
    }

    @Test
    void aPasteIntoACellLeavesTheBoxAloneAndLeavingThePageAsks() {
        open(true);
        List<String> dialogs = new ArrayList<>();
        page.onDialog(dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        page.click("#f-analyses .hf-paste summary");
        page.fill(BOX, "Encuesta\tGremio");

        director.paste("analyses[0].title", "Censo\tCámara");
        assertThat(page.inputValue(TITLE)).isEqualTo("Censo");
        press("Deshacer");
        assertThat(page.inputValue(BOX)).isEqualTo("Encuesta\tGremio");
        director.open("/tasks/" + task);
        assertThat(dialogs).containsExactly("beforeunload");

        page.click(COMMENT);
        page.fill(COMMENT, "A medio escribir");
        press("Guardar borrador");
        assertThat(dialogs).hasSize(1);
        page.click(COMMENT);
        director.open("/inbox");
        assertThat(dialogs).hasSize(2);
    }

    @Test
    void aFormWithoutADraftStaysOpenWhileTheServerIsUnreachable() {
        open(true);
        director.open("/comments/tasks/" + task);
        page.fill(COMMENT, "Falta");
        page.context().setOffline(true);
        press("Comentar");
        assertThat(page.innerText(".request-failure")).contains("no hay conexión");
        director.perform(() -> page.fill(COMMENT, "Falta el censo"));
        assertThat(page.locator(".request-failure").count()).isZero();
        press("Comentar");
        page.context().setOffline(false);

        press("Reintentar");

        assertThat(comments()).containsExactly("Falta el censo");
    }

    @Test
    void withoutScriptACommentThatNoOtherButtonKeepsIsWrittenInItsOwnTab() {
        open(false);
        creation.work(stage);
        director.open("/tasks/" + task);
        assertThat(page.isVisible(COMMENT)).isFalse();

        Page tab = page.context().waitForPage(() -> page.click("#team-comments a[target=_blank]"));
        tab.fill(COMMENT, "Falta el censo");
        tab.click(".comment-form button");
        tab.locator(".typed-text").waitFor();

        assertThat(comments()).containsExactly("Falta el censo");
    }

    @Test
    void aFullListOfOrganisationsPointsToTheirImport() {
        open(false);
        creation.workUntil(stage, "identify-actors");
        director.open("/tasks/"
                + creation.open(stage).stream()
                        .filter(it -> it.definition().equals("identify-actors"))
                        .findFirst()
                        .orElseThrow()
                        .id());
        String link = "a[href='/actors/imports?initiative=" + stage.initiative() + "']";
        assertThat(page.locator(link).count()).isZero();
        page.click("#f-actors .hf-paste summary");

        page.fill("[name='_pasted.actors']", workshops(201));
        director.press("[value='import:actors']");
        assertThat(page.innerText(".hf-report:has(" + link + ")")).contains("hasta 200 filas");

        page.fill("[name='_pasted.actors']", workshops(200));
        director.press("[value='import:actors']");
        assertThat(page.innerText(".hf-full:has(" + link + ")")).contains("La lista está llena: tiene 200 filas");
        director.open(page.getAttribute(link, "href"));
    }

    private static String workshops(int count) {
        return IntStream.range(0, count).mapToObj(it -> "Taller " + it).collect(Collectors.joining("\n"));
    }

    private void open(boolean script) {
        stage = creation.registered();
        task = creation.open(stage).get(0).id();
        director = Visitor.withSession(
                port,
                script ? Screen.DESK : Screen.PLAIN,
                as.cookie(stage.director()).getValue());
        page = director.open("/tasks/" + task).page;
    }

    private void press(String button) {
        director.press(page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)));
    }

    private List<String> comments() {
        return jdbc.sql("SELECT text FROM inbox_comment WHERE initiative = ?")
                .param(stage.initiative())
                .query(String.class)
                .list();
    }
}

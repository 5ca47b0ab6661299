package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.hito.browser.Visitor.Screen;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A director on a slow connection goes on before an upload or a row action has ended. */
@BrowserTest
@AtDepth(Depth.CI)
class EarlySubmitIT {

    private static final String COMPLETE = "button[name=_action][value=complete]";
    private static final String EVIDENCE = "input[type=file][name=evidence]";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    JdbcClient jdbc;

    private final List<Route> held = new ArrayList<>();
    private boolean holding;
    private Visitor director;
    private String task;

    @BeforeEach
    void writeTheFirstStep() {
        CreationFixture.Stage stage = creation.registered();
        task = creation.open(stage).get(0).id();
        director = Visitor.withSession(
                port, Screen.DESK, as.cookie(stage.director()).getValue());
        director.open("/tasks/" + task);
        director.page.fill("textarea[name=hypothesis]", "El café especial puede exportarse tostado.");
        director.page.fill("textarea[name=whyHere]", "Aquí se cultiva a gran altura.");
    }

    @AfterEach
    void leave() {
        director.close();
    }

    @Test
    void theFormWaitsForItsFileAndIsCompletedOnce() {
        hold(() -> choose("estudio.txt"));
        director.page.dblclick(COMPLETE);

        assertThat(director.page.locator(".submit-note")).containsText("se enviará en cuanto");
        director.assertNoPageProblems();
        assertThat(held).hasSize(1);

        release(Route::resume);
        assertThat(submittedFiles()).containsExactly("estudio.txt");
    }

    @Test
    void aFileThatDidNotArriveIsSentWithTheForm() {
        hold(() -> choose("estudio.txt"));
        director.page.click(COMPLETE);

        release(Route::abort);

        assertThat(submittedFiles()).containsExactly("estudio.txt");
    }

    @Test
    void aRefusedFileStopsTheSubmission() {
        director.choose(EVIDENCE, file("estudio.txt"));
        hold(() -> choose("programa.exe"));
        director.page.click(COMPLETE);

        release(Route::resume);

        assertThat(director.page.locator(EVIDENCE)).isFocused();
        assertThat(director.page.locator("#form-fields .hf-error")).containsText("programa.exe");
        assertThat(director.page.locator(".submit-note")).containsText("no se envió");
        director.press(COMPLETE);
        assertThat(submittedFiles()).containsExactly("estudio.txt");
    }

    @Test
    void aFileThatIsChosenDuringAnUploadIsAttachedToo() {
        hold(() -> choose("estudio.txt"));
        choose("encuesta.txt");
        director.page.click(COMPLETE);

        release(Route::resume);

        assertThat(submittedFiles()).containsExactly("estudio.txt", "encuesta.txt");
    }

    @Test
    void aFileStaysInItsRowIfTheRowIsMovedDuringTheUpload() {
        director.paste("analyses[0].title", "Censo\nEncuesta");
        hold(() -> director.page
                .locator("input[type=file][name='analyses[1].document']")
                .setInputFiles(file("datos.txt")));
        director.page.locator("[name='analyses[1].title']").press("Alt+ArrowUp");

        release(Route::resume);

        assertThat(director.page.locator("#f-analyses .hf-row").first().locator(".hf-document-name"))
                .hasText("datos.txt");
        assertThat(director.page.locator(".hf-document")).hasCount(1);
        assertThat(director.page.locator("[name='analyses[0].title']")).hasValue("Encuesta");
    }

    @Test
    void aFileThatIsBeingRemovedIsNotSubmitted() {
        director.choose(EVIDENCE, file("nomina.txt"));
        director.choose(EVIDENCE, file("estudio.txt"));
        hold(() -> director.page.click(".hf-document:has-text('nomina.txt') button"));
        director.page.click(COMPLETE);

        release(Route::resume);

        assertThat(submittedFiles()).containsExactly("estudio.txt");
    }

    @Test
    void theReportOfAPasteIsShownInsteadOfSubmitting() {
        director.choose(EVIDENCE, file("estudio.txt"));
        director.page.click("#f-analyses .hf-paste summary");
        director.page.fill("[name='_pasted.analyses']", "Censo\tCámara\t\tCrece");
        hold(() -> director.page.click("[value='import:analyses']"));
        director.page.click(COMPLETE);

        release(Route::resume);

        assertThat(director.page.locator(".hf-report")).isFocused();
        assertThat(director.page.getByText("El formulario no se envió")).isInViewport();
        assertThat(director.page.locator("[name='analyses[0].title']")).hasValue("Censo");
        director.press(COMPLETE);
        assertThat(submittedFiles()).containsExactly("estudio.txt");
    }

    @Test
    void aFileThatIsChosenWhileARowIsRemovedReachesItsRow() {
        director.paste("analyses[0].title", "Censo\nEncuesta");
        hold(() -> director.page.click("#f-analyses-0 .hf-remove"));
        director.page.locator("input[type=file][name='analyses[1].document']").setInputFiles(file("datos.txt"));

        release(Route::resume);

        assertThat(director.page.locator("#f-analyses .hf-document-name")).hasText("datos.txt");
        assertThat(director.page.locator("#f-analyses .hf-row")).hasCount(1);
        assertThat(director.page.locator("[name='analyses[0].title']")).hasValue("Encuesta");
    }

    @Test
    void aFileThatIsChosenWhileARowIsAddedIsSubmitted() {
        hold(() -> director.page.click("[value='add:analyses']"));
        choose("estudio.txt");
        director.page.click(COMPLETE);

        release(Route::resume);

        assertThat(submittedFiles()).containsExactly("estudio.txt");
    }

    @Test
    void theRefusalOfAFileStaysAfterTheNextRowAction() {
        hold(() -> choose("programa.exe"));
        director.page.click("[value='add:analyses']");

        release(Route::resume);

        assertThat(director.page.locator("#f-analyses .hf-row")).hasCount(2);
        assertThat(director.page.locator("#form-fields .hf-error")).containsText("programa.exe");
    }

    @Test
    void eachRowActionReachesTheRowThatItWasMeantFor() {
        director.paste("analyses[0].title", "Censo\nEncuesta\nAnuario\nInforme");
        hold(() -> director.page.dblclick("#f-analyses-0 .hf-remove"));
        director.page.click("#f-analyses-2 .hf-remove");
        director.pasteWithoutWaiting("analyses[3].source", "Gremio\t31/12/2025", "");

        release(Route::resume);

        assertThat(director.page.locator("[name='analyses[1].source']")).hasValue("Gremio");
        assertThat(director.page.locator("#f-analyses .hf-row")).hasCount(2);
        assertThat(director.page.locator("[name='analyses[0].title']")).hasValue("Encuesta");
        assertThat(director.page.locator("[name='analyses[1].title']")).hasValue("Informe");
    }

    @Test
    void aSecondTextInThePasteBoxIsAddedAfterTheFirst() {
        director.page.click("#f-analyses .hf-paste summary");
        director.page.fill("[name='_pasted.analyses']", "Censo\tCámara");
        hold(() -> director.page.click("[value='import:analyses']"));
        director.page.fill("[name='_pasted.analyses']", "Encuesta\tGremio");
        director.page.click("[value='import:analyses']");

        release(Route::resume);

        assertThat(director.page.locator("[name='analyses[1].title']")).hasValue("Encuesta");
        assertThat(director.page.locator("[name='analyses[0].title']")).hasValue("Censo");
    }

    @Test
    void aRowActionWithoutAConnectionSaysSoAndStopsTheSubmission() {
        hold(() -> director.page.click("[value='add:analyses']"));
        director.page.click(COMPLETE);

        release(Route::abort);

        assertThat(director.page.locator(".request-failure")).containsText("no hay conexión");
        assertThat(director.page.getByText("El formulario no se envió")).isInViewport();
        director.press("[data-retry]");
        assertThat(director.page.locator("#f-analyses .hf-row")).hasCount(2);
        assertThat(director.page.locator(".request-failure")).hasCount(0);
    }

    /** Runs the action, and holds back its request and any later one, apart from those that save the draft. */
    private void hold(Runnable action) {
        holding = true;
        director.page.route("**/tasks/" + task, route -> {
            if (holding) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        action.run();
        director.page.waitForCondition(() -> !held.isEmpty());
    }

    private void release(Consumer<Route> outcome) {
        holding = false;
        held.forEach(outcome);
    }

    private void choose(String name) {
        director.page.locator(EVIDENCE).setInputFiles(file(name));
    }

    private static FilePayload file(String name) {
        return new FilePayload(name, "text/plain", ("Contenido de " + name).getBytes(StandardCharsets.UTF_8));
    }

    /** Waits until the task is completed, and returns the names of the files in its answer. */
    private List<String> submittedFiles() {
        director.page.waitForURL(url -> !url.contains(task));
        return jdbc.sql("""
                        SELECT d.name
                        FROM inbox_entry e
                        CROSS JOIN jsonb_array_elements_text(e.data::jsonb -> 'evidence') WITH ORDINALITY AS f (id, position)
                        JOIN document d ON d.id::text = f.id
                        WHERE e.task = ?
                        ORDER BY f.position
                        """).param(task).query(String.class).list();
    }
}

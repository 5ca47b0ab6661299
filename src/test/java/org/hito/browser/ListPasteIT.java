package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

/** Nothing is lost that is pasted into a list, or typed while the server changes its rows. */
@BrowserTest
@AtDepth(Depth.CI)
class ListPasteIT {

    private static final String BOX = "[name='_pasted.analyses']";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    private Visitor director;

    @BeforeEach
    void openTheFirstStep() {
        CreationFixture.Stage stage = creation.registered();
        director = Visitor.withSession(
                port, Screen.DESK, as.cookie(stage.director()).getValue());
        director.open("/tasks/" + creation.open(stage).get(0).id());
    }

    @AfterEach
    void leave() {
        director.close();
    }

    @Test
    void textAroundWordTablesIsTakenOrNamed() {
        director.paste(
                "analyses[0].title",
                "Estudios previos\nTítulo\tFuente o autor\t¿Qué muestra?\nCenso\tCámara\tCrece\nExporta",
                """
                <style>p { margin: 0 }</style><p>Estudios previos</p>
                <table><tr><td><p>Título</p><td><p>Fuente o autor</p><td><p>¿Qué muestra?</p>
                <tr><td><p>Censo</p><td><p>Cámara</p><td><p>Crece</p><p>Exporta<br>poco</p></table>
                <p>Entre las tablas</p>
                <table><tr><td><p>Encuesta</p><td><p>Gremio</p><td><p>Falta agua</p></table>
                <p>Después de todo</p>
                """);

        assertThat(values("title")).contains("Censo", "Encuesta");
        assertThat(values("finding")).contains("Crece\nExporta\npoco", "Falta agua");
        assertThat(values("title") + director.page.innerText(".hf-report"))
                .contains("Estudios previos", "Entre las tablas", "Después de todo")
                .doesNotContain("margin");
    }

    @Test
    void lineBreaksAndMergedCellsOfAWordTableStayInTheirColumns() {
        director.paste("analyses[0].title", "Censo\tCámara\t\tCrece\nExporta\nEncuesta\t\t\tFalta agua", """
                <table><tr><td><p>Censo</p><td rowspan=2><p>Cámara</p><td><td><p>Crece<br>Exporta</p>
                <tr><td><p>Encuesta</p><td><td><p>Falta agua</p></table>
                """);

        assertThat(values("finding")).containsExactly("Crece\nExporta", "Falta agua");
    }

    @Test
    void thePasteBoxKeepsWhatItGetsWhileARowIsAdded() {
        director.page.click("#f-analyses .hf-paste summary");

        whileWaitingFor("[value='add:analyses']", () -> director.page.fill(BOX, "Censo\tCámara"));

        assertThat(director.page.inputValue(BOX)).isEqualTo("Censo\tCámara");
        assertThat(director.page.isVisible(BOX)).isTrue();
    }

    @Test
    void textTypedDuringAPasteStaysInItsRow() {
        director.press("[value='add:analyses']").press("[value='add:analyses']");
        director.page.fill("[name='analyses[1].title']", "Censo");
        director.page.click("#f-analyses .hf-paste summary");
        director.page.fill(BOX, "Encuesta\tGremio");

        // The paste removes the blank rows, and so renumbers the other.
        whileWaitingFor("[value='import:analyses']", () -> {
            director.page.fill("[name='analyses[1].source']", "Cámara");
            director.page.fill("[name='analyses[0].title']", "Anuario");
        });

        assertThat(values("title")).containsExactly("Censo", "Encuesta", "Anuario");
        assertThat(values("source")).containsExactly("Cámara", "Gremio", "");
        director.press("#f-analyses-1 .hf-remove");
        assertThat(values("title")).containsExactly("Censo", "Anuario");
    }

    @Test
    void textTypedDuringARemovalMovesUpWithItsRow() {
        director.paste("analyses[0].title", "Censo\nEncuesta");

        whileWaitingFor("#f-analyses-0 .hf-remove", () -> {
            director.page.fill("[name='analyses[0].source']", "Cámara");
            director.page.fill("[name='analyses[1].source']", "Gremio");
        });

        assertThat(values("source")).containsExactly("Gremio");
        assertThat(director.page.evaluate("document.activeElement.name")).isEqualTo("analyses[0].source");

        director.press(".hf-removed button");
        assertThat(values("title")).containsExactly("Censo", "Encuesta");
        assertThat(values("source")).containsExactly("Cámara", "Gremio");
    }

    @Test
    void aRowActionLeavesTheOtherElementsAsTheyAre() {
        director.paste("analyses[0].title", "Censo\nEncuesta");
        director.page.click("#f-analyses .hf-paste summary");
        director.page.fill(BOX, "Anuario\tGremio");
        director.page.fill("[name='analyses[1].source']", "Cámara de ");
        ElementHandle source = director.page.querySelector("[name='analyses[1].source']");

        whileWaitingFor(
                "#f-analyses-0 .hf-remove", () -> source.evaluate("it => { it.focus(); it.setSelectionRange(2, 5); }"));

        assertThat(source.evaluate(
                        "it => [it === document.activeElement, it.name, it.value, it.selectionStart, it.selectionEnd]"))
                .isEqualTo(List.of(true, "analyses[0].source", "Cámara de ", 2, 5));
        assertThat(values("title")).containsExactly("Encuesta");
        assertThat(director.page.inputValue(BOX)).isEqualTo("Anuario\tGremio");
    }

    @Test
    void aDoubleClickAddsOrRemovesOneRowAlsoIfTheServerIsFaster() {
        director.paste("analyses[0].title", "Censo\nEncuesta\nAnuario");

        clickTwice("#f-analyses-0 .hf-remove");
        assertThat(values("title")).containsExactly("Encuesta", "Anuario");
        assertThat(director.page.locator(".hf-removed:focus").innerText()).contains("Se quitó «Censo».");
        director.assertNoPageProblems();

        clickTwice("#f-analyses .hf-add");
        assertThat(values("title")).containsExactly("Encuesta", "Anuario", "");
    }

    /** The response to the first click arrives before the second. */
    private void clickTwice(String button) {
        director.press(button);
        director.page.locator(button).dispatchEvent("click", Map.of("detail", 2));
        director.page.waitForSelector("form:not([aria-busy]) #form-fields");
    }

    /** Presses a button, and holds its request back until the user has done something else. */
    private void whileWaitingFor(String button, Runnable meanwhile) {
        List<Route> held = new ArrayList<>();
        director.page.route("**/tasks/*", held::add);
        director.page.click(button);
        director.page.waitForCondition(() -> !held.isEmpty());
        meanwhile.run();
        director.page.unroute("**/tasks/*");
        held.forEach(Route::resume);
        director.page.waitForSelector("form:not([aria-busy]) #form-fields");
    }

    private List<String> values(String key) {
        return director.page.locator("[name^='analyses['][name$='." + key + "']").all().stream()
                .map(Locator::inputValue)
                .toList();
    }
}

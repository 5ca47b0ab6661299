package org.hito.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import org.hito.modelling.release.ModelRelease;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the bpmn.io editors for processes, forms and decision tables in a browser. They must work under the content
 * security policy, whose violations fail {@link Visitor#assertNoPageProblems}.
 */
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class ModelEditorsIT extends ReleaseTestBase {

    private static final String PROCESS = "bpmn/creation/phase-strategy.bpmn";
    private static final String FORM = "forms/creation/describe-background.form";
    private static final String TABLE = "bpmn/results/indicator-reading.dmn";

    private ModelRelease draft;
    private Visitor admin;
    private Page page;

    @BeforeEach
    void startDraft() {
        draft = draft(Map.of());
        admin = Visitor.withSession(port, Visitor.Screen.DESK, as.session("admin"));
        page = admin.page;
    }

    @AfterEach
    void leave() {
        admin.close();
    }

    @Test
    void aTaskIsChangedInThePanelAndProblemsAreMarked() {
        open(PROCESS);
        page.selectOption("#editor-element", "UserTask_SubmitMilestone");
        page.locator(".djs-container > svg").press("Delete");
        page.selectOption("#editor-element", "UserTask_MapCluster");
        page.fill("#property-name", "Dibujar el mapa");
        page.fill("#property-nameEnglish", "Draw the map");
        page.selectOption("#property-who", "secretary");
        page.fill("#property-dueDays", "5");
        save();

        assertThat(saved(PROCESS))
                .contains(
                        "Dibujar el mapa",
                        "candidateGroups=\"secretary\"",
                        "dueDate=\"P5D\"",
                        "id=\"UserTask_SubmitMilestone\"");
        assertThat(saved("i18n/models_en.properties")).isEqualTo("phase-strategy.UserTask_MapCluster=Draw the map\n");
        assertThat(releases.problems(draft)).isEmpty();
        assertThat(page.locator(".djs-palette [data-action^='create.']").count())
                .isZero();
        assertThat(page.isVisible(".bjs-powered-by")).isTrue();

        page.click(".djs-context-pad [data-action=user-task]");
        save();
        assertThat(page.locator(".djs-shape.is-problem").count())
                .as("a task without a form")
                .isPositive();

        page.click(".djs-context-pad [data-action=external-task]");
        page.fill("#property-inputs", "initiativeName\ncurrency = COP");
        page.fill("#property-outputs", "costCentre");
        save();
        assertThat(saved(PROCESS))
                .contains(
                        "inputParameter name=\"initiativeName\">${initiativeName}<",
                        "inputParameter name=\"currency\">COP<",
                        "outputParameter name=\"costCentre\">${costCentre}<");
        admin.assertNoPageProblems();
    }

    @Test
    void aStaleSaveKeepsTheWorkOfBoth() throws IOException {
        open(PROCESS);
        releases.save(
                draft.id(),
                draft.revision(),
                Map.of(
                        PROCESS,
                        shipped(PROCESS)
                                .replace("Definir la visión", "Acordar la visión")
                                .getBytes(UTF_8)),
                Set.of());
        page.selectOption("#editor-element", "UserTask_MapCluster");
        page.fill("#property-name", "Dibujar el mapa");

        page.click("[data-action=save]");
        page.waitForSelector("[data-failure=stale]");

        assertThat(saved(PROCESS)).contains("Acordar la visión").doesNotContain("Dibujar el mapa");
        assertThat(Files.readString(page.waitForDownload(() -> page.click("[data-action=download]"))
                        .path()))
                .contains("Dibujar el mapa");
    }

    @Test
    void aQuestionIsAddedToAFormAndPreviewed() {
        open(FORM);
        page.click("[data-add=datetime]");
        page.click("[data-add=radio]");
        page.fill("#property-label", "¿Necesita permiso?");
        page.fill("#property-options", "Ninguno\nAmbiental\nSanitario");
        page.check("#property-required");
        page.click("[data-move='-1']");
        save();

        assertThat(releases.problems(draft)).isEmpty();
        assertThat(saved(FORM)).containsSubsequence("Sanitario", "\"datetime\"");
        assertThat(page.isVisible(".fjs-powered-by-link")).isTrue();
        admin.assertNoPageProblems();
        admin.press("a:text('Vista previa')").press("button[value=check]");
        assertThat(page.innerText("#form-errors")).contains("¿Necesita permiso?");
        admin.assertNoPageProblems();
    }

    @Test
    void aCellOfATableIsChanged() {
        open(TABLE);
        page.click("td:has-text('<= 10')");
        // Replacing the whole cell makes Chromium itself try an inline colour, which the policy blocks without harm.
        page.press("td .cm-content:focus", "End");
        page.keyboard().press("Backspace");
        page.keyboard().type("5");
        save();

        assertThat(saved(TABLE)).contains("&lt;= 15");
        assertThat(releases.problems(draft)).isEmpty();
        page.click(".bjs-powered-by");
        page.dispatchEvent(".bjs-powered-by-lightbox .backdrop", "click");
        admin.assertNoPageProblems();
    }

    private void open(String file) {
        admin.open(draft.path() + "/edit?file=" + file);
        page.waitForSelector("[data-action=save]:enabled");
    }

    private void save() {
        page.click("[data-action=save]");
        page.waitForSelector("[data-status]:text('se guardó')");
    }

    private String saved(String file) {
        return new String(releases.ownFiles(draft.id()).get(file), UTF_8);
    }
}

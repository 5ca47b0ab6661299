package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.hito.browser.Visitor.Screen;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** A director brings plans that others wrote into the list of actions. */
@BrowserTest
@AtDepth(Depth.CI)
class PlanImportIT {

    private static final Path SAMPLES = Path.of("src/test/resources/pasted");
    private static final String BOX = "_pasted.actions";
    private static final String SHEET = "[name='_answer.actions.sheet']";
    private static final String ADD = "[value='import:actions']";
    private static final String ANSWER = "#f-actions .hf-questions [value='reread:actions']";
    private static final String READ_AGAIN = "#f-actions details [value='reread:actions']";
    private static final List<String> TWO_ACTIONS =
            List.of("Montar el laboratorio|Mesa técnica", "Formar a los catadores|Gerencia");
    private static final List<String> THREE_ACTIONS = List.of(
            "Montar el laboratorio|Mesa técnica", "Formar a los catadores|Mesa técnica", "Registrar la marca|Gerencia");

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Test
    void eachPlanGivesItsActionsPastedAndUploaded() throws IOException {
        try (Visitor director = planning(Screen.DESK)) {
            pasteAndUpload(director, "plan-title-row.tsv", TWO_ACTIONS);
            pasteAndUpload(director, "plan-long-headings.tsv", TWO_ACTIONS);
            pasteAndUpload(director, "plan-tab-in-cell.tsv", List.of("Feria regional|Gerencia"));
            upload(director, "plan-merged-cells.html");
            assertAddedAndUndo(director, THREE_ACTIONS);

            copyInBrowser(director, "plan-merged-cells.html");
            for (String field : List.of("actions[0].action", BOX)) {
                openPanel(director);
                director.page.focus("[name='" + field + "']");
                director.key("Control+V");
                assertThat(values(director, "axis")).containsExactly("INNOVATION", "INNOVATION", "INNOVATION");
                assertAddedAndUndo(director, THREE_ACTIONS);
            }
        }
    }

    @Test
    void theSheetIsChosenAndChangedWithoutScript() throws IOException {
        try (Visitor director = planning(Screen.PLAIN)) {
            upload(director, "plan-two-sheets.xlsx");
            assertThat(actions(director)).isEmpty();

            director.page.selectOption(SHEET, "Plan 2026");
            director.press(ANSWER);
            assertThat(actions(director)).containsExactly("Acción del año pasado|Gerencia");

            director.page.click("#f-actions .hf-undo summary");
            director.page.selectOption(SHEET, "Plan 2027");
            director.press(READ_AGAIN);
            assertThat(actions(director)).containsExactly("Montar el laboratorio|Mesa técnica");
        }
    }

    @Test
    void theHeadingRowAndTheColumnsAreChosenOnAPhone() throws IOException {
        try (Visitor director = planning(Screen.PHONE)) {
            upload(director, "plan-two-sheets.xlsx");
            director.assertNoPageProblems();

            director.paste("actions[0].action", "PLAN 2027\nQué haremos\tQuién\tCuándo\nFeria\tGerencia\t15/03/2027");
            assertThat(director.page.innerText("#f-actions .hf-questions")).contains("No column headings were found");
            director.assertNoPageProblems();
            director.page.selectOption("[name='_answer.actions.headingRow']", "2");
            director.press(ANSWER);
            Locator columns = director.page.locator("[name='_column.actions']");
            columns.nth(0).selectOption("action");
            columns.nth(1).selectOption("owner");
            director.press(READ_AGAIN).assertNoPageProblems();

            assertThat(actions(director)).containsExactly("Feria|Gerencia");
            assertThat(director.page.inputValue("[name='" + BOX + "']")).isEmpty();
        }
    }

    private Visitor planning(Screen screen) {
        CreationFixture.Stage stage = creation.registered();
        for (int milestone = 1; milestone <= 2; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        Visitor director =
                Visitor.withSession(port, screen, as.cookie(stage.director()).getValue());
        return director.open("/initiatives/" + stage.initiative() + "/steps/plan-actions/draft");
    }

    private static void pasteAndUpload(Visitor director, String name, List<String> expected) throws IOException {
        openPanel(director);
        director.page.fill("[name='" + BOX + "']", Files.readString(SAMPLES.resolve(name)));
        director.press(ADD);
        assertAddedAndUndo(director, expected);
        upload(director, name);
        assertAddedAndUndo(director, expected);
    }

    private static void upload(Visitor director, String name) throws IOException {
        openPanel(director);
        director.choose("[name='_sheet.actions']", name, Files.readAllBytes(SAMPLES.resolve(name)));
        director.press(ADD);
    }

    private static void copyInBrowser(Visitor director, String name) throws IOException {
        try (Page source = director.page.context().newPage()) {
            source.setContent(Files.readString(SAMPLES.resolve(name)));
            source.keyboard().press("Control+A");
            source.keyboard().press("Control+C");
        }
    }

    private static void openPanel(Visitor director) {
        if (!director.page.isVisible(ADD)) {
            director.page.click("#f-actions .hf-paste summary");
        }
    }

    private static void assertAddedAndUndo(Visitor director, List<String> expected) {
        assertThat(actions(director)).isEqualTo(expected);
        director.press("[value='undo:actions']");
        assertThat(actions(director)).isEmpty();
    }

    /** Each action with its owner, without the blank rows. */
    private static List<String> actions(Visitor director) {
        List<String> names = values(director, "action");
        List<String> owners = values(director, "owner");
        return IntStream.range(0, names.size())
                .mapToObj(it -> names.get(it) + "|" + owners.get(it))
                .filter(it -> !it.equals("|"))
                .toList();
    }

    private static List<String> values(Visitor director, String key) {
        return director.page.locator("[name^='actions['][name$='." + key + "']").all().stream()
                .map(Locator::inputValue)
                .toList();
    }
}

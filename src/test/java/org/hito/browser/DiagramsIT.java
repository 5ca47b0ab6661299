package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.engine.Models;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Checks in a browser that process diagrams keep the BPMN notation in the light and dark themes, and that their labels
 * are readable.
 */
@ExtendWith(Browsers.class)
@AtDepth(Depth.THOROUGH)
class DiagramsIT extends ReleaseTestBase {

    private static final String START = "StartEvent_InitiativeRegistered";

    @Autowired
    Models models;

    @ParameterizedTest
    @EnumSource(names = {"LIGHT", "DARK"})
    void bordersAndSymbolsKeepTheirMeaningInEveryState(ColorScheme theme) {
        Stage stage = creation.registered();
        try (Visitor director = director(stage, theme)) {
            Page page = director.open("/initiatives/" + stage.initiative() + "/diagram").page;
            page.waitForSelector(".djs-shape.is-active");

            assertThat(border(page, "EndEvent_Operating")).isGreaterThanOrEqualTo(2 * border(page, START));
            assertThat(border(page, "CallActivity_Mobilisation"))
                    .isEqualTo(border(page, "CallActivity_Strategy"))
                    .isGreaterThanOrEqualTo(2 * border(page, "UserTask_RecordLaunch"));
            assertThat(style(page, "StartEvent_InitiativeHeld", "circle", "strokeDasharray"))
                    .isNotEqualTo("none");
            assertThat(style(page, "Gateway_StrategyResolution", "path", "fill"))
                    .isEqualTo(style(page, "Gateway_StrategyResolution", "polygon", "stroke"));
            assertThat(style(page, "UserTask_RecordLaunch", "rect", "fill"))
                    .isEqualTo(theme == ColorScheme.DARK ? "rgb(21, 32, 34)" : "rgb(255, 255, 255)");
            director.assertNoPageProblems();
        }
    }

    @Test
    void metricsAreWrittenOnStepsAndPathsAndATaskIsHandedOver() {
        Stage stage = creation.registered();
        creation.workUntil(stage, "submit-milestone");
        String compare = "&compare=" + releases.active().number();
        try (Visitor director = director(stage, ColorScheme.LIGHT)) {
            Page page = director.open("/performance?model=phase-mobilisation" + compare).page;
            page.waitForFunction("document.querySelectorAll('.diagram-notes [data-note]').length === 0");

            assertThat(page.locator(".djs-overlay [data-note=UserTask_IdentifyActors]")
                            .count())
                    .isEqualTo(2);
            assertThat(page.locator(".djs-overlay .is-path").allInnerTexts()).contains("100\u00a0%");
            director.assertNoPageProblems();
        }
        Stage other = creation.registered();
        try (Visitor director = director(other, ColorScheme.LIGHT)) {
            director.open("/tasks/" + creation.open(other).get(0).id())
                    .press("a[href$='/hand-over']")
                    .assertNoPageProblems();
            director.page.check("[name=person]");
            assertThat(director.press("form[action$='/hand-over'] button").text())
                    .contains("Pasó la tarea");
        }
    }

    @Test
    void theEditorOpensAtTheStartWithLabelsOfReadableSize() {
        try (Visitor admin = Visitor.withSession(port, Visitor.Screen.DESK, as.session("admin"))) {
            Page page = admin.open(draft(Map.of()).path() + "/edit?file=bpmn/creation/initiative-lifecycle.bpmn").page;
            page.waitForSelector("[data-action=save]:enabled");

            assertThat(page.locator(".djs-label tspan").allTextContents())
                    .as("whole words")
                    .contains("registrada", "Devuelto", "Rechazado");
            BoundingBox canvas = page.locator(".editor-canvas").boundingBox();
            BoundingBox palette = page.locator(".djs-palette").boundingBox();
            BoundingBox start = shape(page, START, "circle").boundingBox();
            assertThat(start.width).isGreaterThan(0.9 * 36);
            assertThat(start.x).isBetween(palette.x + palette.width, canvas.x + canvas.width / 2);
            assertThat(start.y).isBetween(canvas.y, canvas.y + canvas.height / 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void noNameIsBrokenInsideAWord(String language) {
        Visitor.Screen screen = new Visitor.Screen(language, ColorScheme.LIGHT, 1280, true);
        try (Visitor admin = Visitor.withSession(port, screen, as.session("admin"))) {
            for (String model : List.of("founding", "phase-implementation")) {
                Page page = admin.open("/performance?model=" + model).page;
                page.waitForSelector(
                        ".diagram-wait", new Page.WaitForSelectorOptions().setState(WaitForSelectorState.DETACHED));

                String xml = models.xml(model, Locale.forLanguageTag(language)).orElseThrow();
                assertThat(page.locator(".djs-label tspan").allTextContents())
                        .isNotEmpty()
                        .allSatisfy(line ->
                                assertThat(xml).containsPattern("[\" ]" + Pattern.quote(line.strip()) + "[\" ]"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void aHistoryOpensWholeAndReadableAndANoteOpensItsStep(String language) {
        Stage stage = creation.registered();
        Visitor.Screen screen = new Visitor.Screen(language, ColorScheme.LIGHT, 1366, true);
        try (Visitor director =
                Visitor.withSession(port, screen, as.cookie(stage.director()).getValue())) {
            Page page = director.open("/initiatives/" + stage.initiative() + "/diagram").page;
            page.waitForFunction("document.querySelector('.diagram').style.getPropertyValue('--diagram-height')");
            String xml = models.xml("initiative-lifecycle", Locale.forLanguageTag(language))
                    .orElseThrow();

            assertThat(page.locator(".diagram-cropped").isHidden()).isTrue();
            assertThat(
                            (Boolean)
                                    page.locator(".djs-label")
                                            .evaluateAll(
                                                    "all => all.every(it => parseFloat(it.style.fontSize) * it.getScreenCTM().a >= 10.9 || it.getScreenCTM().b)"))
                    .as("11 px")
                    .isTrue();
            assertThat(page.locator(".djs-label tspan").allTextContents())
                    .isNotEmpty()
                    .allSatisfy(
                            line -> assertThat(xml).containsPattern("[\" ]" + Pattern.quote(line.strip()) + "[\" ]"));
            page.click(".djs-overlay [data-note=CallActivity_Mobilisation]");
            page.waitForSelector("#step-panel .step-act");
            director.assertNoPageProblems();
        }
    }

    private Visitor director(Stage stage, ColorScheme theme) {
        return Visitor.withSession(
                port,
                new Visitor.Screen("es", theme, 1280, true),
                as.cookie(stage.director()).getValue());
    }

    private static double border(Page page, String element) {
        return Double.parseDouble(style(page, element, "*", "strokeWidth").replace("px", ""));
    }

    private static String style(Page page, String element, String part, String property) {
        return (String) shape(page, element, part).evaluate("it => getComputedStyle(it)." + property);
    }

    private static Locator shape(Page page, String element, String part) {
        return page.locator("[data-element-id=" + element + "] > .djs-visual > " + part)
                .first();
    }
}

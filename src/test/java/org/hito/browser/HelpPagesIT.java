package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.dashboard.help.Guide;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Checks each guide and the page that its screenshot shows. With {@code -Ddocs.write=true} it takes the screenshots again, and the README's picture of the lifecycle. */
@BrowserTest
@AtDepth(Depth.CI)
class HelpPagesIT {

    private static final Path IMAGES = Path.of("src/main/frontend/img");

    private record Scene(String user, String path) {}

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @ParameterizedTest
    @EnumSource
    void aGuideHasItsTopicsAndScreenshot(Guide guide) {
        Scene scene = scene(guide);
        for (String language : languages(guide)) {
            try (Visitor visitor = Visitor.withSession(
                    port, new Screen(language, ColorScheme.LIGHT, 1280, true), as.session(scene.user()))) {
                visitor.page.setViewportSize(1280, 800);
                visitor.open(scene.path());
                if (Boolean.getBoolean("docs.write")) {
                    visitor.page.screenshot(
                            new Page.ScreenshotOptions().setPath(IMAGES.resolve(guide.screenshot(language))));
                    continue;
                }
                visitor.open("/help").press("main a[href='" + guide.path() + "']");

                assertThat(visitor.page.locator(".help-topics a").count())
                        .isEqualTo(guide.topics().size());
                assertThat(visitor.page
                                .locator("main img")
                                .evaluate("image => image.decode().then(() => image.naturalWidth)"))
                        .isEqualTo(1280);
                visitor.assertNoPageProblems();
                visitor.press(".help-topics li:first-child a").press("main a[rel=next]");
                assertThat(visitor.page.url())
                        .endsWith(guide.path(guide.topics().get(1)));
                visitor.assertNoPageProblems();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"es, Fase II: desarrollo estratégico", "en, Phase II: strategic development"})
    void thePhasePageAndTheOverviewLeadToThePhaseInTheMethod(String language, String heading) {
        try (Visitor director = Visitor.withSession(
                port, new Screen(language, ColorScheme.LIGHT, 1280, true), as.session("director"))) {
            director.open(scene(Guide.METHOD).path()).press("#phase a[href^='/help']");
            assertThat(director.page.innerText("h1")).isEqualTo(heading);

            director.open(Guide.METHOD.path("overview")).press("article a:text-is('" + heading + "')");
            assertThat(director.page.innerText("h1")).isEqualTo(heading);
            director.assertNoPageProblems();
        }
    }

    /** Hito draws the README's picture, as on an initiative's diagram page but with the four phases marked. */
    @Test
    void theLifecycleIsDrawnInEnglishWithItsFourPhases() throws IOException {
        try (Visitor director =
                Visitor.withSession(port, new Screen("en", ColorScheme.LIGHT, 1760, true), as.session("director"))) {
            Page page = director.open(scene(Guide.METHOD).path() + "/diagram").page;
            page.waitForFunction("document.querySelector('.diagram').style.getPropertyValue('--diagram-height')");
            page.evaluate("""
                    () => {
                      document.querySelectorAll('.djs-overlay').forEach(it => it.remove());
                      for (const element of document.querySelectorAll('.djs-element')) {
                        element.classList.remove('is-done', 'is-active', 'is-taken');
                        element.classList.toggle('is-done', /^CallActivity_(?!Approve)/.test(element.dataset.elementId));
                      }
                    }
                    """);

            assertThat(page.locator(".djs-element.is-done").allTextContents())
                    .hasSize(4)
                    .anyMatch(it -> it.contains("Strategic"));
            assertThat(page.locator(".diagram-cropped").isHidden()).isTrue();
            if (Boolean.getBoolean("docs.write")) {
                LifecyclePictureTest.write(page.locator(".diagram-canvas").screenshot());
            }
        }
    }

    /** In the default run the guides alternate between the languages. */
    private static List<String> languages(Guide guide) {
        List<String> both = List.of("es", "en");
        return Depth.isThorough() || Boolean.getBoolean("docs.write") ? both : List.of(both.get(guide.ordinal() % 2));
    }

    private String initiative(String name) {
        return "/initiatives/"
                + jdbc.queryForObject("SELECT id::text FROM initiative WHERE demo AND name = ?", String.class, name);
    }

    private Scene scene(Guide guide) {
        return switch (guide) {
            case METHOD -> new Scene("director", initiative("Turismo de Negocios, Ferias y Convenciones"));
            case DIRECTOR -> new Scene("director", initiative("Energía Eléctrica"));
            case COUNCIL -> new Scene("council4", "/");
            case SECRETARY -> new Scene("secretary", "/councils");
            case AUDITOR -> new Scene("auditor", "/audit");
            case ADMINISTRATOR -> new Scene("admin", "/people");
        };
    }
}

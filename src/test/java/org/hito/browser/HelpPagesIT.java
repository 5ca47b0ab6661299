package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.dashboard.help.Guide;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Checks each guide and the page that its screenshot shows. With {@code -Ddocs.write=true} it takes the screenshots again. */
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
    void aGuideHasItsStepsAndScreenshot(Guide guide) {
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

                assertThat(visitor.page.locator("main section:has(li)").count())
                        .isEqualTo(guide.topics().size());
                assertThat(visitor.page
                                .locator("main img")
                                .evaluate("image => image.decode().then(() => image.naturalWidth)"))
                        .isEqualTo(1280);
                visitor.assertNoPageProblems();
            }
        }
    }

    /** In the default run the guides alternate between the languages. */
    private static List<String> languages(Guide guide) {
        List<String> both = List.of("es", "en");
        return Depth.isThorough() || Boolean.getBoolean("docs.write") ? both : List.of(both.get(guide.ordinal() % 2));
    }

    private Scene scene(Guide guide) {
        return switch (guide) {
            case DIRECTOR ->
                new Scene(
                        "director",
                        "/initiatives/"
                                + jdbc.queryForObject(
                                        "SELECT id::text FROM initiative WHERE demo AND name = 'Energía Eléctrica'",
                                        String.class));
            case COUNCIL -> new Scene("council4", "/");
            case SECRETARY -> new Scene("secretary", "/councils");
            case AUDITOR -> new Scene("auditor", "/audit");
            case ADMINISTRATOR -> new Scene("admin", "/people");
        };
    }
}

package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

@BrowserTest
@AtDepth(Depth.THOROUGH)
class HomeInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @ParameterizedTest
    @CsvSource({"director, es, 390, 844", "director, es, 360, 740", "professional, en, 360, 740"})
    void theStatusAndThreeTasksFitOnAPhone(String user, String language, int width, int height) {
        try (Visitor visitor =
                Visitor.withSession(port, new Screen(language, ColorScheme.LIGHT, width, true), as.session(user))) {
            visitor.page.setViewportSize(width, height);
            List<String> urgent = visitor.open("/inbox")
                    .page
                    .locator("a.row-title")
                    .allTextContents()
                    .subList(0, 3);
            visitor.open("/");

            assertThat(visitor.page
                            .locator("[data-pending] a")
                            .allTextContents()
                            .subList(0, 3))
                    .isEqualTo(urgent);
            assertThat(bottom(visitor.page.locator("[data-pending]").nth(2)))
                    .isBetween(bottom(visitor.page.locator(".home-figures")), (double) height);
            visitor.assertNoPageProblems();
        }
    }

    @Test
    void aMissingVoteComesBeforeTheSummary() {
        String member = jdbc.queryForObject(
                "SELECT min(p.username) FROM council_vote_asked v JOIN person p ON p.id = v.person WHERE v.missing",
                String.class);
        try (Visitor visitor = Visitor.withSession(port, Screen.PHONE, as.session(member))) {
            visitor.open("/");

            assertThat(bottom(visitor.page.locator(".home-vote")))
                    .isLessThan(visitor.page.locator(".home-figures").boundingBox().y);
            visitor.assertNoPageProblems();
        }
    }

    @Test
    void aPhoneShowsTheNamesOfPhasesAndInitiatives() {
        try (Visitor visitor = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            Locator names = visitor.open("/").page.locator(".home-stages :is(p, a) > span");

            assertThat(names.all())
                    .hasSize(10)
                    .allSatisfy(it -> assertThat(it.boundingBox().width).isGreaterThan(40));
        }
    }

    private static double bottom(Locator element) {
        BoundingBox box = element.boundingBox();
        return box.y + box.height;
    }
}

package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import java.time.Duration;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Checks in a browser that a director's routine questions, such as which initiatives are late, are answered on the
 * start page or within three clicks of it.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class DirectorsQuestionsInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void homePageShowsLateInitiativesWithTheirDelay(@Autowired MovableClock clock) {
        clock.advance(Duration.ofDays(30));
        try (Visitor director = director()) {
            List<String> late = jdbc.queryForList("""
                    SELECT i.name FROM initiative i JOIN initiative_milestone m ON m.initiative = i.id AND m.phase = i.phase
                    WHERE i.demo AND i.status = 'IN_CREATION' AND m.planned < CAST(past_change() AT TIME ZONE 'America/Bogota' AS date) + 25
                    """, String.class);
            director.open("/");

            assertThat(late)
                    .isNotEmpty()
                    .allSatisfy(it -> assertThat(director.page
                                    .locator(".status-list > li:has-text('%s')".formatted(it))
                                    .innerText())
                            .containsPattern("[1-9]\\d* días? hábil(es)? de retraso"));
        }
    }

    @Test
    void theOtherSixQuestionsTakeAtMostThreeClicks() {
        try (Visitor director = director()) {
            assertThat(click(director, "/calendar")).as("due this month").contains("Hoy");
            assertThat(director.page.locator(".month .dated").count()).isPositive();

            assertThat(click(director, "/councils", "/cockpit/council"))
                    .as("for the next council")
                    .containsAnyOf("Listo para presentar", "En preparación", "A consideración del consejo");

            assertThat(click(director, "/initiatives", "/cockpit"))
                    .as("money received of what was promised, spent and needed")
                    .containsPattern("[\\d.,]+( M| mil)? de [\\d.,]+.* COP\\s+.*ejecutado.*necesit");

            String inCreation = jdbc.queryForObject(
                    "SELECT id::text FROM initiative WHERE demo AND name LIKE 'Turismo%'", String.class);
            click(director, "/initiatives/" + inCreation, "/dossier");
            director.page.click(".side-menu a[href$='/plan']");
            director.page.fill("#plan-days", "15");
            director.press("form:has(#plan-days) button");
            List<String> moves = director.page.locator("#plan-moves tbody th").allInnerTexts();
            assertThat(moves).as("what slips").isNotEmpty().endsWith("Hito 4");

            click(director, "/initiatives", "/lately");
            assertThat(director.page.locator(".timeline > li").count())
                    .as("done last week")
                    .isPositive();

            click(director, "/reports");
            Download report = director.page.waitForDownload(() -> director.page.click("main button[value=pdf]"));
            assertThat(report.suggestedFilename()).endsWith(".pdf");
        }
    }

    private Visitor director() {
        return Visitor.withSession(port, Screen.DESK, as.session("director"));
    }

    /** Follows the links from the start page and returns the text of the last page. */
    private static String click(Visitor director, String... links) {
        director.open("/");
        for (String link : links) {
            director.press("a[href$='" + link + "']:visible");
            assertThat(director.path()).endsWith(link);
        }
        return director.text();
    }
}

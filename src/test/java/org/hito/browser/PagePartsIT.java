package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests the collapsible sections of an initiative's pages in a browser. */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class PagePartsIT {

    private static final int PHONE_HEIGHT = 844;
    private static final String FALLBACK_LINK = ".page-part-body > a:only-child";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    String initiative;

    @BeforeEach
    void findInitiative() {
        initiative = "/initiatives/"
                + jdbc.queryForObject(
                        "SELECT id FROM initiative WHERE demo AND name = 'Energía Eléctrica'", UUID.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/continuity", "/council", "/direction", "/history", "/needs", "/deals"})
    void allPartsOfAPageUnfoldTogetherAndStayAccessible(String page) {
        try (Visitor director = director(Screen.PHONE).open(initiative + page)) {
            unfoldAll(director);

            assertThat(director.path()).startsWith(initiative + page);
            assertThat(director.page.locator(".page-part[open]").count()).isGreaterThan(1);
            assertThat(director.page.locator("h1").count()).isOne();
            assertThat((List<?>)
                            director.page.locator("[id]").evaluateAll("all => all.map(it => it.getAttribute('id'))"))
                    .doesNotHaveDuplicates();
            director.mustBeSound();
        }
    }

    @Test
    void aListInAPartHasItsOwnSelectionExportAndFilter() {
        try (Visitor director = director(Screen.DESK).open(initiative + "/representation")) {
            Locator letters = director.page.locator(".page-part");

            letters.locator("[data-select-all]").check();
            assertThat(letters.locator("tbody input:checked").count()).isPositive();
            assertThat(letters.locator(".list-export").getAttribute("href"))
                    .isEqualTo(initiative + "/letters?export=xlsx");

            letters.locator("[name=q]").fill("inexistente");
            director.press(letters.locator(".filter-go button"));
            assertThat(director.page.url()).contains(initiative + "/letters?", "q=inexistente");
            assertThat(director.page.getAttribute(".sub-menu [aria-current]", "href"))
                    .isEqualTo(initiative + "/representation");
        }
    }

    @Test
    void aPartIsReadAsOfTheSameDayAsItsPage() {
        try (Visitor director = director(Screen.DESK).open(initiative + "/years")) {
            String at = "at="
                    + LocalDate.parse(director.page.getAttribute("#as-of-day", "max"))
                            .minusDays(1);

            unfoldAll(director.open(initiative + "/years?" + at));

            assertThat(director.page.getAttribute(".page-part .list-export", "href"))
                    .contains("/communications?", at);
        }
    }

    @Test
    void withoutScriptAPartLinksToItsOwnUrl() {
        try (Visitor director = director(Screen.PLAIN).open(initiative + "/results")) {
            director.page.click(".page-part > summary");

            assertThat(director.press(FALLBACK_LINK).path()).isEqualTo(initiative + "/goals");
        }
    }

    @Test
    void aPartThatFailsToLoadKeepsItsLink() {
        try (Visitor director = director(Screen.DESK).open(initiative + "/results")) {
            director.page.route("**/goals", route -> route.fulfill(new Route.FulfillOptions().setStatus(503)));

            director.page.waitForResponse("**/goals", () -> director.page.click(".page-part > summary"));
            director.page.waitForSelector(".page-part-body:not([aria-busy])");

            assertThat(director.page.getAttribute(FALLBACK_LINK, "href")).isEqualTo(initiative + "/goals");
        }
    }

    @Test
    void onAPhoneTheFirstRowIsOnTheFirstScreen() {
        try (Visitor director = director(Screen.PHONE)) {
            for (String page :
                    List.of("/years", "/results", "/continuity", "/groups", "/council", "/letters", "/history")) {
                Locator rows = director.open(initiative + page)
                        .page
                        .locator("main :is(.row-title, .line-title, .timeline li)");

                assertThat(rows.first().boundingBox().y).as(page).isLessThan(PHONE_HEIGHT - 60);
            }
        }
    }

    private static void unfoldAll(Visitor visitor) {
        visitor.page.locator(".part-links a").all().forEach(Locator::click);
        visitor.page.waitForCondition(() -> visitor.page.locator(FALLBACK_LINK).count() == 0);
    }

    private Visitor director(Screen screen) {
        return Visitor.withSession(port, screen, as.session("director"));
    }
}

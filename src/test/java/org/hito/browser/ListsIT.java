package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.regex.Pattern;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests the list component that many pages share, in a phone browser and without JavaScript. */
@DemoTest
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class ListsIT {

    /** What a 390 by 844 phone shows below the browser's own bars. */
    private static final int FIRST_SCREEN = 750;

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @ParameterizedTest
    @ValueSource(strings = {"needs", "services", "movements", "encounters", "deals", "markets", "todos"})
    void aPhoneShowsTheFirstRowWithoutScrolling(String list) {
        try (Visitor visitor = new Visitor(port, Screen.PHONE).useSession(as.session("director"))) {
            visitor.open(path(list), 200);
            visitor.assertNoPageProblems();
            assertThat(visitor.page.locator(".record-list tbody th").first().boundingBox().y)
                    .isLessThan(FIRST_SCREEN);
        }
    }

    @Test
    void sortsFiltersAndCompletesWithoutScript() {
        try (Visitor visitor = new Visitor(port, Screen.PLAIN).useSession(as.session("director"))) {
            Page page = visitor.page;
            visitor.open(path("todos"), 200);
            page.locator(".list-sort").first().click();
            page.waitForURL(Pattern.compile("sort=title"));
            String title = page.locator(".record-list .row-title").first().innerText();
            page.locator("#list-todos-q").fill(title);
            page.locator(".filter-go button").click();
            page.waitForURL(Pattern.compile("q="));
            page.locator("tbody .list-select input").first().check();
            page.locator(".list-actions button[formaction='/todos/complete']").click();

            assertThat(page.locator("#notices .notice").innerText()).contains("Se actualizó 1 registro");
            assertThat(page.url()).contains("sort=title");
            assertThat(page.locator(".record-list").innerText()).doesNotContain(title);
        }
    }

    private String path(String list) {
        String initiative = jdbc.queryForObject("SELECT id FROM initiative WHERE name LIKE 'Energía%'", String.class);
        return "/initiatives/" + initiative + "/" + list;
    }
}

package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

@BrowserTest
@AtDepth(Depth.CI)
class SideMenuAndFiltersIT {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void onAPhoneOneButtonLeadsToThePagesOfEverySection() {
        try (Visitor director = director(Screen.PHONE).open(initiative())) {
            assertThat(director.page.locator(".side-menu a:visible").count()).isZero();

            director.page.click(".side-menu > details > summary");
            director.assertNoPageProblems();

            assertThat(director.press(".side-menu a[href$='/needs']").path()).endsWith("/needs");
        }
    }

    @Test
    void aRarelyUsedPageWaitsBehindMoreUntilItHasARecord() {
        try (Visitor director = director(Screen.DESK).open(initiative() + "/council")) {
            assertThat(director.page.isVisible(".side-menu a[href$='/letters']"))
                    .isTrue();
            assertThat(director.page.isVisible(".side-menu a[href$='/representation']"))
                    .isFalse();

            director.page.click(".is-current summary");

            assertThat(director.page.isVisible(".side-menu a[href$='/representation']"))
                    .isTrue();
        }
    }

    @Test
    void aFilterAppliesWhileItKeepsTheFocusAndTheExportFollows() {
        try (Visitor director = director(Screen.DESK).open(initiative() + "/letters")) {
            director.page.fill(".list-filters [name=q]", "inexistente");
            director.page.waitForURL(Pattern.compile("q=inexistente"));

            assertThat(director.page.locator(".record-list tbody tr").count()).isZero();
            assertThat(director.page.inputValue(".list-filters :focus")).isEqualTo("inexistente");
            assertThat(director.page.getAttribute(".list-export", "href")).contains("q=inexistente");
            director.assertNoPageProblems();
        }
    }

    private Visitor director(Screen screen) {
        return Visitor.withSession(port, screen, as.session("director"));
    }

    private String initiative() {
        return "/initiatives/"
                + jdbc.queryForObject(
                        "SELECT id FROM initiative WHERE demo AND name = 'Energía Eléctrica'", UUID.class);
    }
}

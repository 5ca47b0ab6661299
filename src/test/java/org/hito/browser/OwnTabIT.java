package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.Objects;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Without script, a form beside another is filled in in its own tab, so that no button drops the other form's text. */
@BrowserTest
@AtDepth(Depth.CI)
class OwnTabIT {

    private static final String FORMS = "main form[method=post]:visible";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void anActionsNoteStaysWhileItsLinkIsMadeAndItIsDropped() {
        try (Visitor director = visitor("director", Screen.PLAIN)) {
            Page page = director.open(action(director)).page;
            page.fill("#tell-note", "Se firmó el convenio");
            page.click("details:has(#drop) summary");
            assertThat(page.locator(FORMS).count()).isOne();

            Page link = tab(page, "link");
            assertThat(link.isVisible("#tell-note")).isFalse();
            link.click("form[action$='/link'] button");
            link.locator("a[href^='mailto:']").waitFor();

            Page drop = tab(page, "drop");
            drop.fill("#drop-grounds", "Ya no hace falta");
            assertThat(drop.locator(FORMS).count()).isOne();
            drop.click("form[action$='/drop'] button");
            drop.locator("#confirmation").waitFor();

            assertThat(drop.inputValue("#confirmation [name=grounds]")).isEqualTo("Ya no hace falta");
            assertThat(page.inputValue("#tell-note")).isEqualTo("Se firmó el convenio");
        }
    }

    @Test
    void withScriptTheFormsShareThePage() {
        try (Visitor director = visitor("director", Screen.DESK)) {
            Page page = director.open(action(director)).page;
            page.click("details:has(#drop) summary");

            assertThat(page.isVisible("#drop-grounds")).isTrue();
            assertThat(page.isVisible("#tell-note")).isTrue();
            director.assertNoPageProblems();
        }
    }

    @Test
    void aVoterAsksAQuestionAwayFromTheBallot() {
        try (Visitor member = visitor("council6", Screen.PLAIN)) {
            Page page = member.open("/rounds/" + id("""
                    SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative
                    WHERE n.name = 'Construcción' ORDER BY r.opened_at DESC LIMIT 1
                    """)).page;
            page.click("details:has(#ask-team) summary");
            page.click("details:has(#recuse) summary");
            assertThat(page.locator(FORMS).count()).isOne();

            Page tab = tab(page, "ask-team");
            tab.fill("#question-text", "¿Quién paga?");

            assertThat(tab.locator(FORMS).count()).isOne();
            assertThat(page.isVisible("form.ballot")).isTrue();
        }
    }

    @Test
    void aProjectIsCancelledAwayFromItsOtherButtons() {
        try (Visitor director = visitor("director", Screen.PLAIN)) {
            Page page = jdbc.queryForList("SELECT id::text FROM project ORDER BY name", String.class).stream()
                    .filter(it -> director.status("/projects/" + it) == 200
                            && director.page.locator("#cancel").count() == 1)
                    .findFirst()
                    .map(_ -> director.page)
                    .orElseThrow();
            page.click("details:has(#cancel) summary");
            assertThat(page.isVisible("#cancel-grounds")).isFalse();

            Page tab = tab(page, "cancel");
            tab.fill("#cancel-grounds", "Sin aliados");

            assertThat(tab.locator(FORMS).count()).isOne();
        }
    }

    private String action(Visitor director) {
        director.open("/initiatives/" + id("SELECT initiative::text FROM operation_year ORDER BY year DESC LIMIT 1")
                + "/years");
        return director.page.locator("[data-edit][href*='/actions/']").last().getAttribute("href");
    }

    private static Page tab(Page page, String anchor) {
        return page.context().waitForPage(() -> page.click("#" + anchor + " a"));
    }

    private Visitor visitor(String username, Screen screen) {
        return Visitor.withSession(port, screen, as.session(username));
    }

    private String id(String sql) {
        return Objects.requireNonNull(jdbc.queryForObject(sql, String.class));
    }
}

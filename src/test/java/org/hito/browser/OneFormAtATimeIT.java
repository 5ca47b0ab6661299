package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.util.Objects;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Without script, typing in a form hides the others, so that no button drops the text. */
@BrowserTest
@AtDepth(Depth.CI)
class OneFormAtATimeIT {

    private static final String TEXT = "¿Quién paga el convenio?";
    private static final String FORMS = "main form[method=post]:visible";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void anActionsNoteHidesTheFormThatDropsTheAction() {
        try (Visitor director = visitor("director", Screen.PLAIN)) {
            Page page = director.open(action(director)).page;
            page.click("details:has(#drop-grounds) summary");
            assertThat(page.isVisible("#drop-grounds")).isTrue();

            type(page, "#tell-note");

            PlaywrightAssertions.assertThat(page.locator(FORMS)).hasCount(1);
            assertThat(page.isVisible("#tell-note")).isTrue();
            assertThat(page.locator("form:has(#drop-grounds)")
                            .evaluate("it => getComputedStyle(it, '::before').content"))
                    .asString()
                    .contains("Envíe primero el formulario que empezó");
        }
    }

    @Test
    void withScriptTheFormsShareThePage() {
        try (Visitor director = visitor("director", Screen.DESK)) {
            Page page = director.open(action(director)).page;
            page.click("details:has(#drop-grounds) summary");

            type(page, "#tell-note");

            assertThat(page.isVisible("#drop-grounds")).isTrue();
            assertThat(page.isVisible("#tell-note")).isTrue();
            director.assertNoPageProblems();
        }
    }

    @Test
    void aVotersQuestionHidesTheBallotAndIsSent() {
        try (Visitor member = visitor("council6", Screen.PLAIN)) {
            Page page = member.open("/rounds/" + id("""
                    SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative
                    WHERE n.name = 'Construcción' ORDER BY r.opened_at DESC LIMIT 1
                    """)).page;
            page.click("details:has(#question-text) summary");
            page.click("details:has(#recuse-grounds) summary");
            assertThat(page.isVisible("form.ballot")).isTrue();

            type(page, "#question-text");

            PlaywrightAssertions.assertThat(page.locator(FORMS)).hasCount(1);
            PlaywrightAssertions.assertThat(page.locator("form.ballot")).isHidden();
            member.press("form:has(#question-text) button");
            assertThat(page.textContent("#questions")).contains(TEXT);
            assertThat(page.isVisible("form.ballot")).isTrue();
        }
    }

    private static void type(Page page, String field) {
        page.fill(field, TEXT);
        page.press(field, "Tab");
    }

    private String action(Visitor director) {
        director.open("/initiatives/" + id("SELECT initiative::text FROM operation_year ORDER BY year DESC LIMIT 1")
                + "/years");
        return director.page.locator("[data-edit][href*='/actions/']").last().getAttribute("href");
    }

    private Visitor visitor(String username, Screen screen) {
        return Visitor.withSession(port, screen, as.session(username));
    }

    private String id(String sql) {
        return Objects.requireNonNull(jdbc.queryForObject(sql, String.class));
    }
}

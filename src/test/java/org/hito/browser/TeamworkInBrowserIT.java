package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** A director records a visit on a phone, and discusses its follow-up. */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class TeamworkInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void aVisitLeadsToATodoWhoseCommentMentionsAColleagueAndCarriesAFile() {
        String firm = jdbc.queryForObject(
                "SELECT id::text FROM organisation WHERE name = 'Conductores del Valle'", String.class);
        String colleague = as.view("professional").displayName();
        try (Visitor director = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            director.open("/actors/" + firm);
            director.page.click(".quick-form > summary");
            director.page.fill("#subject", "Recorrido por la bodega");
            director.page.fill("#followUp", "Cotizar estanterías");
            director.assertNoPageProblems();
            director.press(".quick-form button");
            assertThat(director.text()).contains("Recorrido por la bodega");

            director.press("a:text('Cotizar estanterías')");
            director.page.fill("#comment-text", "Para @" + colleague.split(" ", -1)[1].toLowerCase(Locale.ROOT));
            assertThat(director.page.locator("#mention-options li").allInnerTexts())
                    .containsExactly(colleague);
            director.assertNoPageProblems();
            director.page.press("#comment-text", "Enter");
            director.page.click(".comment-form summary");
            director.page.locator("#comment-files").setInputFiles(Answers.PDF);
            director.press(".comment-form button");

            assertThat(director.path()).startsWith("/todos/");
            assertThat(director.text()).contains("Para @" + colleague, "Mentions " + colleague, "soporte.pdf");
            director.assertNoPageProblems();
        }
    }
}

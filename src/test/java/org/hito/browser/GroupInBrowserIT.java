package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests a working group's pages: it is formed, works on its own project only, and is changed and closed. */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class GroupInBrowserIT {

    private static final String SEND = "form:has(#form-fields) button[value=complete]";
    private static final String THEME = "Empaques reciclables";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void groupMemberProposesAProjectAndKeepsItsTaskAfterTheGroupCloses() {
        String initiative = one(
                "SELECT id::text FROM initiative WHERE demo AND advisory_body IS NULL AND status = 'IN_CREATION' ORDER BY name DESC LIMIT 1");
        String member = one("SELECT id::text FROM person WHERE username = 'advisor9'");
        String group;
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/initiatives/" + initiative + "/groups/new").assertNoPageProblems();
            director.page.fill("input[name=theme]", THEME);
            director.page.fill("textarea[name=purpose]", "Comprar y reciclar juntos.");
            director.page.check("input[name=members][value='" + member + "']");
            director.press(SEND).assertNoPageProblems();
            group = director.path();
            assertThat(group).startsWith("/groups/");
        }
        String project;
        try (Visitor adviser = Visitor.withSession(port, Screen.PHONE, as.session("advisor9"))) {
            adviser.open("/projects").assertNoPageProblems();
            adviser.press("a[href='" + group + "']").assertNoPageProblems();
            adviser.press("a[href$='/projects/propose']").assertNoPageProblems();
            adviser.page.fill("input[name=amount]", "90.000.000");
            adviser.press("form:has(input[name=amount]) button").assertNoPageProblems();
            adviser.page.fill("input[name=name]", "Retorno de estibas");
            adviser.page.evaluate("document.querySelector('.hf-steps li:last-child a').click()");
            Answers.submit(adviser, SEND);
            project = adviser.path();
            assertThat(project).startsWith("/projects/");
            adviser.assertNoPageProblems();
            adviser.open(project + "/documents").assertNoPageProblems();
            adviser.open(project + "/history").assertNoPageProblems();
            adviser.open(project + "/diagram").assertNoPageProblems();
            assertThat(adviser.status("/initiatives/" + initiative)).isEqualTo(404);
            assertThat(adviser.status("/initiatives/" + initiative + "/groups")).isEqualTo(404);
        }
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/tasks/"
                    + one(
                            "SELECT id FROM inbox_task WHERE state = 'OPEN' AND project = ?::uuid",
                            project.substring(10)));
            Answers.submit(director, SEND);
            director.open(group + "/change").assertNoPageProblems();
            assertThat(director.page.inputValue("input[name=theme]")).isEqualTo(THEME);
            director.page.fill("input[name=theme]", "Empaques y estibas");
            director.press(SEND);
            assertThat(director.text()).contains("Empaques y estibas");
            director.press("details.act summary");
            director.page.fill("textarea[name=grounds]", "El tema pasó al gremio.");
            director.press("form[action$='/close'] button").assertNoPageProblems();
            director.press("#confirmation button").assertNoPageProblems();
            assertThat(director.text()).contains("Cerrado el");
            assertThat(director.page.locator("a[href$='/change']").count()).isZero();
        }
        try (Visitor adviser = Visitor.withSession(port, Screen.PHONE, as.session("advisor9"))) {
            adviser.open("/inbox").assertNoPageProblems();
            adviser.open("/tasks/"
                            + one(
                                    "SELECT id FROM inbox_task WHERE state = 'OPEN' AND project = ?::uuid",
                                    project.substring(10)))
                    .assertNoPageProblems();
            adviser.open(group).assertNoPageProblems();
            assertThat(adviser.page.locator("a[href$='/projects/propose']").count())
                    .isZero();
        }
    }

    private String one(String sql, Object... of) {
        return String.valueOf(jdbc.queryForObject(sql, String.class, of));
    }
}

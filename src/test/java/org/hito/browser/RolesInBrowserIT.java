package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests one typical activity each of an auditor, a director, an administrator, a team member and an adviser in a
 * browser.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class RolesInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void theAuditorReadsTheHistoryAndVerifiesTheChain() {
        try (Visitor auditor = Visitor.withSession(port, Screen.DESK, as.session("auditor"))) {
            String initiative =
                    "/initiatives/" + id("SELECT id::text FROM initiative WHERE status = 'OPERATING' AND demo LIMIT 1");
            auditor.open(initiative + "/history");
            assertThat(auditor.page.locator(".timeline > li").count()).isPositive();
            // an answer without content leaves the page as it is while it waits
            auditor.page.route(
                    "**/verification",
                    it -> it.fulfill(new Route.FulfillOptions().setStatus(204)),
                    new Page.RouteOptions().setTimes(1));
            auditor.page.click("a[href$='/history/verification']");
            assertThat(auditor.page.locator(".link-busy:has(progress)")).containsText("Verificando");
            auditor.open(initiative + "/history/verification");
            assertThat(auditor.page.locator("main").innerText()).isNotBlank();
            auditor.assertNoPageProblems();
        }
    }

    @Test
    void selectingAClusterMapComponentHighlightsItsConnections() {
        String map = "/initiatives/" + id("SELECT id::text FROM initiative WHERE status = 'OPERATING' AND demo LIMIT 1")
                + "/map";
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open(map);
            var laboratory = director.page.locator(".drawing a[aria-label='Laboratorio de ensayos']");
            laboratory.focus();
            laboratory.press("Enter");
            assertThat(director.page.locator("#component-title")).hasText("Laboratorio de ensayos");
            assertThat(director.page.locator(".drawing g:not(.is-faded, :has(text)) > .fill-none"))
                    .hasCount(1);
            assertThat(director.path()).startsWith(map).contains("component=");
            director.page.locator("a:has-text('Situación deseada')").click();
            assertThat(director.page.locator(".drawing text:text-is('Situación deseada')"))
                    .hasCount(1);
            assertThat(director.page.locator("#component-title")).hasText("Laboratorio de ensayos");
            assertThat(director.path()).contains("view=SHOULD_BE");
            director.page.evaluate("history.back()");
            assertThat(director.page.locator(".drawing text:text-is('Situación deseada')"))
                    .hasCount(0);
            assertThat(director.page.locator("#component-title")).hasText("Laboratorio de ensayos");
            director.assertNoPageProblems();
        }
    }

    @Test
    void theAdministratorAddsAPerson() {
        try (Visitor administrator = Visitor.withSession(port, Screen.DESK, as.session("admin"))) {
            administrator.open("/people/new");
            administrator.page.fill("input[name=username]", "nueva.persona");
            administrator.page.fill("input[name=displayName]", "Nueva Persona");
            administrator.press("form[action='/people'] button.btn-primary");

            assertThat(jdbc.queryForObject(
                            "SELECT count(*) FROM person WHERE username = 'nueva.persona'", Integer.class))
                    .isEqualTo(1);
        }
    }

    @Test
    void theProfessionalTakesATaskAndGivesItBack() {
        String task = id(
                "SELECT t.id FROM inbox_task t JOIN initiative i ON i.id = t.initiative JOIN inbox_audience a ON a.task = t.id "
                        + "WHERE t.state = 'OPEN' AND t.assignee IS NULL AND i.name LIKE 'Textil%' AND a.key LIKE 'professional@%' LIMIT 1");
        try (Visitor professional = Visitor.signedIn(port, Screen.PHONE, "professional")) {
            professional.open("/tasks/" + task).press("form[action$='/claim'] button");
            assertThat(professional
                            .page
                            .locator("form[action$='/give-back'] button")
                            .isVisible())
                    .isTrue();
            professional.press("form[action$='/give-back'] button");
            assertThat(professional.path()).startsWith("/inbox");
        }
    }

    @Test
    void anAdviserReadsASubmittedDossierAndNeitherRoundsNorHistory() {
        String initiative =
                "/initiatives/" + id("SELECT id::text FROM initiative WHERE advisory_body IS NOT NULL LIMIT 1");
        try (Visitor adviser = Visitor.withSession(port, Screen.DESK, as.session("advisor1"))) {
            assertThat(adviser.status(initiative + "/dossier")).isEqualTo(200);
            assertThat(adviser.status(initiative + "/history")).isEqualTo(403);
        }
    }

    private String id(String sql) {
        return String.valueOf(jdbc.queryForObject(sql, String.class));
    }
}

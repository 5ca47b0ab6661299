package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests that rows are edited inside their lists. */
@BrowserTest
@AtDepth(Depth.CI)
class RowEditingIT {

    private static final String SAVE = ".row-editor .btn-primary";
    private static final String CORRECT = "[data-edit][href$=correct]";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void aDirectorChangesFiveActionsWithoutLeavingThePlan() {
        try (Visitor visitor = director(Screen.DESK, home() + "/years")) {
            Page page = visitor.page;
            page.setViewportSize(1366, 768);
            Locator rows = page.locator("tr[id^=action-]");
            assertThat(rows.first().boundingBox().y).isLessThan(400);
            String totals = page.innerText("#plan-totals");
            page.evaluate("window.samePage = true");

            for (int index = 0; index < 5; index++) {
                Locator row = rows.nth(index);
                edit(row.locator(CORRECT));
                field(page, "owner").fill("Responsable " + index);
                field(page, "money").fill("123400" + index);
                field(page, "correctionGrounds").fill("Nuevo reparto");
                save(page);
                edit(row.locator("[data-edit][href*='/actions/']"));
                field(page, "progress").fill("6" + index);
                save(page);
                assertThat(row.innerText()).contains("Responsable " + index, "1.234.00" + index, "6" + index + " %");
                assertThat(row.locator("[data-edit]:focus").innerText()).isEqualTo("Reportar avance");
            }

            assertThat(page.evaluate("window.samePage")).isEqualTo(true);
            String updated = page.innerText("#plan-totals");
            visitor.open(visitor.path());
            assertThat(updated).isNotEqualTo(totals).isEqualTo(page.innerText("#plan-totals"));
        }
    }

    @Test
    void errorsAndQuestionsStayInTheRowAndEscapeDiscardsTheInput() {
        try (Visitor visitor = director(Screen.DESK, home() + "/years")) {
            Page page = visitor.page;
            Locator link = page.locator(CORRECT).first();
            edit(link);
            String name = page.inputValue(".row-editor :focus");
            field(page, "name").fill("Otro nombre");
            field(page, "name").press("Enter");
            assertThat(page.innerText(".row-editor [role=alert]:focus")).contains("Motivo");
            assertThat(field(page, "name").inputValue()).isEqualTo("Otro nombre");
            visitor.assertNoPageProblems();

            field(page, "money").fill("90000000000");
            field(page, "correctionGrounds").fill("Nueva cotización");
            page.click(SAVE);
            assertThat(page.innerText(".row-editor .notice:focus")).contains("90.000.000.000");
            assertThat(field(page, "money").isVisible()).isTrue();

            page.locator(CORRECT).last().click();
            page.click("#ask [value=no]");
            page.locator(".row-editor:focus").press("Escape");
            assertThat(page.getAttribute("[data-edit]:focus", "href")).isEqualTo(link.getAttribute("href"));
            edit(link);
            assertThat(field(page, "name").inputValue()).isEqualTo(name);
        }
    }

    @Test
    void decliningAConfirmationReturnsToTheInput() {
        try (Visitor visitor = director(Screen.PHONE, home() + "/years")) {
            Page page = visitor.page;
            visitor.assertNoPageProblems();
            edit(page.locator("[data-edit][href*='/actions/']").last());
            page.click(".row-editor summary");
            field(page, "progress").fill("50");
            field(page, "grounds").fill("Se aplazó");
            field(page, "end").fill(TestClock.today().plusYears(20).toString());
            page.waitForSelector("#tell-moves table");
            page.click(SAVE);
            page.click("#confirmation [data-edit-cancel]");
            assertThat(page.inputValue("#tell-grounds")).isEqualTo("Se aplazó");
        }
    }

    @ParameterizedTest
    @CsvSource({"todos, title", "needs, what"})
    void aSavedRowStaysAlthoughItNoLongerMatchesTheFilter(String list, String key) {
        try (Visitor visitor = director(Screen.PHONE, home() + "/" + list)) {
            Page page = visitor.page;
            Locator row = page.locator(".record-list tbody tr").first();
            visitor.open(visitor.path() + "?q="
                    + URLEncoder.encode(row.locator(".row-title").innerText(), StandardCharsets.UTF_8));
            String count = page.innerText(".list-count");
            edit(row.locator("[data-edit]"));
            visitor.assertNoPageProblems();
            field(page, key).fill("Otro asunto");
            field(page, "correctionGrounds").all().forEach(it -> it.fill("Errata"));
            save(page);

            assertThat(row.innerText()).contains("Otro asunto");
            assertThat(page.innerText(".list-count")).isNotEqualTo(count);
            visitor.assertNoPageProblems();
        }
    }

    @Test
    void aMeasurementSurvivesALostConnection() {
        String indicator = jdbc.queryForObject("""
        SELECT r.id FROM results_measurement m JOIN results_indicator r ON r.id = m.indicator
          JOIN initiative i ON i.id = r.initiative WHERE i.name LIKE 'Energía%' ORDER BY r.name LIMIT 1
        """, String.class);
        try (Visitor visitor = director(Screen.DESK, "/indicators/" + indicator)) {
            Page page = visitor.page;
            edit(page.locator(CORRECT).last());
            field(page, "source").fill("Censo propio");
            field(page, "correctionGrounds").fill("Errata");
            page.route("**/correct", Route::abort);
            page.click(SAVE);
            assertThat(page.innerText(".row-editor [role=alert]:focus")).contains("conexión");
            page.unroute("**/correct");
            save(page);
            assertThat(page.innerText(".record-list")).contains("Censo propio");
        }
    }

    @Test
    void anAuthorFixesHerCommentWithoutAReason() {
        try (Visitor visitor = director(Screen.DESK, home() + "/todos")) {
            Page page = visitor.page;
            visitor.press(".record-list .row-title");
            page.fill("#comment-text", "Falta la tarima");
            visitor.press(".comment-form [type=submit]");
            page.fill("#comment-text", "A medio escribir");
            edit(page.locator(CORRECT).first());
            field(page, "text").fill("Falta la carpa");
            save(page);

            assertThat(visitor.text()).contains("Falta la carpa").doesNotContain("Falta la tarima");
            assertThat(page.inputValue("#comment-text")).isEqualTo("A medio escribir");
        }
    }

    @Test
    void aContactThatIsReplacedByItsCorrectionKeepsItsPlace() {
        String firm = jdbc.queryForObject(
                "SELECT organisation FROM actor_contact WHERE organisation IN (SELECT organisation FROM business_need) ORDER BY recorded_at LIMIT 1",
                String.class);
        try (Visitor visitor = director(Screen.DESK, "/actors/" + firm)) {
            Page page = visitor.page;
            edit(page.locator("#contacts " + CORRECT).first());
            field(page, "mail").fill("gerencia@example.org");
            page.check(".row-editor [type=checkbox][name=consented]");
            field(page, "correctionGrounds").fill("Otro correo");
            save(page);
            assertThat(page.innerText("#contacts li:has([data-edit]:focus)")).contains("gerencia@example.org");
        }
    }

    @Test
    void withoutScriptTheLinkOpensAPage() {
        try (Visitor visitor = director(Screen.PLAIN, home() + "/todos")) {
            assertThat(visitor.press("[data-edit]").path()).matches("/todos/.+/edit");
        }
    }

    private static void edit(Locator link) {
        link.click();
        link.page().waitForSelector(".row-editor :focus");
    }

    private static void save(Page page) {
        page.click(SAVE);
        page.waitForSelector("main:not(:has(.row-editor[aria-busy]))");
        assertThat(page.locator(".row-editor").allInnerTexts()).isEmpty();
        page.waitForSelector(".row-saved:not(:empty)");
    }

    private static Locator field(Page page, String name) {
        return page.locator(".row-editor [name=" + name + "]");
    }

    /** In a script, a field named "action" hides the address of its form. */
    @Test
    void anInvoiceIsAttachedToAnExpenseThatCanNameAPlanAction() {
        try (Visitor visitor = director(Screen.DESK, home() + "/expenses/new")) {
            assertThat(visitor.page.locator("select[name=action]").count()).isOne();

            visitor.choose("input[type=file][name=evidence]", "factura.txt", "Factura 1042");

            assertThat(visitor.page.locator(".hf-document-name").allInnerTexts())
                    .containsExactly("factura.txt");
            visitor.press("[name=_action][value=draft]").press("[name=_action][value=discard]");
        }
    }

    private Visitor director(Screen screen, String path) {
        return Visitor.withSession(port, screen, as.session("director")).open(path);
    }

    private String home() {
        return "/initiatives/"
                + jdbc.queryForObject("SELECT id FROM initiative WHERE name LIKE 'Energía%'", String.class);
    }
}

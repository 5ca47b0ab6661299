package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.Cookie;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.browser.Visitor.Screen;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** A director works on a task in the browser. A page saves its draft even as it closes, so no two tests write in one form. */
@BrowserTest
@AtDepth(Depth.QUICK)
class TaskInBrowserIT {

    private static final String COMPLETE = "button[name=_action][value=complete]";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Test
    void registersAnInitiativeAndLandsOnItsFirstTaskWithoutScript() {
        try (Visitor director = Visitor.signedIn(port, Screen.PLAIN, "director")) {
            director.open("/initiatives/new");
            director.answerEverything("Cacao fino del Suroeste");
            director.page.fill("input[name=economicActivity]", "1082");
            director.page.locator("input[name=scope]").first().check();
            director.page.locator("input[name=objectives]").first().check();
            director.press("form:has(#form-fields) button.btn-primary");

            assertThat(director.path()).startsWith("/initiatives/");
            assertThat(director.text()).contains("Cacao fino del Suroeste");
        }
    }

    @Test
    void validationFailureKeepsTheInputAndListsTheErrors() {
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            String task = "/tasks/" + task("UserTask_AnswerRemarks");
            director.open(task);
            director.page.fill("textarea[name='remarks[0].answer']", "Se vinculó a una universidad de la región.");
            director.press(COMPLETE);

            assertThat(director.page.locator("#form-errors").isVisible()).isTrue();
            assertThat(director.page.locator("#form-errors a").count()).isPositive();
            assertThat(director.page.inputValue("textarea[name='remarks[0].answer']"))
                    .isEqualTo("Se vinculó a una universidad de la región.");
            director.assertNoPageProblems();

            director.open("/inbox");
            director.open(task);
            assertThat(director.page.inputValue("textarea[name='remarks[0].answer']"))
                    .isEqualTo("Se vinculó a una universidad de la región.");

            director.useSession(session(creation.registered())).open("/initiatives/new");
            director.page.fill("input[name=name]", "Panela de la montaña");
            director.press(COMPLETE);
            assertThat(director.page.locator("#form-errors").isVisible()).isTrue();
            director.open("/inbox");
            director.open("/initiatives/new");
            assertThat(director.page.inputValue("input[name=name]")).isEqualTo("Panela de la montaña");
            director.press("button[name=_action][value=discard]");
        }
    }

    /** Data that the register has about a firm are prefilled, and what the user typed is preserved. */
    @Test
    void choosingAFirmByNamePrefillsItsKnownFields() {
        Map<String, Object> firm = jdbc.queryForMap("""
                SELECT name, municipality, chain_links[1] AS link FROM organisation
                WHERE kind = 'FIRM' AND cardinality(chain_links) = 1 AND municipality IS NOT NULL AND merged_into IS NULL ORDER BY name LIMIT 1
                """);
        String initiative = jdbc.queryForObject(
                "SELECT initiative::text FROM inbox_task WHERE id = ?", String.class, task("UserTask_AnswerRemarks"));
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/initiatives/" + initiative + "/dossier/identify-actors/correction");
            int row = director.page
                    .locator("input[name^='actors['][name$='].name']")
                    .count();
            String at = "[name='actors[" + row + "].";
            director.page.click("button[value='add:actors']");
            director.page.click("#f-actors-" + row + " summary");
            director.page.fill("textarea" + at + "whyKey']", "Arrastra a las demás");
            choose(director, at, firm);

            director.page.waitForSelector("select" + at + "chainLink']");
            director.page.waitForCondition(() ->
                    director.page.inputValue("select" + at + "chainLink']").equals(firm.get("link")));
            assertThat(director.page.inputValue("select" + at + "kind']")).isEqualTo("FIRM");
            assertThat(director.page.inputValue("input" + at + "municipality']"))
                    .isEqualTo(firm.get("municipality"));
            assertThat(director.page.inputValue("textarea" + at + "whyKey']")).isEqualTo("Arrastra a las demás");

            Map<String, Object> other = jdbc.queryForMap("""
                    SELECT name, municipality FROM organisation WHERE kind = 'FIRM' AND merged_into IS NULL AND municipality <> ?
                    ORDER BY name LIMIT 1
                    """, firm.get("municipality"));
            String place = "input" + at + "municipality']";
            choose(director, at, other);
            assertThat(director.page.inputValue(place)).isEqualTo(other.get("municipality"));
            director.page.fill(place, "Otro municipio");
            director.page.locator(place).press("Tab");
            assertThat(director.page.locator(".hf-elsewhere").innerText()).contains("" + other.get("municipality"));
            choose(director, at, firm);
            assertThat(director.page.inputValue(place)).isEqualTo("Otro municipio");
            assertThat(director.page.locator(".hf-elsewhere").innerText()).contains("" + firm.get("municipality"));
        }
    }

    private static void choose(Visitor director, String at, Map<String, Object> firm) {
        director.page.fill("input" + at + "name']", "");
        director.page.locator("input" + at + "name']").pressSequentially(String.valueOf(firm.get("name")));
        director.page.locator("input" + at + "name']").press("Backspace");
        director.page.click("#names [role=option]");
    }

    /** The diagram viewer loads only when the user reaches it, and cached files are not sent again. */
    @Test
    void taskPageStaysWithinItsDownloadSizeBudget() {
        String path = "/tasks/" + task("UserTask_IdentifyCriticalActivities");
        String origin = "http://127.0.0.1:" + port;
        Cookie session = new Cookie("SESSION", as.session("director")).setUrl(origin);
        PageWeight.Bytes bytes = PageWeight.of(Browsers.browser(), List.of(session), origin + path);
        assertThat(bytes.cold()).as("first time").isLessThan(120 << 10);
        assertThat(bytes.warm()).as("once more").isLessThan(15 << 10);

        try (Visitor director = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            director.open(path);
            assertThat(director.page.locator("[data-diagram]").count()).isZero();
            director.page.click("details:has(.step-list) > summary");
            director.press("a[href='" + path + "/diagram']");
            director.page.waitForSelector(".diagram .token");
            String model = director.page.getAttribute("[data-diagram]", "data-model-url");
            assertThat(director.page.evaluate("""
                            async address => {
                              const mark = (await fetch(address)).headers.get('etag');
                              const again = await fetch(address, { headers: { 'If-None-Match': mark }, cache: 'no-store' });
                              return again.status;
                            }
                            """, model)).isEqualTo(304);
        }
    }

    /** Partial answers and chosen files are saved automatically. A rejected file does not discard anything else. */
    @Test
    void typedTextAndUploadsAreRestoredWhenThePageIsReopened() {
        CreationFixture.Stage stage = creation.registered();
        String task = creation.open(stage).get(0).id();
        try (Visitor director = Visitor.withSession(port, Screen.PHONE, session(stage))) {
            director.open("/tasks/" + task);
            director.choose("input[type=file][name=evidence]", "estudio.txt", "Lo que dijeron los empresarios.");
            director.choose("input[type=file][name=evidence]", "programa.exe", "MZ");
            assertThat(director.page.locator("#form-fields .hf-error").innerText())
                    .contains("programa.exe");
            director.page.fill("textarea[name=hypothesis]", "Sin terminar");
            director.open("/");
            director.page.waitForCondition(() -> draft("inbox_draft").contains("Sin terminar"));

            director.open("/tasks/" + task);
            assertThat(director.page.inputValue("textarea[name=hypothesis]")).isEqualTo("Sin terminar");
            assertThat(director.page.locator(".hf-document-name").innerText()).isEqualTo("estudio.txt");
            director.assertNoPageProblems();

            director.open("/initiatives/new");
            director.page.fill("input[name=name]", "Café de altura");
            director.open("/");
            director.page.waitForCondition(() -> draft("inbox_start_draft").contains("Café de altura"));
            director.open("/initiatives/new");
            assertThat(director.page.inputValue("input[name=name]")).isEqualTo("Café de altura");

            director.page.fill("input[name=name]", "Café de la montaña");
            director.page.reload();
            director.page.waitForCondition(
                    () -> director.page.inputValue("input[name=name]").equals("Café de la montaña"));
            director.press("button[name=_action][value=discard]");
        }
    }

    /** An upload takes time. If the user has continued typing, the focus does not jump back to the file field. */
    @Test
    void finishedUploadDoesNotMoveTheFocus() {
        CreationFixture.Stage stage = creation.registered();
        try (Visitor director = Visitor.withSession(port, Screen.DESK, session(stage))) {
            director.open("/tasks/" + creation.open(stage).get(0).id());
            List<Route> held = new ArrayList<>();
            director.page.route("**/tasks/**", held::add);
            director.page.locator("input[type=file][name=evidence]").setInputFiles(Answers.PDF);
            director.page.waitForCondition(() -> !held.isEmpty());
            director.page.focus("textarea[name=hypothesis]");
            director.page.unroute("**/tasks/**");
            held.forEach(Route::resume);
            director.page.waitForSelector(".hf-document-name");

            assertThat(director.page.evaluate("document.activeElement.name")).isEqualTo("hypothesis");
        }
    }

    private String session(CreationFixture.Stage stage) {
        return as.cookie(stage.director()).getValue();
    }

    private String draft(String table) {
        return String.join("", jdbc.queryForList("SELECT data::text FROM " + table, String.class));
    }

    private String task(String element) {
        return jdbc.queryForObject(
                "SELECT t.id FROM inbox_task t JOIN initiative i ON i.id = t.initiative WHERE t.state = 'OPEN' AND i.demo AND t.element = ? LIMIT 1",
                String.class,
                element);
    }
}

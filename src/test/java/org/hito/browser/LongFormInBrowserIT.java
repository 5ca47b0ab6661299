package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests long, multi-step forms in a browser: typed input is preserved, earlier answers are prefilled, and an error
 * leads back to its step.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class LongFormInBrowserIT {

    private static final String NEXT = ".is-current .hf-step-ways .btn-primary";
    private static final String SEND = "button[name=_action][value=complete]";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void textTypedWhileARowIsBeingRemovedIsKept() {
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/initiatives/"
                            + jdbc.queryForObject(
                                    "SELECT id::text FROM initiative WHERE status = 'OPERATING' AND demo", String.class)
                            + "/representation/new")
                    .press("button[value^='add:meetings']");
            director.page.fill("[name='meetings[1].attended']", "Antes");

            // the click reloads the fields, and typing continues immediately
            director.page.evaluate("""
                    () => {
                      document.querySelector("#f-meetings-0 .hf-remove").click();
                      document.querySelector("[name=topic]").value = "Mientras tanto";
                      document.querySelector("[name='meetings[1].attended']").value = "Después";
                      document.querySelector("[name='meetings[1].attended']").focus();
                    }
                    """);
            director.page.waitForCondition(
                    () -> director.page.locator("[name='meetings[1].attended']").count() == 0);

            assertThat(director.page.inputValue("[name=topic]")).isEqualTo("Mientras tanto");
            assertThat(director.page.inputValue("[name='meetings[0].attended']"))
                    .isEqualTo("Después");
            assertThat(director.page.evaluate("() => document.activeElement.name"))
                    .isEqualTo("meetings[0].attended");
        }
    }

    @Test
    void formReturnsToAnErrorInAnEarlierStepAndPrefillsKnownAnswers() {
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/initiatives/new");
            director.page.fill("input[name=name]", "Muebles del Valle");
            director.page.fill("input[name=economicActivity]", "fabricación de mueb");
            director.press("#names [data-name='3110']");
            assertThat(director.page.inputValue("input[name=economicActivity]")).isEqualTo("3110");
            assertThat(director.page.inputValue("input[name=activityName]")).isEqualTo("Fabricación de muebles");
            Answers.submit(director, SEND);
            String initiative = director.path().substring("/initiatives/".length());
            director.open(task(initiative));
            assertThat(director.page.inputValue("textarea[name=whyHere]")).isNotEmpty();
            director.page.fill("[name='analyses[0].source']", "Cámara de Comercio");
            director.page.fill("[name='analyses[0].published']", "2020-03-02");
            Answers.submit(director, SEND);

            director.open(task(initiative)).assertNoPageProblems();
            assertThat(director.page.locator(".hf-document-name").count()).isZero();
            assertThat(director.page.locator(".is-current .hf-known").count()).isEqualTo(2);
            assertThat(director.page.locator("select[name=leadingFirms]").isVisible())
                    .isFalse();
            director.page.locator(".is-current summary").first().press("Enter");
            director.page.selectOption("select[name=leadingFirms]", "HIGH");
            Answers.answer(director);
            director.page.fill("input[name=firmCount]", "-3");
            director.page.fill("textarea[name=businessCapacityGrounds]", "");
            director.press(NEXT);
            assertThat(director.page.locator("#f-firmCount-error").innerText()).isEqualTo("El valor debe ser 0 o más");
            assertThat(director.page.locator("#f-businessCapacityGrounds-error").innerText())
                    .isEqualTo("Complete este campo");
            director.page.fill(
                    "textarea[name=businessCapacityGrounds]",
                    "Hay empresas líderes y proveedores suficientes en la región.");
            director.page.fill("input[name=firmCount]", "muchas");
            director.press(NEXT);
            assertThat(director.page.evaluate("document.activeElement.name")).isEqualTo("firmCount");
            assertThat(director.page.locator("#f-firmCount-error").innerText()).startsWith("Escriba un número");
            assertThat(director.page.locator(".hf-steps .is-done").count()).isEqualTo(4);
            director.press(".hf-steps li:last-child a");
            director.press(SEND);

            assertThat(director.page.locator(".is-current legend").first().innerText())
                    .contains("Paso 1 de 4");
            assertThat(director.page.evaluate("document.activeElement.id")).isEqualTo("form-errors");
            director.assertNoPageProblems();
            director.press("#form-errors a");
            assertThat(director.page.evaluate("document.activeElement.name")).isEqualTo("firmCount");
            assertThat(director.page.locator("select[name=leadingFirms]").isVisible())
                    .isTrue();
            director.page.fill("input[name=firmCount]", "1.240");
            toTheLastPart(director);
            director.press(SEND);
            assertThat(jdbc.queryForObject(
                            "SELECT data::jsonb ->> 'firmCount' FROM inbox_entry WHERE initiative = ?::uuid AND form = 'assess-environment'",
                            String.class,
                            initiative))
                    .isEqualTo("1240");
        }
    }

    @Test
    void fortyPastedFirmsTakeOneLineEachAndBecomeParticipants() {
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/initiatives/new");
            director.page.fill("input[name=name]", "Talleres del Norte");
            Answers.submit(director, SEND);
            String initiative = director.path().substring("/initiatives/".length());
            Answers.submit(director.open(task(initiative)), SEND);
            Answers.submit(director.open(task(initiative)), SEND);
            director.open(task(initiative));

            director.paste(
                    "actors[0].name",
                    IntStream.range(0, 40)
                            .mapToObj(it -> "Zincados " + it + "\tEmpresa\tBello\tInfraestructura\tSí")
                            .collect(Collectors.joining("\n")));
            director.page.waitForSelector("#f-actors-totals:has-text('Elegible: 40')");
            assertThat(director.page.locator(".hf-rows").boundingBox().height).isLessThan(2400);

            director.page.fill("[name='actors[3].municipality']", "Cali");
            director.key("Tab");
            director.page.waitForSelector("#f-actors-3-verdict .is-bad");
            director.assertNoPageProblems();
            director.press(SEND);

            assertThat(jdbc.queryForObject(
                            "SELECT count(*) FROM actor_standing WHERE initiative = ?::uuid AND standing = 'PARTICIPANT'",
                            Integer.class,
                            initiative))
                    .isEqualTo(39);
        }
    }

    private static void toTheLastPart(Visitor visitor) {
        while (visitor.page.locator(NEXT).count() > 0) {
            visitor.press(NEXT);
        }
    }

    private String task(String initiative) {
        return "/tasks/"
                + jdbc.queryForObject(
                        "SELECT id FROM inbox_task WHERE state = 'OPEN' AND initiative = ?::uuid",
                        String.class,
                        initiative);
    }
}

package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Takes a workshop from its proposal to its closing in two forms, and counts what the director enters. */
@BrowserTest
@AtDepth(Depth.CI)
class SmallProjectInBrowserIT {

    private static final String NAME = "Taller de fichas técnicas";
    private static final String COMPLETE = "button[name=_action][value=complete]";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    private int entries;

    @Test
    void aWorkshopTakesTwoFormsAndAtMostTwentyEntries() {
        String initiative =
                jdbc.queryForObject("SELECT id::text FROM initiative WHERE name = 'Construcción'", String.class);
        String today = TestClock.today().toString();
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open("/initiatives/" + initiative + "/projects");
            director.press("a:has-text('Proponer un proyecto')");
            director.assertNoPageProblems();
            enter(director, "amount", "4.000.000");
            director.press("button:has-text('Continuar')");
            director.assertNoPageProblems();
            enter(director, "name", NAME);
            director.page.selectOption("select[name=kind]", "TRAINING");
            entries++;
            enter(director, "summary", "Una jornada para diez ladrilleras");
            enter(director, "bottleneck", "No documentan sus productos");
            enter(director, "startsOn", today);
            enter(director, "endsOn", today);
            director.page.click(".hf-steps li:nth-child(2) a");
            enter(director, "payers[0].contributor", "Cámara de la región");
            director.page.click(".hf-steps li:nth-child(3) a");
            enter(director, "result", "Empresas con ficha técnica");
            enter(director, "baseline", "1");
            enter(director, "target", "10");
            director.page.click(".hf-steps li:nth-child(4) a");
            tick(director, "confirmed");
            tick(director, "approve");
            director.press(COMPLETE);
            assertThat(director.text()).contains("se autorizaron 4.000.000 pesos", "No se requiere");
            director.assertNoPageProblems();

            director.press("main a:has-text('Cerrar el proyecto')");
            director.assertNoPageProblems();
            enter(director, "measured", "9");
            tick(director, "accountsClosed");
            tick(director, "approve");
            director.press(COMPLETE);
            assertThat(director.text()).contains("no tiene gastos registrados");
            director.press("button:has-text('Confirmar y continuar')");
        }

        assertThat(jdbc.queryForObject("SELECT status FROM project WHERE name = ?", String.class, NAME))
                .isEqualTo("CLOSED");
        assertThat(entries).isLessThanOrEqualTo(20);
    }

    private void enter(Visitor visitor, String field, String text) {
        visitor.page.fill("main [name='" + field + "']", text);
        entries++;
    }

    private void tick(Visitor visitor, String field) {
        visitor.page.check("input[type=checkbox][name=" + field + "]");
        entries++;
    }
}

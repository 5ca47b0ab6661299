package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.file.Path;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Records a workshop in the demonstration's phase II, and takes its attendees into a step. */
@BrowserTest
@AtDepth(Depth.CI)
class WorkshopInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    As as;

    @Test
    void aRecordedWorkshopOffersItsAttendeesInAStep() {
        String home = "/initiatives/"
                + jdbc.sql("SELECT id FROM initiative WHERE name LIKE 'Turismo%'")
                        .query(String.class)
                        .single();
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            director.open(home + "/encounters");
            assertThat(director.text())
                    .contains("Taller de actividades críticas", "Realizado")
                    .doesNotContain("Asistencia y ventas");
            check(director, "list");

            director.press("main a[href$='/encounters/held']");
            director.page.selectOption("select[name=kind]", "WORKSHOP");
            director.page.fill("input[name=name]", "Taller con los guías");
            director.page.fill("textarea[name=purpose]", "Oír a los guías.");
            director.page.fill(
                    "input[name=firstDay]", TestClock.today().minusDays(2).toString());
            director.page.fill("input[name=place]", "Salón 2");
            director.page.fill("textarea[name=agenda]", "El bilingüismo");
            director.page.fill("input[name='others[0].name']", "Guías de la Montaña");
            check(director, "form");
            director.press("button[name=_action][value=complete]");
            assertThat(director.text())
                    .contains("No se envió ninguna invitación", "Guías de la Montaña")
                    .doesNotContain("Agenda de reuniones");
            check(director, "workshop");

            director.press("main a[href$='/conclusion']");
            director.page.fill("textarea[name=summary]", "Faltan guías que hablen inglés.");
            director.press("button[name=_action][value=complete]");
            assertThat(director.text()).contains("El balance quedó guardado", "Faltan guías que hablen inglés.");

            director.open(home + "/steps/identify-critical-activities/draft");
            director.page.evaluate("document.querySelectorAll('main details').forEach(it => it.open = true)");
            assertThat(director.text())
                    .contains("Asistencia a talleres y eventos", "Guías de la Montaña", "Hoteles Parque Norte");
            check(director, "step");
        }
    }

    private static void check(Visitor visitor, String name) {
        visitor.page.screenshot(new Page.ScreenshotOptions()
                .setFullPage(true)
                .setPath(Path.of("target/screenshots/workshop-" + name + ".png")));
        visitor.assertNoPageProblems();
    }
}

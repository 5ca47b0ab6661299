package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.YearMonth;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.browser.Visitor.Screen;
import org.hito.onboarding.SixYearCluster;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests a spreadsheet import in a browser: uploading, correcting the column mapping, answering questions, previewing
 * and confirming.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class ImportInBrowserIT {

    private static final String CONTINUE = "main button.btn-primary";

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Test
    void correctsAColumnAndConfirmsWithoutScript() {
        try (Visitor director = Visitor.withSession(port, Screen.PLAIN, as.session("director"))) {
            upload(director, "/actors/imports", "Quién;Municipio;Color\nHilaturas Quimbaya Zafiro;Bello;azul\n");
            assertThat(director.text()).contains("Ninguna columna se reconoció como «Nombre»");

            director.page.selectOption("[name='column.A']", "NAME");
            director.page.selectOption("[name=kind]", "FIRM");
            director.press(CONTINUE);
            assertThat(director.text()).contains("Quién (A) → Nombre", "Columnas que no se usan: Color (C)");

            director.press(CONTINUE);
            assertThat(jdbc.queryForList(
                            "SELECT municipality FROM organisation WHERE name = 'Hilaturas Quimbaya Zafiro'",
                            String.class))
                    .containsExactly("Bello");
        }
    }

    @Test
    void asksOnceAboutManyPeriodColumnsOnAPhone() {
        Map<String, Object> indicator = jdbc.queryForMap("""
                SELECT r.initiative, r.name FROM results_indicator r JOIN initiative i ON i.id = r.initiative
                WHERE i.demo AND i.name = 'Energía Eléctrica' ORDER BY r.name LIMIT 1
                """);
        String months = IntStream.range(0, 110)
                .mapToObj(it -> YearMonth.of(2010, 1).plusMonths(it).toString())
                .collect(Collectors.joining(";"));
        try (Visitor director = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            upload(
                    director,
                    "/initiatives/" + indicator.get("initiative") + "/results/lines",
                    "Indicator;" + months + "\n" + indicator.get("name") + ";6.164".repeat(110));
            assertThat(director.page.locator(".import-question").count()).isOne();
            assertThat(director.page.locator(".import-question :checked").count())
                    .isZero();
            assertThat(director.page.locator(".import-columns select:visible").count())
                    .isOne();

            director.press(CONTINUE).assertNoPageProblems();
            assertThat(director.page.locator(".summary").innerText()).contains("What does “6.164” mean");

            director.page.check("[value=POINT]");
            director.press(CONTINUE).assertNoPageProblems();
            assertThat(director.text()).contains("about six (6.1640)");

            director.press("text=Correct columns or answers");
            assertThat(director.page.isChecked("[value=POINT]")).isTrue();
        }
    }

    @Test
    void bringsInAClusterAndAnnulsItsImportOnAPhone(@Autowired CommunityCalendar calendar) throws IOException {
        byte[] workbook = new SixYearCluster(calendar.today(), "Tatamá", "Bello")
                .workbook()
                .file()
                .getBytes();
        try (Visitor director = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            director.open("/initiatives/brought-in/file").choose("#file", "cluster.xlsx", workbook);
            director.press("form:has(#file) button").assertNoPageProblems();
            assertThat(director.text())
                    .contains("Money by year", "Money by contributor", "Decisions that the council will confirm");

            director.press(CONTINUE).assertNoPageProblems();
            assertThat(director.text()).contains("no further money is released");
            director.press("text=Import or annul a workbook").assertNoPageProblems();
            director.press("text=cluster.xlsx").assertNoPageProblems();
            director.page.click(".record-actions summary");
            director.press(".record-menu a");
            director.page.fill("#grounds", "The wrong workbook");
            director.press(CONTINUE).assertNoPageProblems();

            assertThat(director.text()).contains("The wrong workbook").doesNotContain("Records that stay");
        }
    }

    private static void upload(Visitor visitor, String path, String text) {
        visitor.open(path).choose("#file", "data.csv", text);
        visitor.press("form:has(#file) button");
    }
}

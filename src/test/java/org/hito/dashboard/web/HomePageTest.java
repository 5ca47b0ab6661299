package org.hito.dashboard.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@DemoTest
class HomePageTest {

    private static final String ROW_LINK = "row-title\"[^>]*href=\"([^\"]+)";

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "director",
                "professional",
                "secretary",
                "chair",
                "council1",
                "council4",
                "advisor1",
                "advisor8",
                "auditor",
                "admin"
            })
    void theMenuCountsTheRowsThatAreOverdueOrDueThisWeek(String user) {
        String horizon = calendar.today().plusDays(30).toString();
        int rows = (int) new Api(mvc, as)
                .get(as.view(user).id(), "/api/inbox?limit=200")
                .required("items")
                .valueStream()
                .filter(it -> Set.of("TASK", "TODO").contains(it.path("type").asString())
                        || it.path("due").asString().compareTo(horizon) <= 0)
                .count();
        String inbox = page(user, "/inbox");

        int urgent = new Api(mvc, as)
                .get(as.view(user).id(), "/api/inbox?limit=100&due=WEEK")
                .required("items")
                .size();
        // One open step is assigned to the director. The page shows its task and its to-do as one row.
        int merged = user.equals("director") ? 1 : 0;
        assertThat(all(inbox, "(row-title)")).hasSize(Math.min(rows - merged, PageLimit.DEFAULT));
        List<String> dueSoon = all(page(user, "/inbox?due=WEEK"), ROW_LINK);
        List<String> openSteps = all(
                String.join("", all(inbox, "(?s)>Pasos de las fases<(.*?)(?:list-group-heading|</table>)")), ROW_LINK);
        assertThat(dueSoon).hasSize(Math.min(urgent, PageLimit.DEFAULT));
        assertThat(Set.copyOf(all(inbox.split(">Más adelante<", 2)[0], ROW_LINK)))
                .isEqualTo(Stream.concat(openSteps.stream(), dueSoon.stream()).collect(Collectors.toSet()));
        for (String page : List.of(inbox, page(user, "/"))) {
            assertThat(all(page, "class=\"count\"><span aria-hidden=\"true\">([^<]+)"))
                    .isEqualTo(urgent == 0 ? List.of() : List.of(String.valueOf(urgent)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"director", "professional", "chair", "advisor1", "auditor"})
    void theSummaryAgreesWithTheListOfInitiatives(String user) {
        String list = page(user, "/initiatives");
        String summary = all(page(user, "/"), "(?s)class=\"home-summary\"(.*?)</section>")
                .get(0);
        List<String> levels = all(list, "data-level=\"(\\w+)\"");

        assertThat(all(summary, "href=\"/initiatives/([^\"]+)\""))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(all(list, "data-health=\"([^\"]+)\""));
        Map.of("ON_TRACK", "al día", "AT_RISK", "en riesgo", "OFF_TRACK", "crítica")
                .forEach((level, label) -> assertThat(all(summary, ">(\\d+) " + label).stream()
                                .mapToInt(Integer::parseInt)
                                .sum())
                        .as(level)
                        .isEqualTo(Collections.frequency(levels, level)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"director", "chair"})
    void theTotalsAreThoseOfTheReport(String user) {
        String home =
                all(page(user, "/"), "(?s)class=\"home-totals\"(.*?)</dl>").get(0);
        String report =
                all(page(user, "/reports"), "(?s)report-headlines(.*?)</dl>").get(0);
        List<BigDecimal> exact = all(report, "<dd>([\\d.,]+)</dd>").stream()
                .map(HomePageTest::number)
                .toList();
        List<String> brief = all(home, ">(\\d[\\d.,]*(?:\\hM)?)");

        assertThat(brief)
                .isNotEmpty()
                .zipSatisfy(
                        exact,
                        (shown, amount) -> assertThat(number(shown))
                                .isEqualByComparingTo(
                                        shown.endsWith("M")
                                                ? amount.movePointLeft(6).setScale(1, RoundingMode.HALF_UP)
                                                : amount));
    }

    @Test
    void aPartialTotalOfSalesSaysWhy() {
        assertThat(page("chair", "/"))
                .contains("Negocios facilitados (total parcial)", "menos de 5 empresas vendieron");
        assertThat(page("director", "/")).doesNotContain("total parcial", "empresas vendieron");
    }

    @Test
    void recentResultsLeadToPagesThatAnAdviserMayOpen() {
        String results = all(page("advisor1", "/"), "(?s)class=\"home-results\"(.*?)</section>")
                .get(0);

        assertThat(all(results, "href=\"([^\"]+)\""))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(page("advisor1", it)).contains("Energía Eléctrica"));
    }

    @Test
    void anAdministratorGetsNoSummary() {
        assertThat(page("admin", "/")).doesNotContain("home-summary", "home-results");
    }

    private String page(String user, String path) {
        return new Api(mvc, as).page(as.view(user).id(), path);
    }

    private static BigDecimal number(String spanish) {
        return new BigDecimal(spanish.replaceAll("[^\\d,]", "").replace(',', '.'));
    }

    private static List<String> all(String html, String regex) {
        return Pattern.compile(regex)
                .matcher(html)
                .results()
                .map(it -> it.group(1))
                .toList();
    }
}

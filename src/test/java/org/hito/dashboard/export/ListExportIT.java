package org.hito.dashboard.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Row;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

@DemoTest
@AtDepth(Depth.CI)
class ListExportIT {

    private static final String ENERGY = "SELECT id FROM initiative WHERE name LIKE 'Energía%'";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    CommunityCalendar calendar;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/initiatives",
                "/findings",
                "/audit/waivers",
                "/audit/corrections",
                "/audit/imports",
                "/audit/requests",
                "/conditions?all=true",
                "/minutes",
                "/decisions",
                "/bodies",
                "/charges?status=",
                "/services",
                "/people",
                "/invitations",
                "/projects",
                "/lately",
                "/inbox",
                "/calendar",
                "/initiatives/{initiative}/todos",
                "/initiatives/{initiative}/comments",
                "/audit/search?kind=role",
                "/initiatives/{initiative}/markets",
                "/initiatives/{initiative}/interactions",
                "/initiatives/{initiative}/contacts",
                "/initiatives/{initiative}/anchors",
                "/initiatives/{initiative}/commitments",
                "/initiatives/{initiative}/encounters",
                "/initiatives/{initiative}/deals",
                "/initiatives/{initiative}/networks",
                "/initiatives/{initiative}/needs",
                "/initiatives/{initiative}/requests",
                "/initiatives/{initiative}/services",
                "/initiatives/{initiative}/communications",
                "/initiatives/{initiative}/representation",
                "/initiatives/{initiative}/enrolments",
                "/initiatives/{initiative}/funding",
                "/initiatives/{initiative}/actors",
                "/initiatives/{initiative}/groups",
                "/initiatives/{initiative}/projects",
                "/initiatives/{initiative}/results",
                "/initiatives/{initiative}/years",
                "/initiatives/{initiative}/history",
                "/services/{cluster_service}",
                "/indicators/{results_indicator}",
                "/contributions/{contribution}",
                "/projects/{project}/documents"
            })
    void aListOffersAWorkbookWithoutMessageKeys(String path) throws Exception {
        // Auditors read everything but contacts.
        String reader = path.endsWith("/contacts") ? "director" : "auditor";
        assertThat(open(reader, path).getContentAsString()).contains("export=xlsx");
        assertThat(export(reader, path).stream().flatMap(Row::stream).filter(Objects::nonNull))
                .isNotEmpty()
                .noneMatch(it -> it.getText().matches("export\\..*|\\w+\\.[A-Z_]{3,}|\\w+\\[\\w+=.*"));
    }

    /** A wrong SQL expression or a value that cannot be compared fails only when a user sorts or filters by it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/actors",
                "/initiatives",
                "/projects",
                "/decisions",
                "/initiatives/{initiative}/projects?view=table",
                "/findings?q=a",
                "/audit/waivers?from=2020-01-01",
                "/audit/corrections",
                "/audit/imports?from=2020-01-01",
                "/audit/requests?from=2020-01-01",
                "/conditions?all=true",
                "/services",
                "/movements",
                "/people",
                "/minutes",
                "/bodies",
                "/charges",
                "/initiatives/{initiative}/groups",
                "/initiatives/{initiative}/todos",
                "/initiatives/{initiative}/comments?from=2020-01-01",
                "/initiatives/{initiative}/markets",
                "/initiatives/{initiative}/interactions",
                "/initiatives/{initiative}/commitments",
                "/initiatives/{initiative}/encounters",
                "/initiatives/{initiative}/deals",
                "/initiatives/{initiative}/networks",
                "/initiatives/{initiative}/needs",
                "/initiatives/{initiative}/communications",
                "/initiatives/{initiative}/enrolments",
                "/initiatives/{initiative}/actors",
                "/initiatives/{initiative}/funding",
                "/services/{cluster_service}",
                "/indicators/{results_indicator}",
                "/contributions/{contribution}",
                "/projects/{project}/documents"
            })
    void everyOrderAndFilterOfASharedListOpens(String path) throws Exception {
        String page = open("auditor", path).getContentAsString();
        String separator = path.contains("?") ? "&" : "?";
        List<String> queries = new ArrayList<>(List.of("q=a", "from=2020-01-01&to=2199-01-01"));
        Matcher select = Pattern.compile("(?s)<select[^>]* id=\"list-[^>]* name=\"([^\"]+)\">(.*?)</select>")
                .matcher(page);
        while (select.find()) {
            String name = select.group(1);
            Pattern.compile("value=\"(\\w[^\"]*)\"")
                    .matcher(select.group(2))
                    .results()
                    .limit(name.equals("sort") ? Long.MAX_VALUE : 1)
                    .forEach(it -> queries.add(name + "=" + it.group(1)));
        }

        assertThat(queries).anyMatch(it -> it.startsWith("sort="));
        for (String query : queries) {
            assertThat(open("auditor", path + separator + query).getStatus())
                    .as(query)
                    .isEqualTo(200);
        }
    }

    @Test
    void appliesTheFilterAndLogsTheExport() throws Exception {
        String logged = "SELECT count(*) FROM audit_entry WHERE event = 'audit.exported'";
        long before = jdbc.queryForObject(logged, Long.class);

        assertThat(export("auditor", "/projects?status=CLOSED").stream().skip(1).map(it -> it.getCellText(0)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        jdbc.queryForList("SELECT reference FROM project WHERE status = 'CLOSED'", String.class));
        assertThat(jdbc.queryForObject(logged, Long.class)).isEqualTo(before + 1);
    }

    @Test
    void hasMoreRowsThanAPage() throws Exception {
        assertThat(export("director", "/initiatives/{initiative}/history")).hasSizeGreaterThan(PageLimit.MAX + 1);
    }

    @Test
    void followsTheReadRuleOfThePage() throws Exception {
        assertThat(open("council1", "/initiatives/{initiative}/needs?export=xlsx")
                        .getStatus())
                .isEqualTo(403);
        assertThat(open("admin", "/initiatives/{initiative}/funding?export=xlsx")
                        .getStatus())
                .isEqualTo(404);
        assertThat(export("admin", "/initiatives").get(1).getPhysicalCellCount())
                .as("reference and name")
                .isEqualTo(2);
        assertThat(export("director", "/charges?status=")).hasSizeGreaterThan(1);
        assertThat(export("council1", "/charges?status=")).hasSize(1);
    }

    @Test
    void exportsAPageAsOfADate() throws Exception {
        String path = "/initiatives/{initiative}/funding";

        assertThat(export("director", path + "?at=" + calendar.today().minusYears(2)))
                .hasSizeLessThan(export("director", path).size() + 1);
    }

    @Test
    void theLedgerOfAllInitiativesIsExportedAsOfADateThatTheFileNames() throws Exception {
        LocalDate day = calendar.today().minusMonths(3);
        String path = "/movements?at=" + day;

        List<Row> rows = export("auditor", path);

        assertThat(open("auditor", path + "&export=xlsx").getHeader("Content-Disposition"))
                .endsWith("-" + day + ".xlsx\"");
        assertThat(rows.get(0).getCellText(0)).contains("con corte al " + day);
        assertThat(rows.get(1).stream().map(it -> it.getText()))
                .endsWith("Registrado por", "Tiene evidencia", "Comprobante");
        assertThat(rows.get(2).getCellText(rows.get(1).getCellCount() - 3)).isNotBlank();
        assertThat(rows).hasSizeLessThan(export("auditor", "/movements").size());
        assertThat(export("council1", path)).hasSize(2);
    }

    @Test
    void twoPeriodsDivideTheLedger() throws Exception {
        LocalDate day = jdbc.queryForObject("SELECT min(day) FROM finance_movement", LocalDate.class);

        int until = export("auditor", "/movements?to=" + day).size() - 1;

        assertThat(until).isPositive();
        assertThat(export("auditor", "/movements?from=" + day.plusDays(1)))
                .hasSize(export("auditor", "/movements").size() - until);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/actors", "/decisions", "/audit/times", "/initiatives/{initiative}/history"})
    void theCsvLinkOfAPageUsesSemicolonsAndThePlainRouteCommas(String page) throws Exception {
        String link = Pattern.compile("href=\"([^\"]*csv[^\"]*)\"")
                .matcher(open("auditor", page).getContentAsString())
                .results()
                .map(it -> it.group(1).replace("&amp;", "&"))
                .findFirst()
                .orElseThrow();

        assertThat(open("auditor", link).getContentAsString()).containsPattern("^\ufeff\"[^\"]+\";");
        assertThat(open("auditor", link.replace("excel=true", "")).getContentAsString())
                .containsPattern("^\ufeff\"[^\"]+\",");
    }

    private List<Row> export(String user, String path) throws Exception {
        MockHttpServletResponse response = open(user, path + (path.contains("?") ? "&" : "?") + "export=xlsx");
        assertThat(response.getStatus()).as(path).isEqualTo(200);
        return ListWorkbookTest.rows(response.getContentAsByteArray());
    }

    /** A table name in braces is replaced by the id of a record of the operating initiative. */
    private MockHttpServletResponse open(String user, String path) throws Exception {
        String url = Pattern.compile("\\{(\\w+)}")
                .matcher(path)
                .replaceAll(it -> jdbc.queryForObject(sampleOf(it.group(1)), String.class));
        return mvc.perform(get(url).header("Accept-Language", "es").with(as.visitor(user)))
                .andReturn()
                .getResponse();
    }

    /** A contribution shows its list only if it has movements. */
    private static String sampleOf(String table) {
        String condition = table.equals("contribution") ? "id IN (SELECT contribution FROM finance_movement)" : "true";
        return table.equals("initiative")
                ? ENERGY
                : "SELECT id FROM %s WHERE initiative = (%s) AND %s LIMIT 1".formatted(table, ENERGY, condition);
    }
}

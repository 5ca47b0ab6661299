package org.hito.integration.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.assessment.questionnaire.SourceTables;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.LiveTables;
import org.hito.identity.TokenScope;
import org.hito.platform.download.Csv;
import org.hito.platform.sql.PageOf;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.ValidatesResponses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that each live table (a data feed for Excel and Power BI) gives a user the same records and values as the
 * other REST endpoints.
 */
@DemoTest
@ValidatesResponses
@AtDepth(Depth.CI)
class LiveTablesIT {

    private final Map<String, String> bearers = new HashMap<>();

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    JsonMapper json;

    @Autowired
    LiveTables tables;

    @Autowired
    TransactionTemplate transaction;

    @ParameterizedTest
    @ValueSource(strings = {"auditor", "director", "council1", "advisor1", "admin"})
    void rowsAndValuesAgreeWithTheApi(String user) {
        List<JsonNode> initiatives = each(user, list(user, "/api/initiatives"), "/api/initiatives/%s");
        assertSame(user, "initiatives", initiatives, "id name status phase directorName territory late registeredAt");
        assertSame(
                user,
                "milestones",
                parts(initiatives, "milestones"),
                "phase status planned firstPlanned submissions=round");
        assertSame(
                user,
                "health",
                each(user, initiatives, "/api/initiatives/%s/status"),
                "initiative overall funding=dimensions/3/level");
        assertSame(
                user,
                "decisions",
                list(user, "/api/decisions"),
                "id title outcome seats recused votesApprove=votes/APPROVE");
        assertSame(
                user, "conditions", list(user, "/api/conditions"), "id text status due late ownerName decision=round");
        assertSame(user, "organisations", list(user, "/api/actors"), "id name taxId kind size municipality");
        assertSame(
                user,
                "enrolments",
                each(user, initiatives, "/api/initiatives/%s/enrolments"),
                "id chainLink organisationName=firm/name");
        assertSame(
                user,
                "market-steps",
                each(user, initiatives, "/api/initiatives/%s/markets"),
                "id reachedOn organisationName=firm/name");

        List<JsonNode> indicators = each(user, initiatives, "/api/initiatives/%s/indicators");
        assertSame(user, "indicators", indicators, "id name expected due baseline=baseline/value lastValue=last/value");
        assertSame(
                user,
                "measurements",
                each(user, indicators, "/api/indicators/%s/measurements"),
                "id value date=on source");
        assertSame(user, "indicator-targets", parts(indicators, "targets"), "value due=by");
        assertSame(
                user,
                "needs",
                each(user, initiatives, "/api/initiatives/%s/needs"),
                "id text=what area status=standing organisationName=firm/name answer=answer/kind");
        List<JsonNode> sessions = each(user, list(user, "/api/sessions"), "/api/sessions/%s");
        assertSame(user, "sessions", sessions, "id status mode secondCall bodyName=body/name");
        assertSame(
                user,
                "attendance",
                parts(sessions.stream().filter(it -> it.hasNonNull("started")).toList(), "attendance"),
                "seat institution mode excused holderName=holder/name attendeeName=attends/name");
        assertSameActions(user, initiatives);
        assertSameGoals(user);
        assertSameMoney(user);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auditor", "director", "secretary", "council1"})
    void aFindingIsReadByItsCurrentOwner(String user) {
        String insert = """
                WITH added AS (
                  INSERT INTO finding (id, number, title, words, owner, due, writer, written_at)
                  VALUES (gen_random_uuid(), 900, 'Sin soporte', 'Falta', '%1$s', DATE '2020-01-01', '%3$s', past_change())
                  RETURNING id)
                INSERT INTO finding_handover (finding, ordinal, owner, due, given_by, at)
                SELECT id, 1, '%2$s', DATE '2020-02-01', '%3$s', past_change() FROM added
                """.formatted(
                        as.view("director").id(),
                        as.view("secretary").id(),
                        as.view("auditor").id());
        withChange(user, insert, () -> {
            assertSame(user, "findings", list(user, "/api/findings"), "id number title status due");
            assertThat(values(rows(user, "findings"), "number due late").contains("900|2020-02-01|true"))
                    .isEqualTo(Set.of("auditor", "secretary").contains(user));
        });
    }

    @Test
    void aRecusedMemberLosesTheRowsOfTheMatter() {
        String user = "council3";
        List<String> closed = List.of("projects", "actions", "conditions");
        closed.forEach(table -> assertThat(rows(user, table)).as(table).isNotEmpty());
        String recuse = "UPDATE council_round_seat SET recusal = 'DECLARED' WHERE holder = '%s'"
                .formatted(as.view(user).id());

        withChange(user, recuse, () -> {
            closed.forEach(table -> assertThat(rows(user, table)).as(table).isEmpty());
            assertSameGoals(user);
            assertSameMoney(user);
        });
    }

    @Test
    void aSimpleRecordGetsTypedColumnsWithNames() {
        String insert = """
                INSERT INTO inbox_todo (id, initiative, title, details, assignee, due, done, created_by)
                SELECT gen_random_uuid(), id, '=1+1', '', director, DATE '2027-03-12', false, director FROM initiative
                """;
        withChange(
                "auditor",
                insert,
                () -> assertSame(
                        "auditor",
                        "todos",
                        Stream.of(false, true)
                                .flatMap(done -> each(
                                        "auditor",
                                        list("auditor", "/api/initiatives"),
                                        "/api/initiatives/%s/todos?done=" + done)
                                        .stream())
                                .toList(),
                        "id title due done assignee assigneeName initiativeName"));
        withChange(
                "council1", insert, () -> assertThat(rows("council1", "todos")).isEmpty());
    }

    @Test
    void anExpenseOfAContributionCountsOnceAndUndoneMovementsNotAtAll() {
        String insert = """
                WITH added AS (
                  INSERT INTO contribution_movement (id, contribution, kind, day, amount, concept, told_by, recorded_by, recorded_at, undone)
                  SELECT gen_random_uuid(), c.id, m.kind, DATE '2020-01-01', 7, m.concept, 'test', p.proposer, past_change(), m.concept = 'undone'
                  FROM contribution_now c JOIN project p ON p.id = c.project AND c.withdrawn_at IS NULL,
                    (VALUES ('SPENT', 'budget'), ('SPENT', 'outside'), ('SPENT', 'undone'), ('RECEIVED', 'undone')) m (kind, concept)
                  RETURNING *)
                INSERT INTO project_spending (id, project, contribution, amount, spent_on, concept, evidence, recorded_by, recorded_at)
                SELECT m.id, c.project, c.id, m.amount, m.day, m.concept, '[]', m.recorded_by, m.recorded_at
                FROM added m JOIN contribution c ON c.id = m.contribution WHERE m.concept = 'budget'
                """;
        withChange("director", insert, () -> {
            assertThat(values(rows("director", "expenses"), "concept inProjectBudget"))
                    .contains("budget|true", "outside|false");
            assertSameMoney("director");
        });
    }

    @Test
    void assessmentsComputeTheEuropeanIndicatorsFromTheTables() {
        String energy = jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);
        String path = "/api/initiatives/" + energy + "/assessments/";
        List<JsonNode> items = list("secretary", path + "ecei");

        assertThat(items)
                .isEqualTo(list("auditor", path + "ecei"))
                .filteredOn(it -> it.path("value").isNumber())
                .hasSizeGreaterThan(20);
        assertThat(values(list("secretary", path + "fondo-regional"), "state todo/done"))
                .contains("MET|", "NOT_MET|false");
    }

    @Test
    void thePageOfARowOpensSoThatAssessmentsCanCiteIt(@Autowired SourceTables citable) {
        assertThat(citable.byName().keySet().stream()
                        .flatMap(it ->
                                values(rows("secretary", it), "url").stream().limit(1)))
                .hasSizeGreaterThan(20)
                .allSatisfy(url -> Answer.of(mvc, 200, get(url).with(as.visitor("secretary"))));
    }

    @Test
    void aMergedOrganisationIsLeftOut() {
        List<String> ids = values(rows("auditor", "organisations"), "id");
        String merge = "UPDATE organisation SET merged_into = '%s' WHERE id = '%s'".formatted(ids.get(1), ids.get(0));

        withChange(
                "auditor",
                merge,
                () -> assertThat(values(rows("auditor", "organisations"), "id")).isEqualTo(ids.subList(1, ids.size())));
    }

    @Test
    void aTeamReadsItsTasksAndOthersOnlyTheirOwn() {
        for (String user : List.of("chair", "council1", "advisor1", "admin")) {
            assertSame(user, "tasks", list(user, "/api/tasks"), "id name subject definition dueAt=due");
        }
        List<JsonNode> ofTeam = rows("director", "tasks");
        assertThat(values(ofTeam, "status")).contains("OPEN", "DONE");
        assertThat(values(ofTeam, "id"))
                .containsAll(values(list("director", "/api/tasks"), "id"))
                .doesNotContainAnyElementsOf(jdbc.queryForList(
                        "SELECT id FROM inbox_task WHERE seat IS NOT NULL AND state = 'DONE'", String.class));
    }

    @Test
    void everyTableHasItsDescribedColumnsAndLabelsInEveryFormat() {
        assertThat(list("auditor", "/api/tables"))
                .hasSameSizeAs(tables.all())
                .isNotEmpty()
                .allSatisfy(table -> {
                    String name = table.path("name").asString();
                    List<String> columns = values(parts(List.of(table), "columns"), "name");
                    List<JsonNode> rows = rows("auditor", name);
                    for (JsonNode row : rows) {
                        assertThat(row.propertyNames()).containsExactlyElementsOf(columns);
                        assertThat(row.toString())
                                .as("a code without a label")
                                .doesNotContainPattern("Label\":\"[A-Z_]{4,}\"");
                    }
                    assertThat(LiveTableFileWriterTest.sheet(open("auditor", "/api/tables/" + name + ".xlsx")
                                    .getContentAsByteArray()))
                            .as(name)
                            .hasSize(rows.size() + 1);
                    assertThat(open("auditor", "/api/tables/" + name + ".csv").getContentAsString())
                            .startsWith('\ufeff' + Csv.line(columns.toArray()));
                });
    }

    @Test
    void theInitiativeFilterNarrowsEveryTableAndRevealsNothing() {
        String energy = jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);
        var actors = values(list("director", "/api/actors?initiative=" + energy), "id");
        assertThat(tables.all()).isNotEmpty();
        for (LiveTable table : tables.all()) {
            String name = table.name();
            String path = "/api/tables/" + name + ".json?initiative=" + energy;
            List<JsonNode> expected = name.equals("organisations")
                    ? list("director", "/api/actors?initiative=" + energy)
                    : rows("director", name).stream()
                            .filter(it -> name.equals("activity-codes")
                                    ? actors.contains(it.path("id").asString())
                                    : energy.equals(it.path(name.equals("initiatives") ? "id" : "initiative")
                                            .asString("")))
                            .toList();
            assertThat(values(list("director", path), "id"))
                    .as(name)
                    .containsExactlyInAnyOrderElementsOf(values(expected, "id"));
            assertThat(list("table-stranger", path)).as(name).isEmpty();
        }
    }

    @Test
    void aFileHasEveryBatchButNoReplacedOrCorrectedMeasurement() {
        // 1,100 days with two values each; the last value also corrects that of the first day
        String insert = """
                INSERT INTO results_measurement (id, indicator, series, value, on_day, source, recorded_by, recorded_at, corrects)
                SELECT md5('live' || n)::uuid, i.id, 1, n, DATE '1990-01-01' + n / 2, 'Batch test', i.responsible,
                       to_timestamp(n), CASE n WHEN 2199 THEN md5('live1')::uuid END
                FROM generate_series(0, 2199) n, (SELECT * FROM results_indicator LIMIT 1) i
                """;
        withChange(
                "auditor",
                insert,
                () -> assertThat(open("auditor", "/api/tables/measurements.csv")
                                .getContentAsString()
                                .lines())
                        .filteredOn(it -> it.contains("Batch test"))
                        .hasSize(1099)
                        .doesNotHaveDuplicates()
                        .anyMatch(it -> it.contains("\"1990-01-02\",\"3\""))
                        .noneMatch(it -> it.contains("1990-01-01")));
    }

    @Test
    void powerQuerySignsInWithAReadTokenAndTheDownloadIsLogged() throws Exception {
        String logged = "SELECT count(*) FROM audit_entry WHERE event = 'audit.exported'";
        long before = jdbc.queryForObject(logged, Long.class);
        HttpHeaders basic = new HttpHeaders();
        basic.setBasicAuth("director", as.token(as.view("director").id(), TokenScope.READ));

        assertThat(mvc.perform(get("/api/tables/initiatives.csv").headers(basic))
                        .andReturn()
                        .getResponse()
                        .getContentAsString())
                .contains("\"Energía Eléctrica\",\"OPERATING\"");
        assertThat(jdbc.queryForObject(logged, Long.class)).isEqualTo(before + 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /tables              | /api/tables/expenses.csv
            /tables/expenses     | {&quot;amount&quot;, type number}
            /tables/expenses.csv | ,"amount","currency"
            """)
    void pagesAndTheirDownloadsWorkWithASession(String path, String expected) throws Exception {
        assertThat(mvc.perform(get(path).with(as.visitor("council1")))
                        .andReturn()
                        .getResponse()
                        .getContentAsString())
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "director, person.csv, 404",
        "director, projects.pdf, 404",
        "director, projects.csv?initiative=Moda, 400",
        "director, projects.json?limit=0, 400",
        "director, projects.json?after=YWJj, 400",
        "director, tasks.json?after=AA, 400",
        "firm, organisations.csv, 404"
    })
    void rejectsBadRequests(String user, String path, int status) {
        assertThat(open(user, "/api/tables/" + path).getStatus()).isEqualTo(status);
    }

    /** Rolls the change back after the checks, because the tests of this class share the data. */
    private void withChange(String user, String sql, Executable checks) {
        bearers.computeIfAbsent(user, as::bearer);
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.update(sql);
            assertDoesNotThrow(checks);
        });
    }

    private void assertSameActions(String user, List<JsonNode> initiatives) {
        List<JsonNode> years = new ArrayList<>();
        for (String id : values(initiatives, "id")) {
            String path = "/api/initiatives/" + id + "/years";
            values(list(user, path), "year").forEach(year -> years.addAll(list(user, path + "/" + year)));
        }
        assertSame(user, "actions", parts(years, "actions"), "id name owner end status progress budget=money");
    }

    private void assertSameGoals(String user) {
        List<JsonNode> goals = list(user, "/api/goals");
        assertSame(user, "goals", goals, "id code title source reference retired");
        List<JsonNode> work = parts(each(user, goals, "/api/goals/%s/progress"), "work");
        assertSame(user, "goal-links", work, "kind subject=id subjectName=title");
    }

    private void assertSameMoney(String user) {
        List<JsonNode> projects = list(user, "/api/projects");
        List<JsonNode> contributions = each(user, list(user, "/api/contributions"), "/api/contributions/%s");
        assertSame(user, "projects", projects, "id name stage status budget=budget/total spent=budget/spent");
        assertSame(user, "contributions", contributions, "id projectName amount received spent currency status late");

        Map<Boolean, List<JsonNode>> movements = parts(contributions, "movements").stream()
                .collect(Collectors.partitioningBy(
                        it -> it.path("kind").asString().equals("SPENT")));
        List<JsonNode> expenses = new ArrayList<>(movements.get(true));
        List<String> counted = values(contributions, "id");
        each(user, projects, "/api/projects/%s/spendings").stream()
                .filter(it -> !counted.contains(it.path("contribution").asString("")))
                .forEach(expenses::add);
        assertSame(user, "receipts", movements.get(false), "amount concept");
        assertSame(user, "expenses", expenses, "amount concept payee");
    }

    /** @param columns separated by spaces; {@code column=path/in/api} where the names differ */
    private void assertSame(String user, String table, List<JsonNode> expected, String columns) {
        if (user.equals("auditor")) {
            assertThat(expected).as(table).isNotEmpty();
        }
        assertThat(values(rows(user, table), columns.replaceAll("=\\S+", "")))
                .as("%s for %s", table, user)
                .containsExactlyInAnyOrderElementsOf(values(expected, columns.replaceAll("\\w+=", "")));
    }

    private static List<String> values(List<JsonNode> rows, String paths) {
        return rows.stream()
                .map(row -> Stream.of(paths.split(" "))
                        .map(it -> row.at("/" + it).asString(""))
                        .collect(Collectors.joining("|")))
                .toList();
    }

    private static List<JsonNode> parts(List<JsonNode> parents, String property) {
        return parents.stream().flatMap(it -> it.path(property).valueStream()).toList();
    }

    private List<JsonNode> each(String user, List<JsonNode> parents, String path) {
        return values(parents, "id").stream()
                .flatMap(id -> list(user, path.formatted(id)).stream())
                .toList();
    }

    private List<JsonNode> rows(String user, String table) {
        return list(user, "/api/tables/" + table + ".json");
    }

    /** The items of all pages, a single record, or nothing if the user may not read it. */
    private List<JsonNode> list(String user, String path) {
        return PageOf.<JsonNode>all(after -> {
                    MockHttpServletResponse response = open(
                            user, after == null ? path : path + (path.contains("?") ? "&" : "?") + "after=" + after);
                    if (Set.of(403, 404).contains(response.getStatus()) && !path.startsWith("/api/tables")) {
                        return PageOf.empty();
                    }
                    assertThat(response.getStatus()).as(path).isEqualTo(200);
                    JsonNode body = json.readTree(response.getContentAsByteArray());
                    return body.has("items")
                            ? new PageOf<>(
                                    body.path("items").valueStream().toList(),
                                    body.path("next").stringValue(null))
                            : new PageOf<>(List.of(body), null);
                })
                .toList();
    }

    private MockHttpServletResponse open(String user, String path) {
        return assertDoesNotThrow(() ->
                        mvc.perform(get(path).header("Authorization", bearers.computeIfAbsent(user, as::bearer))))
                .andReturn()
                .getResponse();
    }
}

package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.hito.audit.search.AuditSearchIndex;
import org.hito.finance.MoneyFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that an auditor's long list compares its visible rows, and leaves the others to the full check. */
@HitoTest
@AtDepth(Depth.CI)
class LongListsIT {

    private static final String PARTIAL = "Solo se compararon con el historial las filas visibles";
    private static final String WARNING = "Prevalece el historial";

    @Autowired
    ApplicationContext context;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    RecordCheck check;

    @Autowired
    AuditSearchIndex index;

    @Value("${spring.datasource.url}")
    String url;

    @Test
    void aLongLedgerComparesVisibleRowsAndKnownDifferences() throws Throwable {
        MoneyFixture fixture = new MoneyFixture(context);
        String initiative = "/initiatives/" + fixture.stage.initiative();
        String ledger = initiative + "/movements?q=Visible";
        String project = fixture.project();
        String ofProject = fixture.pledge(1_000, "project", project);
        fixture.receive(ofProject, 1_000, "concept", "Visible");
        String projectExpense = fixture.spend(ofProject, 10, "concept", "Visible");
        String pledge = fixture.pledge(1_000_000);
        fixture.receive(pledge, 1_000_000);
        String hidden = fixture.spend(pledge, 7);
        String visible = fixture.spend(pledge, 8, "concept", "Visible");
        whileUndone(hidden, () -> assertThat(open(ledger)).contains(WARNING).doesNotContain(PARTIAL));

        for (int i = 0; i < PartialRecordCheck.SHORT; i++) {
            fixture.spend(pledge, 100 + i);
        }
        assertThat(open(ledger)).as("before indexing").contains(PARTIAL);
        index.indexNewEntries();
        check.compare();
        for (String page : List.of(ledger, initiative + "/movements", initiative + "/funding")) {
            assertThat(open(page))
                    .as(page)
                    .contains(PARTIAL, "última verificación completa (")
                    .doesNotContain(WARNING);
        }
        for (List<String> change :
                List.of(List.of("amount = 9", "amount = 8"), List.of("kind = 'RECEIVED'", "kind = 'SPENT'"))) {
            whileChanged(
                    "contribution_movement",
                    visible,
                    change.get(0),
                    change.get(1),
                    () -> assertThat(open(ledger)).contains(WARNING));
        }
        whileUndone(
                projectExpense,
                () -> assertThat(open("/projects/" + project)).contains(WARNING).doesNotContain(PARTIAL));
        whileUndone(hidden, () -> {
            assertThat(open(ledger)).contains(PARTIAL).doesNotContain(WARNING);
            check.compare();
            assertThat(open(ledger)).contains(WARNING).doesNotContain("no halló");
        });
    }

    @Test
    void aLongRegisterComparesItsVisibleRows() throws Throwable {
        MoneyFixture fixture = new MoneyFixture(context);
        String letters = "/initiatives/" + fixture.stage.initiative() + "/letters?q=Visible";
        String visible = letter(fixture, 0, "Visible");
        for (int i = 1; i < PartialRecordCheck.SHORT; i++) {
            letter(fixture, i, "Foro");
        }
        assertThat(open(letters)).doesNotContain(PARTIAL);
        String hidden = letter(fixture, PartialRecordCheck.SHORT, "Foro");
        index.indexNewEntries();

        whileChanged(
                "operation_letter",
                hidden,
                "party = 'Otra'",
                "party = 'Alcaldía'",
                () -> assertThat(open(letters)).contains(PARTIAL).doesNotContain(WARNING));
        whileChanged(
                "operation_letter",
                visible,
                "party = 'Otra'",
                "party = 'Alcaldía'",
                () -> assertThat(open(letters)).contains(WARNING));
    }

    @Test
    void listsAcrossInitiativesNameTheLastFullCheck() throws Exception {
        check.compare();

        for (String page : List.of("/projects", "/decisions", "/movements")) {
            assertThat(open(page))
                    .as(page)
                    .contains(
                            "no se compara por completo con el historial al abrirla; la última verificación completa (");
        }
    }

    @Test
    void theReadersPageAlwaysOffersItsFilters() throws Exception {
        MoneyFixture fixture = new MoneyFixture(context);

        assertThat(open("/audit/readers")).contains("list-readers-filters").doesNotContain("??");
        assertThat(open("/audit/readers?initiative=" + fixture.stage.initiative()))
                .contains("row-title");
    }

    @AfterEach
    void forgetDifferences() {
        check.compare();
    }

    private static String letter(MoneyFixture fixture, int number, String subject) {
        Map<String, Object> letter = Map.of(
                "direction",
                "INCOMING",
                "number",
                "R-" + number,
                "day",
                fixture.today,
                "party",
                "Alcaldía",
                "subject",
                subject);
        return fixture.submit(201, fixture.path() + "/letters", letter)
                .path("id")
                .asString();
    }

    private String open(String path) throws Exception {
        return mvc.perform(get(path).with(as.visitor("auditor")).header("Accept-Language", "es"))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
    }

    /** To pages and comparisons, an undone entry is a deleted one. */
    private void whileUndone(String id, Executable test) throws Throwable {
        whileChanged("contribution_movement", id, "undone = true", "undone = false", test);
    }

    private void whileChanged(String table, String id, String change, String restore, Executable test)
            throws Throwable {
        String update = "UPDATE " + table + " SET %s WHERE id = '" + id + "'";
        try (Connection connection = TestPostgres.asSuperuser(url);
                Statement statement = connection.createStatement()) {
            statement.execute("SET session_replication_role = replica");
            assertThat(statement.executeUpdate(update.formatted(change))).isOne();
            try {
                test.execute();
            } finally {
                statement.execute(update.formatted(restore));
            }
        }
    }
}

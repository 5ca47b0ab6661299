package org.hito.assurance.integrity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.hito.workflow.engine.Processes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that a tampered record fails every integrity check that covers it, and that its pages, exports and API
 * responses carry a warning until the change is undone.
 */
@HitoTest
@AtDepth(Depth.CI)
class IntegrityVerdictTest {

    private static final String WARNING = "integrityWarning";
    private static final String PAGE_WARNING = "se modificó fuera de Hito";

    @Autowired
    CreationFixture fixture;

    @Autowired
    RecordCheck records;

    @Autowired
    Processes processes;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private UUID auditor;
    private Stage stage;
    private String initiative;

    @BeforeEach
    void register() {
        auditor = fixture.person("auditor", "AUDITOR");
        stage = fixture.registered();
        initiative = "/initiatives/" + stage.initiative();
        fixture.work(stage);
    }

    @Test
    void aFalseBallotFailsTheVerdictsAndMarksTheDecisionEverywhere() throws IOException {
        fixture.completeAllSteps(stage);
        UUID round = fixture.openRound(stage).id();
        fixture.council(stage, Vote.APPROVE);
        UUID chair = fixture.chair(stage);
        String ofInitiative = "initiative=" + stage.initiative();
        String csv = "/api/decisions/export?format=csv&" + ofInitiative;
        String pdf = "/api/decisions/export?format=pdf&" + ofInitiative;
        List<String> endpoints = List.of(
                "/api/decisions?" + ofInitiative,
                "/api/decisions/" + round,
                "/api/rounds/" + round,
                "/api/rounds?" + ofInitiative);
        assertThat(isWhole()).isTrue();
        assertThat(api(chair, csv)).contains("integrity_warning").doesNotContain("Advertencia");

        changeBallots(round, "REJECT");
        try {
            assertThat(JsonPath.<List<String>>read(verdict(), "$.differences[*].kind"))
                    .contains("ballot");
            assertThat(isWhole()).isFalse();
            assertThat(page(auditor, initiative + "/history/verification"))
                    .contains("no pasa la verificación", "/rounds/" + round)
                    .doesNotContain("está íntegro");
            assertThat(JsonPath.<List<Boolean>>read(
                            api(auditor, "/api/audit/verification"),
                            "$[?(@.stream == 'initiative:" + stage.initiative() + "')].whole"))
                    .containsExactly(false);
            endpoints.forEach(it -> assertThat(api(chair, it)).as(it).contains(WARNING));
            assertThat(api(chair, csv)).contains("Advertencia");
            assertThat(printed(chair, pdf)).contains("Advertencia", "Puede haberse");
            assertThat(printed(stage.director(), "/api/portfolio/report")).contains("Puede haberse");
            assertThat(page(chair, "/decisions?" + ofInitiative)).contains("Puede haberse cambiado");
        } finally {
            changeBallots(round, "APPROVE");
        }

        assertThat(isWhole()).isTrue();
        assertThat(page(auditor, initiative + "/history/verification")).contains("está íntegro");
        endpoints.forEach(it -> assertThat(api(chair, it)).as(it).doesNotContain(WARNING));
        assertThat(printed(chair, pdf)).doesNotContain("Advertencia");
        assertThat(printed(stage.director(), "/api/portfolio/report")).doesNotContain("Puede haberse");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    started  | UPDATE act_hi_actinst SET start_time_ = start_time_ - interval '9 days' WHERE id_ = ?
                    ended    | UPDATE act_hi_actinst SET end_time_ = end_time_ + interval '1 millisecond' WHERE id_ = ?
                    state    | UPDATE act_hi_actinst SET act_inst_state_ = 2 WHERE id_ = ?
                    deleted  | DELETE FROM act_hi_actinst WHERE id_ = ?
                    inserted | UPDATE act_hi_actinst SET id_ = 'forged', start_time_ = '2020-01-01' WHERE id_ = ?
                    """)
    void aFalsifiedStepIsNamedOnTheDiagramAndTimesPages(String field, String change) {
        String step = jdbc.queryForObject("""
                SELECT to_jsonb(s)::text FROM act_hi_actinst s JOIN act_hi_procinst p ON p.id_ = s.root_proc_inst_id_
                WHERE p.business_key_ = ? AND s.act_type_ = 'userTask' AND s.end_time_ IS NOT NULL LIMIT 1
                """, String.class, stage.initiative().toString());
        String id = JsonPath.read(step, "$.id_");
        String times = initiative + "/diagram/times";
        assertThat(page(auditor, initiative + "/diagram")).doesNotContain(PAGE_WARNING, "no puede probar");

        jdbc.update(change, id);
        try {
            assertThat(page(auditor, initiative + "/diagram"))
                    .contains(PAGE_WARNING, "Paso de un proceso", "Formular la hipótesis");
            for (String path : List.of(times, times + "/cases", "/audit/times")) {
                assertThat(page(auditor, path)).as(path).contains("Paso de un proceso");
            }
            assertThat(page(stage.director(), times)).contains(PAGE_WARNING).doesNotContain("Paso de un proceso");
            assertThat(page(stage.director(), times + ".csv")).contains("Advertencia:");
            assertThat(api(stage.director(), "/api" + initiative + "/times")).contains(WARNING);
            assertThat(api(stage.director(), "/api" + initiative + "/processes"))
                    .contains(WARNING);
            assertThat(JsonPath.<List<String>>read(verdict(), "$.differences[*].field"))
                    .contains(field);
            assertThat(page(auditor, "/initiatives/" + fixture.registered().initiative() + "/diagram"))
                    .doesNotContain(PAGE_WARNING);
        } finally {
            jdbc.update("DELETE FROM act_hi_actinst WHERE id_ IN (?, 'forged')", id);
            jdbc.update(
                    "INSERT INTO act_hi_actinst SELECT * FROM jsonb_populate_record(NULL::act_hi_actinst, ?::jsonb)",
                    step);
        }

        assertThat(page(auditor, initiative + "/diagram")).doesNotContain(PAGE_WARNING);
        assertThat(isWhole()).isTrue();
    }

    @Test
    void aTransactionThatOnlyMovesAProcessGetsAnEntryOfItsOwn() {
        int before = entriesOfSteps();
        fixture.work(stage);
        assertThat(entriesOfSteps()).as("a completed task needs none").isEqualTo(before);

        fixture.inTransaction(() -> {
            processes.end("initiative-lifecycle", List.of(stage.initiative().toString()));
            return true;
        });

        assertThat(entriesOfSteps()).isEqualTo(before + 1);
        assertThat(records.on(initiative + "/diagram")).isEmpty();
    }

    private int entriesOfSteps() {
        return jdbc.queryForObject("""
                SELECT count(*) FROM audit_entry e JOIN engine_process p ON strpos(e.leaf, p.id) > 0
                WHERE e.stream = 'system' AND e.event = 'audit.steps-recorded' AND p.about = ? AND p.caller IS NULL
                """, Integer.class, stage.initiative().toString());
    }

    private void changeBallots(UUID round, String vote) {
        jdbc.update("UPDATE council_ballot SET vote = ? WHERE round = ?", vote, round);
    }

    private boolean isWhole() {
        return JsonPath.<Boolean>read(verdict(), "$.whole");
    }

    private String verdict() {
        return api(auditor, "/api" + initiative + "/history/verification");
    }

    private String printed(UUID reader, String path) throws IOException {
        byte[] pdf = Answer.bytes(mvc, 200, get(path).with(as.person(reader)));
        PdfUa.assertConforms(pdf);
        try (var document = Loader.loadPDF(pdf)) {
            return new PDFTextStripper().getText(document);
        }
    }

    private String api(UUID reader, String path) {
        return Answer.of(mvc, 200, get(path).with(as.person(reader)));
    }

    private String page(UUID reader, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(reader)));
    }
}

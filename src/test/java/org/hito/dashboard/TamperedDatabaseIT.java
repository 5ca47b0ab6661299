package org.hito.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.audit.SecondInstance;
import org.hito.audit.record.PastRecordCheck;
import org.hito.audit.record.SearchIndexCheck;
import org.hito.platform.sql.Cursor;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that changes made directly in the database, bypassing the application, are detected and reported, and that
 * untouched demo data raise no alarm. Scenarios that repeat a kind of change on another record, with more checks of the
 * whole database, run only in the thorough build.
 */
@DemoTest
@TestMethodOrder(OrderAnnotation.class)
@AtDepth(Depth.CI)
class TamperedDatabaseIT {

    /** For the tests of untouched data. The tests without an order undo their changes. */
    private static final int FIRST = 0;

    /** For the tests that leave alarms or damage behind. */
    private static final int LAST = Order.DEFAULT;

    /** An approved vote for or against. A choice among options has another form. */
    private static final String ROUND = """
            (SELECT b.round FROM council_ballot b JOIN council_round r ON r.id = b.round
             JOIN council_item i ON i.id = r.item AND i.choice IS NULL
             WHERE b.vote = 'APPROVE' AND b.withdrawn_at IS NULL AND r.outcome = 'APPROVED' ORDER BY b.round LIMIT 1)""";

    /**
     * The last day at whose end a row version was valid, with a margin: differences that exist only around midnight are
     * ignored.
     */
    private static final String LAST_DAY = "((row_until - interval '1 hour') AT TIME ZONE 'America/Bogota')::date - 1";

    @Autowired
    RecordCheck records;

    @Autowired
    PastRecordCheck pastRecordCheck;

    @Autowired
    SearchIndexCheck search;

    @Autowired
    Checkpoints checkpoints;

    @Autowired
    AuditLogVerifier verifier;

    @Autowired
    DataSource database;

    @Autowired
    Environment environment;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    @Order(FIRST)
    void untouchedDataRaisesNoAlarm() throws Exception {
        checkpoints.make();
        assertThat(records.compare()).isEmpty();
        pastRecordCheck.check(Duration.ofSeconds(Depth.of(0, 3)));
        assertThat(pastRecordCheck.last()).isEmpty();
        assertThat(verifier.verifyAll()).isNotEmpty().allMatch(Verdict::whole);
        assertThat(checkpoints.alarms()).isEmpty();
        assertThat(page("auditor", "/")).doesNotContain("alarms-title");
        assertThat(page("auditor", "/audit/verification"))
                .contains("Todo está íntegro")
                .doesNotContain("differences-title");
    }

    @Test
    @Order(FIRST)
    void untouchedInitiativePassesItsOwnCheck() throws Exception {
        String ids = asOwner(List.of(), "SELECT string_agg(id::text, ' ') FROM initiative");
        for (String id : Depth.sample(List.of(ids.split(" ")), 3)) {
            assertThat(page("auditor", "/initiatives/" + id + "/history/verification"))
                    .contains("El historial está íntegro")
                    .doesNotContain("differences-title", "no puede probar");
        }
    }

    @Test
    void fullCheckReportsADeletedProcessAndAForgedStep() throws Exception {
        String diagram = asOwner(
                List.of(
                        "CREATE TABLE lost_process AS SELECT * FROM act_hi_procinst WHERE root_proc_inst_id_ ="
                                + " (SELECT min(id_) FROM act_hi_procinst WHERE proc_def_key_ = 'project-gating')",
                        "CREATE TABLE lost_step AS SELECT * FROM act_hi_actinst WHERE proc_inst_id_ IN (SELECT id_ FROM lost_process)",
                        "DELETE FROM act_hi_actinst WHERE id_ IN (SELECT id_ FROM lost_step)",
                        "DELETE FROM act_hi_procinst WHERE id_ IN (SELECT id_ FROM lost_process)",
                        """
                        INSERT INTO act_hi_actinst (id_, proc_def_id_, proc_def_key_, proc_inst_id_, execution_id_, act_id_, act_type_, start_time_)
                        VALUES ('forged', 'none', 'unknown-model', 'none', 'none', 'Task_Forged', 'userTask', '2020-01-01')
                        """),
                "SELECT '/projects/' || business_key_ || '/diagram' FROM lost_process WHERE id_ = root_proc_inst_id_");
        try {
            assertThat(page("auditor", "/audit/verification"))
                    .contains(diagram, "se borró de la tabla", "Task_Forged · se insertó en la tabla")
                    .doesNotContain("Todo está íntegro");
            assertThat(page("auditor", "/")).contains("Paso de un proceso");
        } finally {
            asOwner(
                    List.of(
                            "DELETE FROM act_hi_actinst WHERE id_ = 'forged'",
                            "INSERT INTO act_hi_procinst SELECT * FROM lost_process",
                            "INSERT INTO act_hi_actinst SELECT * FROM lost_step",
                            "DROP TABLE lost_process, lost_step"),
                    "SELECT 1");
        }
        assertThat(records.compare()).isEmpty();
    }

    @Test
    void changedProjectIsMarkedInItsClosingReport() throws Exception {
        String closed = "(SELECT min(id::text)::uuid FROM project WHERE status = 'CLOSED')";
        String project = asOwner(List.of(), "SELECT '/projects/' || " + closed);
        assertThat(printed(project + "/report.pdf")).doesNotContain("Advertencia:");

        asOwner(List.of("UPDATE project SET name = name || '!' WHERE id = " + closed), "SELECT 1");
        try {
            records.compare();
            assertThat(printed(project + "/report.pdf")).contains("Advertencia:");
        } finally {
            asOwner(List.of("UPDATE project SET name = left(name, -1) WHERE id = " + closed), "SELECT 1");
        }
        assertThat(records.compare()).isEmpty();
    }

    private String printed(String path) throws Exception {
        try (var document = Loader.loadPDF(Answer.bytes(mvc, 200, get(path).with(as.visitor("auditor"))))) {
            return new PDFTextStripper().getText(document);
        }
    }

    @Test
    void deletedAuditValueIsReportedOnlineAndOffline(@TempDir Path folder) throws Exception {
        String initiative = asOwner(
                List.of(
                        "CREATE TABLE taken AS SELECT * FROM audit_value WHERE seq = 2 AND stream ="
                                + " (SELECT min(name) FROM audit_stream WHERE name LIKE 'initiative:%')",
                        "ALTER TABLE audit_value DISABLE TRIGGER USER",
                        "DELETE FROM audit_value v USING taken t WHERE v.stream = t.stream AND v.seq = t.seq"),
                "SELECT split_part(stream, ':', 2) FROM taken");
        byte[] zip = mvc.perform(
                        get("/api/initiatives/" + initiative + "/proof.zip").with(as.person("auditor")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        assertThat(UnpackedProof.of(zip, folder).verify().output())
                .contains("A value is missing and its erasure is not recorded: initiative:" + initiative + " 2");
        String history = "/initiatives/" + initiative + "/history";
        assertThat(page("auditor", history + "/2"))
                .contains("Este registro fue alterado", "no consta que se haya borrado");
        assertThat(page("auditor", history + "/3")).doesNotContain("Este registro fue alterado");
        assertThat(page(
                        "director",
                        history + "?kind=initiative&after=" + Cursor.of(4L).encoded()))
                .contains("Este registro fue alterado");
        asOwner(
                List.of(
                        "INSERT INTO audit_value SELECT * FROM taken",
                        "DROP TABLE taken",
                        "ALTER TABLE audit_value ENABLE TRIGGER USER"),
                "SELECT 1");
        assertThat(page("auditor", history + "/2")).doesNotContain("Este registro fue alterado");
    }

    @Test
    void auditSearchAndRecentActivityMarkAChangedEntry() throws Exception {
        String entry =
                "(SELECT stream, seq FROM audit_entry WHERE event = 'initiative.milestone-decided' ORDER BY at DESC LIMIT 1)";
        String[] found = asOwner(
                        List.of(
                                "ALTER TABLE audit_value DISABLE TRIGGER USER",
                                "UPDATE audit_value SET data = replace(data, 'round', 'ronud') WHERE (stream, seq) = "
                                        + entry),
                        "SELECT encode(hash, 'hex') || ' ' || (at AT TIME ZONE 'America/Bogota')::date FROM audit_entry"
                                + " WHERE (stream, seq) = " + entry)
                .split(" ");
        List<String> lists = List.of(
                "/audit/search?from=2019-01-01&words=" + found[0], "/lately?from=%1$s&to=%1$s".formatted(found[1]));
        for (String list : lists) {
            assertThat(page("auditor", list)).as(list).contains("Este registro fue alterado");
        }
        asOwner(
                List.of(
                        "UPDATE audit_value SET data = replace(data, 'ronud', 'round') WHERE (stream, seq) = " + entry,
                        "ALTER TABLE audit_value ENABLE TRIGGER USER"),
                "SELECT 1");
        for (String list : lists) {
            assertThat(page("auditor", list)).as(list).doesNotContain("Este registro fue alterado");
        }
    }

    @Test
    void changedSignedMinutesAreRefusedAndFailTheirProof(@TempDir Path folder) throws Exception {
        String flip = "UPDATE council_minutes_file SET content = set_byte(content, 99, 255 - get_byte(content, 99))";
        String[] signed = asOwner(List.of("ALTER TABLE council_minutes_file DISABLE TRIGGER USER", flip), """
                        SELECT m.id || ' ' || p.round FROM council_minutes m JOIN council_session_point p ON p.session = m.session
                        WHERE m.status = 'SIGNED' AND p.round IS NOT NULL ORDER BY m.id, p.round LIMIT 1""")
                .split(" ");
        assertThat(records.compare())
                .extracting(Difference::kind, Difference::field, Difference::path)
                .contains(tuple("minutes", "paper", "/minutes/" + signed[0]));
        MockHttpServletResponse refused = mvc.perform(
                        get("/api/minutes/" + signed[0] + "/pdf").with(as.person("auditor")))
                .andReturn()
                .getResponse();
        assertThat(refused.getStatus()).isEqualTo(409);
        assertThat(refused.getContentAsString(StandardCharsets.UTF_8)).contains("file-changed");
        byte[] zip = mvc.perform(get("/api/rounds/" + signed[1] + "/proof.zip").with(as.person("auditor")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        assertThat(UnpackedProof.of(zip, folder).verify().output())
                .contains("The record differs from the audit log", "paper");
        asOwner(List.of(flip, "ALTER TABLE council_minutes_file ENABLE TRIGGER USER"), "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    @Test
    @Order(LAST + 4)
    void changedValuesAreReportedWithBothValuesAndALink() throws Exception {
        String round = asOwner(
                List.of(
                        "UPDATE council_ballot SET vote = 'REJECT' WHERE (round, seat) = (SELECT round, seat FROM council_ballot"
                                + " WHERE vote = 'APPROVE' AND round = " + ROUND + " LIMIT 1)",
                        "UPDATE project_spending SET amount = amount + 1",
                        "UPDATE contribution SET amount = amount + 1",
                        "UPDATE council_condition SET due = due + 1",
                        "UPDATE council_tenure SET since = since - 1",
                        "ALTER TABLE council_minutes DISABLE TRIGGER USER",
                        "UPDATE council_minutes SET text = replace(text, 'e', 'a') WHERE number = 1",
                        "UPDATE document SET content = set_byte(content, 3, 65) WHERE id = (SELECT id FROM document LIMIT 1)",
                        "UPDATE council_round SET outcome = 'REJECTED' WHERE id = " + ROUND,
                        "UPDATE council_seat SET institution = 'Constructora Amiga' WHERE id = (SELECT min(id::text)::uuid FROM council_seat)",
                        "UPDATE council_round_seat SET institution = 'Constructora Amiga' WHERE round = " + ROUND,
                        "UPDATE council_condition SET status = 'MET' WHERE status IN ('OPEN', 'LAPSED', 'SHOWN')",
                        "UPDATE initiative_milestone SET status = 'APPROVED' WHERE status = 'RETURNED'",
                        "ALTER TABLE project_decision DISABLE TRIGGER USER",
                        "UPDATE project_decision SET released = released + 1",
                        "UPDATE project_part SET amount = amount + 1",
                        "INSERT INTO person_role SELECT id, 'DIRECTOR' FROM person WHERE username = 'secretary'",
                        "DELETE FROM person_role USING person p WHERE p.id = person AND role = 'SECRETARY' AND username = 'secretary'"),
                "SELECT id FROM council_round WHERE outcome = 'REJECTED' AND id IN (SELECT round FROM council_ballot WHERE vote ="
                        + " 'REJECT') ORDER BY id LIMIT 1");
        List<Difference> found = records.compare();
        assertThat(found)
                .extracting(Difference::kind)
                .contains("ballot", "resolution", "spending", "contribution", "condition", "seat", "minutes", "file")
                .contains("roll", "milestone", "gate", "budget", "role");
        assertThat(found)
                .extracting(Difference::kind, Difference::field, Difference::trail, Difference::table)
                .contains(
                        tuple("ballot", "vote", "APPROVE", "REJECT"),
                        tuple("resolution", "outcome", "APPROVED", "REJECTED"),
                        tuple("condition", "status", "OPEN", "MET"),
                        tuple("milestone", "outcome", "RETURNED", "APPROVED"),
                        tuple("role", "role", null, "DIRECTOR"),
                        tuple("role", "role", "SECRETARY", null));
        assertThat(found)
                .filteredOn(it -> "Constructora Amiga".equals(it.table()))
                .extracting(Difference::kind, Difference::field)
                .containsExactly(tuple("seat", "institution"));
        assertThat(found).extracting(Difference::field).contains("released", "total");
        assertThat(page("auditor", "/people")).contains("Rol de una persona", "Gloria Zapata Henao");
        for (String summary : List.of(
                "SELECT '/people/' || id FROM person WHERE username = 'secretary'",
                "SELECT '/initiatives/' || initiative || '/funding' FROM contribution LIMIT 1")) {
            assertThat(page("auditor", asOwner(List.of(), summary))).as(summary).contains("En el historial figura «");
        }
        assertThat(round).isNotNull();
        Difference ballot = found.stream()
                .filter(it -> it.kind().equals("ballot"))
                .findFirst()
                .orElseThrow();
        assertThat(page("auditor", "/audit/verification"))
                .contains("Los historiales están íntegros", "differences-title", ballot.path())
                .doesNotContain("Todo está íntegro");
        assertThat(page("auditor", String.valueOf(ballot.path())))
                .contains("Prevalece el historial", "En el historial figura", "Ver el registro");
        assertThat(page("auditor", "/")).contains("changed-title", ballot.path());
        assertThat(page("admin", "/")).contains("changed-title").doesNotContain(ballot.path());
        assertThat(page("director", "/")).doesNotContain("changed-title");
        assertThat(page("auditor", String.valueOf(ballot.path()).replace("rounds", "decisions")))
                .contains("En el historial figura", "Ver el registro");
        assertThat(page("auditor", "/")).doesNotContain("no confíe en ninguno");

        falsify(ballot, "APPROVE", "ABSTAIN");
        records.compare();
        assertThat(page("auditor", "/")).contains("no confíe en ninguno de los dos");
        assertThat(page("auditor", String.valueOf(ballot.path()))).contains("no confíe en ninguno de los dos");
        falsify(ballot, "ABSTAIN", "APPROVE");
    }

    /** Falsifies the audit entry that describes the record. */
    private void falsify(Difference record, String from, String to) {
        asOwner(
                List.of(
                        "ALTER TABLE audit_value DISABLE TRIGGER USER",
                        "UPDATE audit_value SET data = replace(data, '%s', '%s') WHERE stream = '%s' AND seq = %d"
                                .formatted(from, to, record.stream(), record.seq()),
                        "ALTER TABLE audit_value ENABLE TRIGGER USER"),
                "SELECT 1");
    }

    @Test
    @Order(LAST + 5)
    void deletedAndInsertedRecordsAreReported() {
        asOwner(
                List.of(
                        "DELETE FROM council_ballot WHERE vote = 'APPROVE'",
                        "INSERT INTO project_spending SELECT gen_random_uuid(), project, 7, spent_on, 'slipped in', payee, purpose,"
                                + " evidence, recorded_by, recorded_at, contribution FROM project_spending LIMIT 1"),
                "SELECT 1");
        assertThat(records.compare())
                .extracting(Difference::kind, Difference::field, Difference::trail, Difference::table)
                .contains(tuple("ballot", "vote", "APPROVE", null), tuple("spending", "concept", null, "slipped in"));
    }

    @Test
    @Order(LAST + 6)
    void brokenHistoryStaysOnTheHomePagesOfAuditorAndAdministrator() throws Exception {
        String stream = asOwner(
                List.of("UPDATE audit_stream SET hash = sha256('x') WHERE name ="
                        + " (SELECT min(name) FROM audit_stream WHERE name LIKE 'initiative:%')"),
                "SELECT min(name) FROM audit_stream WHERE name LIKE 'initiative:%'");
        checkpoints.make();
        page("auditor", "/audit");
        checkpoints.make();
        assertThat(checkpoints.alarms())
                .filteredOn(AuditLogAlarm::stands)
                .extracting(AuditLogAlarm::stream)
                .containsExactly(stream);
        String name =
                asOwner(List.of(), "SELECT name FROM initiative WHERE '%s' = 'initiative:' || id".formatted(stream));
        assertThat(page("auditor", "/")).contains("alarms-title", name);
        assertThat(page("admin", "/")).contains("alarms-title", name);
        assertThat(page("director", "/")).doesNotContain("alarms-title");
    }

    /** The fake instance has its own key, like a real one, so only people can distinguish them. */
    @Test
    @Order(LAST + 2)
    void newInstanceIsAnnouncedToAuditorsAndAdministrators(@TempDir Path folder) throws Exception {
        assertThat(page("auditor", "/")).doesNotContain("met-title");
        new SecondInstance(folder, database).write(AuditEntry.of(AuditStream.SYSTEM, "audit.read"));
        checkpoints.make();

        String seq = asOwner(List.of(), "SELECT seq FROM audit_stream WHERE name = 'system'");
        String key = DigestUtils.sha256Hex(Base64.getDecoder()
                        .decode(Files.readAllLines(folder.resolve("checkpoints/signing.key"))
                                .get(1)))
                .substring(0, 12);
        assertThat(page("auditor", "/")).contains("met-title", key, "/audit/streams/system/" + seq);
        assertThat(page("admin", "/")).contains("met-title", key).doesNotContain("/audit/streams/system/");
        assertThat(page("director", "/")).doesNotContain("met-title");
        assertThat(page("auditor", "/audit/verification"))
                .contains("Todo está íntegro", "Esta instancia de Hito", "Otra instancia de Hito", key);
    }

    @Test
    @Order(LAST + 1)
    void forgedEntryWithValidHashesIsDetectedOnlineAndOffline(@TempDir Path folder) throws Exception {
        checkpoints.make();
        String stream = asOwner(List.of(), "SELECT max(name) FROM audit_stream WHERE name LIKE 'initiative:%'");
        String last =
                "(SELECT e.* FROM audit_entry e JOIN audit_stream s ON s.name = e.stream AND s.seq = e.seq WHERE s.name = '%s')"
                        .formatted(stream);
        String seq = asOwner(
                List.of(
                        """
                        CREATE TABLE forged AS SELECT stream, seq + 1 AS seq, at, actor_kind, actor, event,
                          replace(leaf, format('"seq":%%s,', seq), format('"seq":%%s,', seq + 1)) AS leaf, hash AS prev FROM %s AS e""".formatted(last),
                        """
                        INSERT INTO audit_entry (stream, seq, at, actor_kind, actor, event, leaf, prev, hash)
                        SELECT *, sha256(prev || convert_to(leaf, 'UTF8')) FROM forged""",
                        """
                        INSERT INTO audit_value (stream, seq, salt, data) SELECT v.stream, f.seq, v.salt, v.data
                        FROM audit_value v JOIN forged f ON f.stream = v.stream AND f.seq = v.seq + 1""",
                        "UPDATE audit_stream SET seq = e.seq, hash = e.hash FROM audit_entry e JOIN forged f USING (stream, seq) WHERE name = e.stream"),
                "SELECT seq FROM forged");
        String place = "/initiatives/" + stream.substring("initiative:".length());

        for (int i = 0; i < 10; i++) {
            checkpoints.make();
        }
        assertThat(checkpoints.alarms())
                .extracting(
                        AuditLogAlarm::stream,
                        it -> "" + it.seq(),
                        it -> it.flaw().name())
                .contains(tuple(stream, seq, "NOT_SIGNED"));
        assertThat(page("auditor", "/audit/verification"))
                .contains("No lo escribió Hito", "Instancias que escriben en el historial");
        byte[] zip = mvc.perform(get("/api" + place + "/proof.zip").with(as.person("auditor")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        assertThat(UnpackedProof.of(zip, folder).verify().output())
                .contains("Hito did not write this entry: " + stream + " " + seq);

        asOwner(
                List.of(
                        "ALTER TABLE audit_entry DISABLE TRIGGER USER",
                        "ALTER TABLE audit_value DISABLE TRIGGER USER",
                        "DELETE FROM audit_value v USING forged f WHERE v.stream = f.stream AND v.seq = f.seq",
                        "DELETE FROM audit_entry e USING forged f WHERE e.stream = f.stream AND e.seq = f.seq",
                        "ALTER TABLE audit_entry ENABLE TRIGGER USER",
                        "ALTER TABLE audit_value ENABLE TRIGGER USER",
                        "UPDATE audit_stream SET seq = f.seq - 1, hash = f.prev FROM forged f WHERE name = f.stream",
                        "DROP TABLE forged"),
                "SELECT 1");
        assertThat(verifier.verifyAll()).isNotEmpty().allMatch(Verdict::whole);
    }

    /** Each line lists a table and column that get an unknown constant, a row condition, and the record's page. */
    private static final String UNKNOWN_CONSTANTS = """
            council_condition | status | true | '/conditions/' || id
            council_ballot | vote | vote IS NOT NULL AND chosen = '[]' | '/rounds/' || round
            council_round | status | status = 'CLOSED' | '/rounds/' || id
            council_round | status | status = 'OPEN' | '/rounds/' || id
            council_round | outcome | outcome IS NOT NULL | '/rounds/' || id
            council_round | rule | true | '/rounds/' || id
            council_round_seat | position | true | '/rounds/' || round
            council_minutes | status | true | '/minutes/' || id
            council_session | status | true | '/sessions/' || id
            project | gate | true | '/projects/' || id
            project | status | status = 'ACTIVE' | '/projects/' || id
            project_decision | gate | true | '/projects/' || project
            project_decision | outcome | true | '/projects/' || project""";

    /** Drops a table's check constraints, as its owner could. */
    private static final String UNCHECKED = """
            DO $$ DECLARE it text; BEGIN
              FOR it IN SELECT conname FROM pg_constraint WHERE conrelid = '%1$s'::regclass AND contype = 'c' LOOP
                EXECUTE 'ALTER TABLE %1$s DROP CONSTRAINT ' || it;
              END LOOP;
            END $$""";

    @Test
    @Order(LAST + 3)
    void unknownConstantIsShownAsStoredAndReported() {
        List<String> wrong = new ArrayList<>();
        for (String line : UNKNOWN_CONSTANTS.lines().toList()) {
            String[] it = line.strip().split(" \\| ");
            String path = asOwner(
                    List.of(
                            "CREATE TABLE was AS SELECT ctid AS place, %2$s AS word, %4$s AS page FROM %1$s WHERE %3$s ORDER BY 3 LIMIT 1"
                                    .formatted((Object[]) it),
                            UNCHECKED.formatted(it[0]),
                            "ALTER TABLE %s DISABLE TRIGGER USER".formatted(it[0]),
                            "UPDATE %1$s SET %2$s = 'FOO' WHERE ctid = (SELECT place FROM was)"
                                    .formatted((Object[]) it)),
                    "SELECT coalesce(max(page), '/none') FROM was");
            try {
                String page = page("auditor", path);
                String api = apiResponse(path);
                if (!page.contains("contiene el valor desconocido «FOO»")
                        || !page.contains("En el historial figura")
                        || !api.contains("FOO")) {
                    wrong.add(line + " is not reported: " + path);
                }
            } catch (Exception | AssertionError failed) {
                wrong.add(line + ": " + failed);
            }
            asOwner(
                    List.of(
                            "UPDATE %1$s SET %2$s = (SELECT word FROM was) WHERE %2$s = 'FOO'".formatted((Object[]) it),
                            "ALTER TABLE %s ENABLE TRIGGER USER".formatted(it[0]),
                            "DROP TABLE was"),
                    "SELECT 1");
        }
        assertThat(wrong).isEmpty();
        assertThat(records.compare()).isEmpty();
    }

    private String apiResponse(String path) throws Exception {
        MockHttpServletResponse answer = mvc.perform(get("/api" + path).with(as.person("auditor")))
                .andReturn()
                .getResponse();
        assertThat(answer.getStatus()).as("/api" + path).isEqualTo(200);
        return answer.getContentAsString(StandardCharsets.UTF_8);
    }

    /** Each line lists a change to one row, and the record kind and field that report it. */
    private static final String FACTS = """
            council_ballot | grounds = grounds || '.' | grounds IS NOT NULL | ballot grounds
            council_round | text = text || '.' | true | question textHash
            council_round | rule = replace(rule, '1/2', '1/9') | true | question rule
            council_round | tally = replace(tally, '"cast":', '"cast":1') | status = 'CLOSED' | resolution tally
            council_round_seat | grounds = grounds || '.' | recusal = 'DECLARED' AND recused_at >= (SELECT opened_at FROM council_round r WHERE r.id = t.round) | recusal grounds
            council_condition | lapsed_at = past_change(), status = 'LAPSED' | status = 'MET' | condition status
            council_seat | position = 'VICE_CHAIR' | position = 'MEMBER' | seat position
            council_rule | rule = replace(rule, '1/2', '1/9') | true | rule rule
            council_opinion | opinion = 'UNFAVOURABLE' | opinion = 'FAVOURABLE' | opinion opinion
            council_minutes_signature | statement = statement || '.' | true | minutes statement
            creation_dossier | content = content || ' ' | true | dossier sha256
            initiative | phase = 'MOBILISATION' | phase = 'IMPLEMENTATION' | initiative phase
            initiative | launched_on = launched_on + 1 | launched_on IS NOT NULL | initiative date
            initiative | status = 'ON_HOLD' | status = 'IN_CREATION' | initiative status
            initiative_milestone | status = 'PENDING' | status = 'APPROVED' | milestone outcome
            initiative_milestone | decided = decided - interval '40 days' | status = 'APPROVED' AND NOT brought_in | milestone decidedAt
            council_round | closed_at = closed_at - interval '30 days' | status = 'CLOSED' | resolution closedAt
            council_ballot | cast_at = cast_at - interval '1 day' | vote IS NOT NULL | ballot castAt
            council_ballot | person = (SELECT id FROM person WHERE username = 'admin') | vote IS NOT NULL | ballot castBy
            council_condition | shown = 'Nada' | shown IS NOT NULL | condition shown
            council_condition | evidence = '[]' | evidence <> '[]' | condition documents
            council_condition | settled_by = (SELECT id FROM person WHERE username = 'admin') | status = 'MET' AND settled_by IS NOT NULL | condition actor
            contribution_movement | evidence = '{another}' | kind = 'SPENT' | expense documents
            service_payment | evidence = '{}' | evidence <> '{}' | payment documents
            project | gate = 'G4' | gate = 'G1' | project gate
            project | status = 'ACTIVE' | status = 'HELD' | project decision
            project_sheet | content = content || ' ' | item IS NOT NULL | dossier sha256
            project_part | purpose = 'CLOSING' | purpose = 'SCREENING' | budget parts
            project_spending | payee = payee || '.' | contribution IS NULL | spending payee
            resource_plan | yearly_budget = yearly_budget + 1 | true | needs amount
            contribution | withdrawn_at = past_change() | withdrawn_at IS NULL | contribution status
            contribution_movement | payee = 'Constructora Amiga' | kind = 'SPENT' | expense payee
            service_delivery | written_off = true | price_amount > 0 | charge status
            service_payment | amount = amount + 1 | true | payment amount
            actor_commitment | description = description || '.' | true | commitment description
            business_commitment_result | words = words || '.' | true | commitment words
            results_series | baseline = baseline + 1 | baseline IS NOT NULL AND number = (SELECT max(number) FROM results_series l WHERE l.indicator = t.indicator) | indicator baseline
            results_measurement | value = value + 1 | true | measurement value""";

    @Test
    @Order(LAST + 7)
    void changeToEachListedFieldIsDetected() {
        Set<Difference> before = new HashSet<>(records.compare());
        List<String[]> facts =
                FACTS.lines().map(it -> it.strip().split(" \\| ")).toList();
        asOwner(
                facts.stream()
                        .flatMap(it -> Stream.of(
                                "ALTER TABLE %s DISABLE TRIGGER USER".formatted(it[0]),
                                "UPDATE %1$s SET %2$s WHERE ctid = (SELECT ctid FROM %1$s t WHERE %3$s ORDER BY md5(t::text) LIMIT 1)"
                                        .formatted(it[0], it[1], it[2])))
                        .toList(),
                "SELECT 1");
        assertThat(records.compare())
                .filteredOn(it -> !before.contains(it))
                .extracting(it -> it.kind() + " " + it.field())
                .containsAll(facts.stream().map(it -> it[3]).toList());
    }

    @Test
    void changedAnswerIsReportedOnTheVoteOnItsDossier() throws Exception {
        String round = asOwner(
                List.of(
                        """
                        CREATE TABLE was AS SELECT e.id AS entry, e.data AS said, r.id AS round FROM inbox_entry e
                        JOIN creation_dossier d ON d.initiative = e.initiative AND e.process = 'phase-' || lower(d.phase)
                        JOIN council_round r ON r.item = d.item AND r.status = 'OPEN' WHERE e.data::text LIKE '%a%' ORDER BY e.at LIMIT 1""",
                        "ALTER TABLE inbox_entry DISABLE TRIGGER USER",
                        "UPDATE inbox_entry SET data = '{\"hypothesis\":\"Otra cosa\"}' WHERE id = (SELECT entry FROM was)"),
                "SELECT round::text FROM was");
        try {
            assertThat(page("auditor", "/rounds/" + round)).contains("Respuesta de un paso", "Otra cosa");
        } finally {
            asOwner(
                    List.of(
                            "UPDATE inbox_entry SET data = said FROM was WHERE id = entry",
                            "ALTER TABLE inbox_entry ENABLE TRIGGER USER",
                            "DROP TABLE was"),
                    "SELECT 1");
        }
        assertThat(page("auditor", "/rounds/" + round)).doesNotContain("Otra cosa");
    }

    @Test
    void changedRowVersionIsReportedOnThePageOfItsDate() throws Exception {
        String[] changed = asOwner(
                        List.of(
                                """
                                CREATE TABLE was AS SELECT ctid AS place, *, %s AS day
                                FROM hito_was.council_round WHERE row_since < row_until - interval '2 days' ORDER BY row_until DESC LIMIT 1""".formatted(LAST_DAY),
                                "ALTER TABLE hito_was.council_round DISABLE TRIGGER USER",
                                "UPDATE hito_was.council_round SET text = text || '.' WHERE ctid = (SELECT place FROM was)"),
                        "SELECT id || ' ' || day FROM was")
                .split(" ");
        String page = "/rounds/" + changed[0];
        assertThat(records.compare()).isEmpty();
        assertThat(page("auditor", page)).doesNotContain("En el historial figura");
        assertThat(page("auditor", page + "?at=" + changed[1])).contains("En el historial figura", "Ver el registro");

        pastRecordCheck.check(LocalDate.parse(changed[1]));
        assertThat(pastRecordCheck.last())
                .singleElement()
                .satisfies(it -> assertThat(it.path()).isEqualTo(page + "?at=" + changed[1]))
                .satisfies(it -> assertThat(page("auditor", "/")).contains("changed-title", it.path()));

        asOwner(
                List.of(
                        "UPDATE hito_was.council_round w SET text = was.text FROM was WHERE w.id = was.id AND w.row_since = was.row_since",
                        "DROP TABLE was"),
                "SELECT 1");
        pastRecordCheck.check(Duration.ZERO);
        assertThat(pastRecordCheck.last()).isEmpty();
        assertThat(page("auditor", page + "?at=" + changed[1])).doesNotContain("En el historial figura");
    }

    /** However old the day is, rows that were written today are checked before the rest. */
    @Test
    @AtDepth(Depth.THOROUGH)
    void fullCheckReportsAChangeToAnOldRowVersion() throws Exception {
        String[] changed = asOwner(
                        List.of(
                                """
                                CREATE TABLE was AS SELECT ctid AS place, *, %s AS day
                                FROM hito_was.council_round WHERE row_since < row_until - interval '2 days' ORDER BY row_until LIMIT 1""".formatted(LAST_DAY),
                                "ALTER TABLE hito_was.council_round DISABLE TRIGGER USER",
                                "UPDATE hito_was.council_round SET text = text || '.' WHERE ctid = (SELECT place FROM was)"),
                        "SELECT id || ' ' || day FROM was")
                .split(" ");
        assertThat(page("auditor", "/audit/verification"))
                .contains("differences-title", "/rounds/" + changed[0] + "?at=" + changed[1]);
        asOwner(
                List.of(
                        "UPDATE hito_was.council_round w SET text = was.text FROM was WHERE w.id = was.id AND w.row_since = was.row_since",
                        "DROP TABLE was"),
                "SELECT 1");
        pastRecordCheck.check(Duration.ZERO);
        assertThat(pastRecordCheck.last()).isEmpty();
    }

    @Test
    void changedFormIsReportedOnItsPageAndInAProof(@TempDir Path folder) throws Exception {
        String change = """
                UPDATE act_ge_bytearray SET bytes_ = convert_to(replace(convert_from(bytes_, 'UTF8'), '%s', '%s'), 'UTF8')
                WHERE name_ LIKE '%%/vote-on-milestone.form'""";
        String[] found = asOwner(
                        List.of(change.formatted("Abstenerse", "Callarse")),
                        "SELECT key_ || ':' || version_ || ' ' || " + ROUND
                                + " FROM act_re_camformdef WHERE key_ = 'vote-on-milestone' ORDER BY version_ DESC LIMIT 1")
                .split(" ");
        String version = "/versions?of=" + found[0];
        assertThat(page("auditor", version))
                .contains("En el historial figura «Votar el asunto, versión ", "Ver el registro");
        assertThat(records.compare())
                .extracting(Difference::kind, Difference::field, Difference::path)
                .containsExactly(tuple("model", "sha256", version));
        assertThat(page("director", version))
                .contains("se modificó fuera de Hito")
                .doesNotContain("En el historial figura");
        assertThat(page("auditor", "/audit/verification")).contains("Formulario o modelo", version);

        UnpackedProof proof = proof(found[1], folder.resolve("changed"));
        assertThat(proof.verify().output()).contains("The record differs from the audit log", "vote-on-milestone");
        assertThat(proof.text("index.html"))
                .contains(
                        "Parte de esta prueba se modificó fuera de Hito",
                        "En el historial figura «Votar el asunto, versión ",
                        "history/models.html#");
        assertThat(proof.text("README.txt")).startsWith("ATENCIÓN").contains("WARNING", "PRUEBA DE HITO");

        asOwner(List.of(change.formatted("Callarse", "Abstenerse")), "SELECT 1");
        assertThat(records.compare()).isEmpty();
        assertThat(page("auditor", version)).doesNotContain("En el historial figura");
        UnpackedProof whole = proof(found[1], folder.resolve("whole"));
        assertThat(whole.verify().exitCode()).isZero();
        assertThat(whole.text("index.html")).doesNotContain("se modificó fuera de Hito");

        asOwner(List.of("""
                        INSERT INTO act_ge_bytearray (id_, rev_, name_, deployment_id_, bytes_)
                        SELECT 'slipped-in', 1, 'region.txt', id_, 'x' FROM act_re_deployment WHERE name_ = 'hito' LIMIT 1"""), "SELECT 1");
        assertThat(records.compare())
                .as("a file that is no version of anything")
                .extracting(Difference::kind, Difference::stream)
                .containsExactly(tuple("model", "system"));
        asOwner(List.of("DELETE FROM act_ge_bytearray WHERE id_ = 'slipped-in'"), "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    private static final String OPERATION_PAPER = """
            SELECT '/initiatives/' || y.initiative || '/years/' || y.year || '/papers/' || p.number || ' ' || r.id || ' ' || p.sha256
            FROM was p JOIN operation_year y ON y.id = p.year JOIN council_round r ON r.item = p.item WHERE r.status = 'CLOSED' LIMIT 1""";

    private static final String REWRITTEN = "replace(content, '\"goal\":\"', '\"goal\":\"Otra cosa. ')";

    /** Changes one of two identical plans: together with its hash, without it, and by deleting it. */
    @Test
    @AtDepth(Depth.THOROUGH)
    void changedApprovedPlanIsReportedOnPagesAndInTheProof(@TempDir Path folder) throws Exception {
        String[] paper = asOwner(List.of("""
                                CREATE TABLE was AS SELECT * FROM operation_paper p WHERE id = (SELECT o.id FROM operation_paper o
                                  JOIN council_round r ON r.item = o.item AND r.status = 'CLOSED'
                                  WHERE EXISTS (SELECT 1 FROM operation_paper s WHERE s.sha256 = o.sha256 AND s.id <> o.id) ORDER BY o.id LIMIT 1)""", "ALTER TABLE operation_paper DISABLE TRIGGER USER"), OPERATION_PAPER)
                .split(" ");
        String round = "/rounds/" + paper[1];
        try {
            for (String content : List.of(REWRITTEN, "'nada'", "'{}'")) {
                asOwner(
                        List.of("UPDATE operation_paper SET content = %s WHERE id = (SELECT id FROM was)"
                                .formatted(content)),
                        "SELECT 1");
                differs(
                        paper[0],
                        round,
                        proof(paper[1], Files.createTempDirectory(folder, "content")),
                        "differs from the audit log");
                asOwner(
                        List.of(
                                "UPDATE operation_paper SET sha256 = encode(sha256(convert_to(content, 'UTF8')), 'hex') WHERE id = (SELECT id FROM was)"),
                        "SELECT 1");
                differs(
                        paper[0],
                        round,
                        proof(paper[1], Files.createTempDirectory(folder, "both")),
                        "differs from the audit log");
                if (content.equals(REWRITTEN)) {
                    assertThat(page("auditor", paper[0])).contains("En el historial figura", "Otra cosa.");
                }
                asOwner(
                        List.of(
                                "UPDATE operation_paper p SET content = w.content, sha256 = w.sha256 FROM was w WHERE p.id = w.id"),
                        "SELECT 1");
            }
            asOwner(List.of("DELETE FROM operation_paper WHERE id = (SELECT id FROM was)"), "SELECT 1");
            differs(
                    paper[0],
                    round,
                    proof(paper[1], folder.resolve("gone")),
                    "A file that the audit log refers to is missing");
            MockHttpServletResponse missed = mvc.perform(get("/api" + paper[0]).with(as.person("auditor")))
                    .andReturn()
                    .getResponse();
            assertThat(missed.getStatus()).isEqualTo(409);
            assertThat(missed.getContentAsString(StandardCharsets.UTF_8)).contains("file-changed");
        } finally {
            asOwner(
                    List.of(
                            "DELETE FROM operation_paper WHERE id = (SELECT id FROM was)",
                            "INSERT INTO operation_paper SELECT * FROM was",
                            "DROP TABLE was",
                            "ALTER TABLE operation_paper ENABLE TRIGGER USER"),
                    "SELECT 1");
        }
        assertThat(records.compare()).isEmpty();
        assertThat(page("auditor", paper[0])).doesNotContain("En el historial figura");
        assertThat(page("auditor", round)).doesNotContain("En el historial figura");
        assertThat(proof(paper[1], folder.resolve("whole")).verify().exitCode()).isZero();
    }

    private void differs(String paper, String round, UnpackedProof proof, String said) throws Exception {
        assertThat(records.compare())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.kind()).isEqualTo("year-paper"))
                .allSatisfy(it -> assertThat(it.path()).isEqualTo(paper));
        assertThat(page("auditor", round)).contains("En el historial figura");
        assertThat(page("auditor", "/audit/verification")).contains("Plan o informe anual", paper);
        assertThat(proof.verify().output()).contains("ERROR / FAILED", said);
        assertThat(proof.text("index.html")).contains("Parte de esta prueba se modificó fuera de Hito");
    }

    private UnpackedProof proof(String round, Path folder) throws Exception {
        return UnpackedProof.of(
                mvc.perform(get("/api/rounds/" + round + "/proof.zip").with(as.person("auditor")))
                        .andReturn()
                        .getResponse()
                        .getContentAsByteArray(),
                folder);
    }

    @Test
    void entryHiddenFromTheSearchIsReportedAndIndexedAgain() throws Exception {
        mvc.perform(get("/audit").with(as.visitor("director")));
        String refusals = "/audit/search?kind=access&person=director";
        String entry = "/audit/streams/system/"
                + asOwner(
                        List.of(),
                        "SELECT max(seq) FROM audit_entry WHERE stream = 'system' AND event = 'access.refused'");
        assertThat(page("auditor", refusals)).contains(entry);
        String row = "audit_word WHERE stream = 'system' AND seq = " + entry.replaceFirst(".*/", "");
        List<String> ways =
                List.of("DELETE FROM " + row, "UPDATE " + row.replace("WHERE", "SET about = '{}', words = '' WHERE"));
        for (String hides : Depth.sample(ways, 1)) {
            asOwner(List.of(hides), "SELECT 1");
            assertThat(page("auditor", refusals)).doesNotContain(entry);
            assertThat(page("auditor", "/audit/verification"))
                    .as(hides)
                    .contains("differences-title", "Búsqueda de registros", entry);
            assertThat(records.last()).extracting(Difference::kind).containsExactly("search");

            search.repair();
            assertThat(page("auditor", refusals)).contains(entry);
            assertThat(page("auditor", "/audit/verification"))
                    .doesNotContain("differences-title")
                    .contains("No aparecía al buscar su contenido en la auditoría.");
            assertThat(page("auditor", "/audit/alarms"))
                    .contains("No aparecía al buscar su contenido en la auditoría.");
        }
    }

    @Test
    @AtDepth(Depth.THOROUGH)
    void falselyClosedInitiativeIsReportedTodayAndInThePast() {
        asOwner(
                List.of(
                        "CREATE TABLE open AS SELECT id FROM initiative WHERE status = 'IN_CREATION' ORDER BY id LIMIT 1",
                        "UPDATE initiative SET status = 'CLOSED' WHERE id = (SELECT id FROM open)"),
                "SELECT id FROM open");
        assertThat(records.compare())
                .extracting(Difference::kind, Difference::field, Difference::table)
                .contains(tuple("initiative", "phase", "CLOSED"));
        String day = asOwner(
                List.of(
                        "UPDATE initiative SET status = 'IN_CREATION' WHERE id = (SELECT id FROM open)",
                        "DROP TABLE open",
                        """
                        CREATE TABLE was AS SELECT ctid AS place, id, row_since, %s AS day
                        FROM hito_was.initiative WHERE status = 'IN_CREATION' AND row_since < row_until - interval '2 days'
                        ORDER BY row_until DESC LIMIT 1""".formatted(LAST_DAY),
                        "ALTER TABLE hito_was.initiative DISABLE TRIGGER USER",
                        "UPDATE hito_was.initiative SET status = 'CLOSED' WHERE ctid = (SELECT place FROM was)"),
                "SELECT day FROM was");
        assertThat(records.compare()).isEmpty();
        pastRecordCheck.check(LocalDate.parse(day));
        assertThat(pastRecordCheck.last())
                .extracting(Difference::kind, Difference::field, Difference::table)
                .containsExactly(tuple("initiative", "phase", "CLOSED"));
        asOwner(
                List.of(
                        "UPDATE hito_was.initiative w SET status = 'IN_CREATION' FROM was WHERE w.id = was.id AND w.row_since = was.row_since",
                        "DROP TABLE was"),
                "SELECT 1");
        pastRecordCheck.check(Duration.ZERO);
        assertThat(pastRecordCheck.last()).isEmpty();
    }

    /** The row has only part of its closing data or evidence, which Hito never writes. */
    @Test
    void conditionWithIncompleteForgedDataIsStillShown() throws Exception {
        String open =
                asOwner(List.of(), "SELECT id FROM council_condition WHERE status = 'OPEN' AND shown IS NULL LIMIT 1");
        asOwner(
                List.of("UPDATE council_condition SET settled_by = owner, shown = 'Nada' WHERE id = '" + open + "'"),
                "SELECT 1");
        try {
            assertThat(page("auditor", "/conditions/" + open)).contains("En el historial figura", "Nada");
        } finally {
            asOwner(
                    List.of("UPDATE council_condition SET settled_by = NULL, shown = NULL WHERE id = '" + open + "'"),
                    "SELECT 1");
        }
        assertThat(page("auditor", "/conditions/" + open)).doesNotContain("En el historial figura");
    }

    @Test
    void pageIsComparedWhenAnAuditorOpensIt() throws Exception {
        String condition = asOwner(
                List.of("UPDATE council_condition SET status = 'LAPSED' WHERE status = 'OPEN'"),
                "SELECT id FROM council_condition WHERE status = 'LAPSED' AND lapsed_at IS NULL ORDER BY id LIMIT 1");
        String page = "/conditions/" + condition;
        assertThat(page("director", page)).doesNotContain("se modificó fuera de Hito");
        assertThat(page("auditor", page))
                .contains("En el historial figura «Abierta»; aquí figura «Vencida»", "Ver el registro");
        assertThat(page("auditor", "/")).contains("changed-title", page);
        asOwner(
                List.of("UPDATE council_condition SET status = 'OPEN' WHERE status = 'LAPSED' AND lapsed_at IS NULL"),
                "SELECT 1");
        assertThat(page("auditor", page)).doesNotContain("En el historial figura");
        assertThat(page("auditor", "/")).doesNotContain("changed-title");
    }

    @Test
    void swappedNamesAreReportedWhereThePeopleAppear(@TempDir Path folder) throws Exception {
        String swap = """
                UPDATE person p SET display_name = o.display_name FROM person o
                WHERE (p.username, o.username) IN (('council1', 'council2'), ('council2', 'council1'))""";
        String[] ids = asOwner(List.of(swap), """
                        SELECT concat_ws(' ', p.id, r.id, i.body) FROM person p JOIN council_ballot b ON b.person = p.id
                        JOIN council_round r ON r.id = b.round JOIN council_item i ON i.id = r.item
                        WHERE p.username = 'council1' AND r.status = 'CLOSED' AND b.vote IS NOT NULL ORDER BY r.id LIMIT 1""").split(" ");
        String warning = "En el historial figura «Beatriz Ochoa Salazar»; aquí figura «Rodrigo Mejía Londoño»";
        assertThat(page("auditor", "/people/" + ids[0])).contains(warning, "Ver el registro");
        for (String page : List.of("/people", "/rounds/" + ids[1], "/bodies/" + ids[2])) {
            assertThat(page("auditor", page)).as(page).contains(warning, "href=\"/people/" + ids[0]);
        }
        assertThat(page("auditor", "/conditions")).doesNotContain("En el historial figura");
        assertThat(records.compare())
                .extracting(Difference::kind, Difference::trail)
                .containsExactlyInAnyOrder(
                        tuple("person", "Beatriz Ochoa Salazar"), tuple("person", "Rodrigo Mejía Londoño"));
        assertThat(page("director", "/rounds/" + ids[1]))
                .contains("se modificó fuera de Hito")
                .doesNotContain(warning);
        byte[] zip = mvc.perform(get("/api/rounds/" + ids[1] + "/proof.zip").with(as.person("auditor")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        assertThat(UnpackedProof.of(zip, folder).verify().output())
                .contains("The record differs from the audit log", "\"Beatriz Ochoa Salazar\"");
        asOwner(List.of(swap), "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    @Test
    @AtDepth(Depth.THOROUGH)
    void changeIsReportedOnAllPagesThatShowTheRecord() throws Exception {
        String[] seat = asOwner(
                        List.of(
                                "CREATE TABLE held AS SELECT seat, since, holder FROM council_tenure WHERE until IS NULL ORDER BY seat LIMIT 1",
                                "UPDATE council_tenure t SET holder = (SELECT id FROM person WHERE username = 'admin') FROM held h"
                                        + " WHERE t.seat = h.seat AND t.since = h.since"),
                        "SELECT h.holder || ' ' || s.body FROM held h JOIN council_seat s ON s.id = h.seat")
                .split(" ");
        assertReportedOn("/people/" + seat[0], "/bodies/" + seat[1]);
        records.compare();
        assertReportedOn("/people", "/bodies");
        asOwner(
                List.of(
                        "UPDATE council_tenure t SET holder = h.holder FROM held h WHERE t.seat = h.seat AND t.since = h.since",
                        "DROP TABLE held"),
                "SELECT 1");

        String[] condition = asOwner(
                        List.of("""
                                CREATE TABLE open AS SELECT c.id, c.round, i.initiative, i.body FROM council_condition c
                                JOIN council_item i ON i.id = c.item WHERE c.status = 'OPEN' AND i.initiative IS NOT NULL ORDER BY c.id LIMIT 1""", "UPDATE council_condition SET status = 'MET' WHERE id = (SELECT id FROM open)"),
                        "SELECT concat_ws(' ', id, round, initiative, body) FROM open")
                .split(" ");
        assertReportedOn(
                "/conditions/" + condition[0],
                "/rounds/" + condition[1],
                "/decisions/" + condition[1],
                "/initiatives/" + condition[2],
                "/initiatives/" + condition[2] + "/council");
        records.compare();
        assertReportedOn("/bodies/" + condition[3], "/conditions", "/decisions");
        asOwner(
                List.of(
                        "UPDATE council_condition SET status = 'OPEN' WHERE id = (SELECT id FROM open)",
                        "DROP TABLE open"),
                "SELECT 1");
        assertThat(records.compare()).isEmpty();
        assertThat(page("auditor", "/conditions")).doesNotContain("En el historial figura");
    }

    private void assertReportedOn(String... pages) throws Exception {
        for (String page : pages) {
            assertThat(page("auditor", page)).as(page).contains("En el historial figura");
        }
    }

    @Test
    void renamedInvoiceIsMarkedOnThePagesOfItsProject() throws Exception {
        String[] ids = asOwner(List.of(), """
                        SELECT s.project || ' ' || d.id || ' ' || d.name FROM project_spending s
                        JOIN document d ON s.evidence LIKE '%' || d.id || '%' ORDER BY d.id LIMIT 1""").split(" ", 3);
        String rename = "UPDATE document SET name = '%s' WHERE id = '" + ids[1] + "'";
        asOwner(List.of(rename.formatted("otra.pdf")), "SELECT 1");
        records.compare();
        for (String page : List.of("/projects/" + ids[0], "/projects/" + ids[0] + "/documents")) {
            assertThat(page("auditor", page)).as(page).contains("aquí figura «otra.pdf»");
        }
        asOwner(List.of(rename.formatted(ids[2])), "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    @Test
    @AtDepth(Depth.THOROUGH)
    void alarmAboutAFileLinksToTheRecordThatUsesIt() throws Exception {
        String flip = "UPDATE document SET content = set_byte(content, 3, 255 - get_byte(content, 3))";
        String[] invoice = asOwner(List.of(flip), """
                        SELECT d.id || ' /projects/' || s.project || ' /initiatives/' || d.initiative || '/dossier' FROM project_spending s
                        JOIN document d ON s.evidence LIKE '%' || d.id || '%' WHERE s.contribution IS NULL ORDER BY d.id LIMIT 1""").split(" ");
        Map<String, List<String>> files = new TreeMap<>();
        records.compare()
                .forEach(it -> files.computeIfAbsent(String.valueOf(it.path()), page -> new ArrayList<>())
                        .add(it.ids().get("document")));

        assertThat(files.get(invoice[1])).contains(invoice[0]);
        assertThat(files.keySet()).anyMatch(it -> it.startsWith("/charges/"));
        assertThat(files.keySet()).anyMatch(it -> it.startsWith("/conditions/"));
        for (String page : files.keySet()) {
            assertThat(page("auditor", page)).as(page).contains("En el historial figura «");
        }
        asOwner(List.of(flip + " WHERE id <> '" + invoice[0] + "'"), "SELECT 1");
        records.compare();
        assertThat(page("auditor", invoice[1] + "?at=" + TestClock.now().minusSeconds(3600)))
                .as("a page of before hands out the file of today")
                .contains("su contenido, según su huella");
        assertThat(mvc.perform(get(invoice[1]).with(as.visitor("admin")))
                        .andReturn()
                        .getResponse())
                .satisfies(it -> assertThat(it.getStatus()).isEqualTo(404))
                .satisfies(it -> assertThat(it.getContentAsString()).doesNotContain("fuera de Hito", "outside Hito"));
        assertThat(page("auditor", invoice[2]))
                .as("a dossier does not rest on the invoice of a project")
                .doesNotContain("En el historial figura «");
        asOwner(List.of(flip + " WHERE id = '" + invoice[0] + "'"), "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    /** Covers each kind of page that lists files, with the columns that contain the file ids. */
    @Test
    void changedOrDeletedFileIsReportedOnPagesThatListIt() throws Exception {
        Map<String, String> pages = new TreeMap<>();
        List.of(
                        "'/conditions/' || r.id FROM council_condition r ON r.evidence",
                        "'/contributions/' || r.contribution FROM contribution_movement r ON r.evidence::text",
                        "'/charges/' || r.delivery FROM service_payment r ON r.evidence::text",
                        "'/indicators/' || r.indicator FROM results_measurement r ON r.evidence::text",
                        "'/networks/' || r.network FROM business_network_event r ON r.evidence::text",
                        "'/representations/' || r.id FROM operation_representation r ON r.evidence::text",
                        "'/initiatives/' || r.initiative || '/agreement' FROM operation_signature r ON r.evidence::text",
                        "'/initiatives/' || r.initiative || '/arrival' FROM creation_arrival_milestone r ON r.files::text",
                        "'/initiatives/' || r.initiative || '/communications' FROM operation_communication r ON r.material::text",
                        "'/initiatives/' || r.initiative || '/dossier/print' FROM creation_dossier r ON r.content",
                        "'/projects/' || r.project || '/sheets/' || r.number FROM project_sheet r ON r.content",
                        "'/initiatives/' || substr(r.stream, 12) || '/history/' || r.seq FROM audit_entry r ON r.leaf")
                .forEach(it -> {
                    String[] parts = it.split(" FROM | ON ");
                    String found = asOwner(
                            List.of(),
                            "SELECT coalesce((SELECT d.id || ' ' || " + parts[0] + " FROM " + parts[1]
                                    + " JOIN document d ON strpos(" + parts[2]
                                    + ", d.id::text) > 0 ORDER BY 1 LIMIT 1), '')");
                    if (!found.isEmpty()) {
                        pages.put(found.split(" ")[1], found.split(" ")[0]);
                    }
                });
        assertThat(pages).as("in the demonstration").hasSizeGreaterThan(5);
        String flip =
                "UPDATE document SET content = set_byte(content, 3, 255 - get_byte(content, 3)) WHERE id::text IN ('"
                        + String.join("', '", new TreeSet<>(pages.values())) + "')";
        // each page detects it when opened, without a prior full comparison
        for (String page : Depth.sample(List.copyOf(pages.keySet()), 3)) {
            asOwner(List.of(flip), "SELECT 1");
            assertThat(page("auditor", page)).as(page).contains("En el historial figura «");
            assertThat(records.last()).as("start pages tell of it too").isNotEmpty();
            asOwner(List.of(flip), "SELECT 1");
            assertThat(page("auditor", page)).as(page).doesNotContain("En el historial figura «");
            assertThat(records.last()).as(page).isEmpty();
        }
        String those = " WHERE id::text IN ('" + String.join("', '", pages.values()) + "')";
        asOwner(
                List.of(
                        "CREATE TABLE hito_was.taken AS SELECT * FROM document" + those,
                        "DELETE FROM document" + those),
                "SELECT 1");
        for (String page : pages.keySet()) {
            assertThat(page("auditor", page)).as(page).contains(": eliminado");
        }
        assertThat(records.last().stream().map(it -> it.ids().get("document")))
                .as("no page takes the alarm of another one away")
                .containsAll(pages.values());
        asOwner(List.of("INSERT INTO document SELECT * FROM hito_was.taken", "DROP TABLE hito_was.taken"), "SELECT 1");
        asOwner(List.of(flip), "SELECT 1");
        assertThat(records.compare()).hasSameSizeAs(new TreeSet<>(pages.values()));
        asOwner(List.of(flip), "SELECT 1");
        assertThat(records.compare()).isEmpty();
        for (String page : Depth.sample(List.copyOf(pages.keySet()), 3)) {
            assertThat(page("auditor", page)).as(page).doesNotContain("En el historial figura «");
        }
    }

    @Test
    void changedTextAndTallyAreReportedWithReadableValues() throws Exception {
        String[] ids = asOwner(
                        List.of(
                                "UPDATE council_condition SET text = text || ' Casi.' WHERE id = (SELECT min(id::text)::uuid FROM council_condition)",
                                "ALTER TABLE council_round DISABLE TRIGGER USER",
                                "UPDATE council_round SET tally = replace(tally, '\"cast\":', '\"cast\":1') WHERE id = "
                                        + ROUND),
                        "SELECT min(id::text) || ' ' || " + ROUND + " FROM council_condition")
                .split(" ");
        assertThat(records.compare())
                .filteredOn(it -> it.kind().equals("condition"))
                .singleElement()
                .satisfies(it -> assertThat(it.table()).isEqualTo(it.trail() + " Casi."))
                .satisfies(it -> assertThat(it.field()).isEqualTo("text"));
        assertThat(page("auditor", "/conditions/" + ids[0]))
                .contains("Casi.»", "Ver el registro")
                .doesNotContain("En el historial figura «–»");
        assertThat(page("auditor", "/rounds/" + ids[1])).contains("En el historial figura «Votos emitidos: ");
        asOwner(
                List.of(
                        "UPDATE council_condition SET text = replace(text, ' Casi.', '')",
                        "UPDATE council_round SET tally = replace(tally, '\"cast\":1', '\"cast\":') WHERE id = "
                                + ROUND,
                        "ALTER TABLE council_round ENABLE TRIGGER USER"),
                "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    @Test
    @AtDepth(Depth.THOROUGH)
    void listSkipsAndReportsARecordWithAnUnknownState() throws Exception {
        String[] spoiled = asOwner(
                        List.of(
                                "CREATE TABLE phases AS SELECT id, phase FROM initiative WHERE phase IS NOT NULL ORDER BY id LIMIT 1",
                                "UPDATE initiative SET phase = 'OPERATION' WHERE id = (SELECT id FROM phases)"),
                        "SELECT id || '/' || name FROM initiative WHERE phase = 'OPERATION'")
                .split("/");
        assertThat(page("auditor", "/initiatives"))
                .contains(spoiled[1])
                .doesNotContain("/initiatives/" + spoiled[0] + '"');
        records.compare();
        assertThat(page("auditor", "/")).contains("changed-title", "/initiatives/" + spoiled[0]);
        assertThat(page("auditor", "/audit/verification")).contains("OPERATION");
        asOwner(
                List.of("UPDATE initiative i SET phase = p.phase FROM phases p WHERE p.id = i.id", "DROP TABLE phases"),
                "SELECT 1");
        assertThat(records.compare()).isEmpty();
    }

    private String asOwner(List<String> changes, String question) {
        SingleConnectionDataSource source = new SingleConnectionDataSource(
                environment.getRequiredProperty("spring.flyway.url"),
                environment.getRequiredProperty("spring.flyway.user"),
                environment.getRequiredProperty("spring.flyway.password"),
                true);
        try {
            JdbcTemplate owner = new JdbcTemplate(source);
            changes.forEach(owner::execute);
            return owner.queryForObject(question, String.class);
        } finally {
            source.destroy();
        }
    }

    private String page(String username, String path) throws Exception {
        MockHttpServletResponse answer = mvc.perform(
                        get(path).with(as.visitor(username)).locale(Locale.forLanguageTag("es")))
                .andReturn()
                .getResponse();
        assertThat(answer.getStatus()).as(path).isEqualTo(200);
        return answer.getContentAsString(StandardCharsets.UTF_8);
    }
}

package org.hito.assurance.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.History.EntryRef;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Statements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that each red flag finds its cases with the supporting audit entries, and ignores similar but harmless ones. */
@HitoTest
class RedFlagsTest {

    private static final String CONTRIBUTIONS = "/api/contributions";

    @Autowired
    CreationFixture fixture;

    @Autowired
    AuditLog auditLog;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    RedFlagScanner scanner;

    @Autowired
    RedFlagTamperCheck redFlagTamperCheck;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Stage stage;
    private UUID auditor;

    @BeforeEach
    void register() {
        stage = fixture.registered();
        auditor = fixture.person("auditor", "AUDITOR");
    }

    @Test
    void listShowsNoIncompleteWarningOnceTheScanHasFinished() {
        found(RedFlag.LATE);

        assertThat(Answer.of(mvc, 200, get("/audit/clues?clue=LATE").with(as.visitor(auditor))))
                .as("everything was looked through for the list before this one")
                .contains("Tipo de alerta")
                .doesNotContain("Todavía se están revisando");
    }

    @Test
    void proposingAndDecidingTheSameProjectIsFlaggedWithBothEntries() {
        UUID other = fixture.person("professional", "PROFESSIONAL");
        String own = UUID.randomUUID().toString();
        String foreign = UUID.randomUUID().toString();
        wrote(stage.director(), entry("project.proposed").with("project", own).with("name", "Propio"));
        wrote(other, entry("project.proposed").with("project", foreign).with("name", "Ajeno"));
        wrote(
                stage.director(),
                entry("project.gate-decided").with("project", own).with("decision", "GO"));
        wrote(
                stage.director(),
                entry("project.gate-decided").with("project", foreign).with("decision", "GO"));

        String found = found(RedFlag.SAME_PERSON);
        assertThat(read(found, ".entry.data.project")).containsExactly(own);
        assertThat(read(found, ".before.event")).containsExactly("project.proposed");
    }

    @Test
    void voteByAnInterestedPartyIsFlaggedHoweverItsNameIsSpelled() {
        String title = "Uso del laboratorio";
        wrote(
                stage.director(),
                entry("council.item-submitted").with("title", title).with("parties", List.of("Tejidos Uno S.A.S.")));
        for (String institution : List.of("TEJIDOS UNO S.A.S.", "Tejidos Dos")) {
            wrote(
                    stage.director(),
                    entry("council.ballot-cast")
                            .with("title", title)
                            .with("institution", institution)
                            .with("vote", "APPROVE"));
        }

        String found = found(RedFlag.SAME_FIRM);
        assertThat(read(found, ".entry.data.institution")).containsExactly("TEJIDOS UNO S.A.S.");
        assertThat(JsonPath.<List<Boolean>>read(found, mine(".firm.registered")))
                .as("the register does not know it")
                .containsExactly(false);
    }

    @Test
    void partyVoteIsFlaggedOnlyOnItsOwnMatterEvenIfTitlesAreEqual() {
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        Map<String, Object> round = jdbc.sql(
                        "SELECT r.id::text AS id, r.item::text AS item FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative = ?")
                .param(stage.initiative())
                .query()
                .listOfRows()
                .get(0);
        String title = "Uso del taller";
        Map.of("Tejidos Uno", UUID.randomUUID(), "Tejidos Dos", round.get("item"))
                .forEach((party, item) -> wrote(
                        stage.director(),
                        entry("council.item-submitted")
                                .with("item", item.toString())
                                .with("title", title)
                                .with("parties", List.of(party))));
        for (String institution : List.of("Tejidos Uno", "Tejidos Dos")) {
            wrote(
                    stage.director(),
                    entry("council.ballot-cast")
                            .with("round", round.get("id"))
                            .with("title", title)
                            .with("institution", institution)
                            .with("vote", "APPROVE"));
        }

        assertThat(read(found(RedFlag.SAME_FIRM), ".entry.data.institution")).containsExactly("Tejidos Dos");
    }

    @Test
    void similarPaymentsAreFlaggedSeparatelyByPayeeAndMissingReceipt() {
        String contribution = contribution();
        wrote(
                stage.director(),
                entry("council.ballot-cast")
                        .with("title", "Otro asunto")
                        .with("institution", "Gobernación del Norte")
                        .with("vote", "APPROVE"));
        String receipt = ",\"evidence\":[\"" + fixture.upload(stage) + "\"]";
        send(contribution + "/spendings", movement("Papel", ",\"payee\":\"Papelería Tres\""));
        send(contribution + "/spendings", movement("Papel", ",\"payee\":\"Hilos del Sur\"" + receipt));
        send(contribution + "/spendings", movement("Papel", ",\"payee\":\"gobernacion del norte\"" + receipt));
        send(contribution + "/spendings", movement("Papel", receipt));

        assertThat(read(found(RedFlag.SAME_FIRM), ".entry.data.payee"))
                .containsExactlyInAnyOrder("Hilos del Sur", "gobernacion del norte");
        assertThat(read(found(RedFlag.NO_RECEIPT), ".entry.data.payee")).containsExactly("Papelería Tres");
        assertThat(Answer.of(mvc, 200, get("/audit/clues?clue=SAME_FIRM").with(as.visitor(auditor))))
                .contains("pagado a gobernacion del norte: 200 COP, Papel");
    }

    /** For older entries, the payee and the evidence file are stored only in the table rows. */
    @Test
    void similarPaymentsLoggedByEarlierVersionsAreFlaggedSeparately() {
        String contribution = contribution().substring(CONTRIBUTIONS.length() + 1);
        for (String payee : List.of("Papelería Tres", "Hilos del Sur")) {
            jdbc.sql("""
                            INSERT INTO contribution_movement (id, contribution, kind, day, amount, concept, payee, evidence, told_by, recorded_at)
                            VALUES (gen_random_uuid(), CAST(? AS uuid), 'SPENT', '2026-01-02', 5, 'Papel', ?, CAST(? AS text[]), 'spend-contribution', ?)
                            """)
                    .params(
                            contribution,
                            payee,
                            payee.startsWith("Hilos") ? "{un-archivo}" : "{}",
                            Timestamp.from(clock.instant()))
                    .update();
            clock.advance(Duration.ofMinutes(1));
            wrote(
                    stage.director(),
                    entry("actor.contribution-spent")
                            .with("contribution", contribution)
                            .with("name", payee + " (aporte)")
                            .with("moved", 5)
                            .with("day", "2026-01-02")
                            .with("concept", "Papel"));
        }

        assertThat(read(found(RedFlag.SAME_FIRM), ".entry.data.name")).containsExactly("Hilos del Sur (aporte)");
        assertThat(read(found(RedFlag.NO_RECEIPT), ".entry.data.name")).containsExactly("Papelería Tres (aporte)");
    }

    /** Creates a received contribution from which money can be spent. */
    private String contribution() {
        String made = send(CONTRIBUTIONS, """
                {"data":{"initiative":"%s","project":"INITIATIVE","contributor":"Hilos del Sur S.A.S.","source":"PRIVATE","form":"CASH","amount":900,
                 "currency":"COP","due":"2031-01-15","purpose":"Estudios","signed":true}}
                """.formatted(stage.initiative()));
        String contribution = CONTRIBUTIONS + "/" + JsonPath.read(made, "$.id");
        send(contribution + "/receipts", movement("Llegó", ""));
        return contribution;
    }

    @Test
    void paymentToItsContributorWithoutAReceiptRaisesBothRedFlags() {
        String contribution = contribution();
        send(contribution + "/spendings", movement("Hilos", ",\"payee\":\"hilos del sur\""));
        String receipt = ",\"evidence\":[\"" + fixture.upload(stage) + "\"]";
        send(contribution + "/spendings", movement("Con factura", ",\"payee\":\"Otra firma\"" + receipt));

        assertThat(read(found(RedFlag.NO_RECEIPT), ".entry.data.concept")).containsExactly("Hilos");
        scanner.scanAll();
        String stream = "initiative:" + stage.initiative();
        jdbc.sql("DELETE FROM portfolio_clue WHERE stream = ?").param(stream).update();
        assertThat(redFlagTamperCheck.others(null))
                .extracting(Difference::stream)
                .contains(stream);
        redFlagTamperCheck.rebuild();
        assertThat(read(found(RedFlag.NO_RECEIPT), ".entry.data.concept"))
                .as("whoever asks whether all matches has it back")
                .containsExactly("Hilos");
        assertThat(redFlagTamperCheck.others(null))
                .extracting(Difference::stream)
                .doesNotContain(stream);
        String found = found(RedFlag.SAME_FIRM);
        assertThat(read(found, ".entry.data.concept")).containsExactly("Hilos");
        assertThat(read(found, ".firm.name")).containsExactly("Hilos del Sur S.A.S.");
        assertThat(JsonPath.<List<Boolean>>read(found, mine(".firm.registered")))
                .containsExactly(true);
    }

    @Test
    void entryIsFlaggedAsBackdatedOnlyBeyondTheDayLimit() {
        LocalDate today = calendar.today();
        for (int days : List.of(RedFlag.DAYS_BACK, RedFlag.DAYS_BACK + 1)) {
            wrote(
                    stage.director(),
                    entry("operation.communicated")
                            .with("day", today.minusDays(days).toString()));
        }

        assertThat(read(found(RedFlag.DATED_BACK), ".day"))
                .containsExactly(today.minusDays(RedFlag.DAYS_BACK + 1).toString());
    }

    @Test
    void milestoneReturnedAfterItsPlannedDateIsFlaggedAsLateAndReopened() {
        clock.advance(Duration.ofDays(3000));
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);

        assertThat(read(found(RedFlag.LATE), ".entry.event")).contains("initiative.milestone-decided");
        assertThat(read(found(RedFlag.REOPENED), ".entry.event")).containsExactly("initiative.milestone-decided");
    }

    @Test
    void onlyAGateDecidedAfterItsDueDateIsFlaggedAsLate() {
        String late = gateDecided(entry("project.gate-decided"), -40);
        gateDecided(entry("project.gate-decided"), 1);

        String found = found(RedFlag.LATE);
        assertThat(read(found, ".entry.data.project")).containsExactly(late);
        assertThat(read(found, ".day")).hasSize(1);
    }

    @Test
    void lateDecisionsAreSortedByDaysOrAmountAcrossPages() {
        lateGate(40, 5_000_000);
        lateGate(3, 90_000_000);
        lateGate(40, 0);
        lateGate(100, 7_000_000);

        assertThat(delays("DAYS")).containsExactly("100:7000000", "40:0", "40:5000000", "3:90000000");
        assertThat(delays("AMOUNT")).containsExactly("3:90000000", "100:7000000", "40:5000000", "40:0");
        assertThat(Answer.of(mvc, 200, get("/audit/clues?clue=LATE&sort=DAYS").with(as.visitor(auditor))))
                .containsSubsequence("Mayor monto", "100 días de retraso", "40 días de retraso", "3 días de retraso");
    }

    /** Returns the project. */
    private String gateDecided(AuditEntry decision, int dueIn) {
        String project = UUID.randomUUID().toString();
        wrote(stage.director(), decision.with("project", project).with("decision", "GO"));
        jdbc.sql("""
                        INSERT INTO inbox_task (id, process, process_definition, process_instance, business_key, element, form,
                          project, created, due, due_order, state, done_at)
                        SELECT :id, 'project-gate', '', '', :id, 'UserTask_DecideGate', 'decide-gate', CAST(:id AS uuid),
                          at - interval '60 days', at + :days * interval '1 day', at, 'DONE', at
                        FROM audit_entry WHERE stream = :stream ORDER BY seq DESC LIMIT 1
                        """)
                .param("id", project)
                .param("days", dueIn)
                .param("stream", "initiative:" + stage.initiative())
                .update();
        return project;
    }

    private void lateGate(int days, int released) {
        gateDecided(entry("project.gate-decided").with("released", BigDecimal.valueOf(released)), -days);
    }

    /** Reads the list one entry at a time. */
    private List<String> delays(String sort) {
        List<String> delays = new ArrayList<>();
        for (String after = ""; after != null; ) {
            String page = Answer.of(
                    mvc,
                    200,
                    get("/api/audit/clues?clue=LATE&limit=1&sort=" + sort + (after.isEmpty() ? "" : "&after=" + after))
                            .with(as.person(auditor)));
            JsonPath.<List<Map<String, Number>>>read(page, mine(".delay"))
                    .forEach(it ->
                            delays.add(it.get("days") + ":" + it.get("amount").longValue()));
            after = (String) JsonPath.<Map<String, Object>>read(page, "$").get("next");
        }
        return delays;
    }

    /** The database owner removes an entry from the red flag lists. This is reported, and the next full scan restores it. */
    @Test
    void deletedRedFlagIsDetectedAndRestoredByTheNextScan() {
        LocalDate day = calendar.today().minusDays(90);
        wrote(stage.director(), entry("operation.communicated").with("day", day.toString()));
        scanner.scanAll();
        assertThat(read(found(RedFlag.DATED_BACK), ".day")).containsExactly(day.toString());
        String stream = "initiative:" + stage.initiative();
        assertThat(scanner.hidden()).extracting(EntryRef::stream).doesNotContain(stream);

        jdbc.sql("DELETE FROM portfolio_clue WHERE stream = ?").param(stream).update();
        assertThat(redFlagTamperCheck.others(null))
                .extracting(Difference::stream)
                .contains(stream);
        scanner.scanAll();
        assertThat(read(found(RedFlag.DATED_BACK), ".day")).containsExactly(day.toString());
        assertThat(redFlagTamperCheck.others(null))
                .extracting(Difference::stream)
                .doesNotContain(stream);
    }

    @Test
    void listsAreForAuditorsOnlyAndQueryTheAuditLogAFixedNumberOfTimes() throws Exception {
        String opened;
        do {
            // entries written by other tests are scanned first
            opened = mvc.perform(get("/audit/clues").with(as.visitor(auditor)))
                    .andReturn()
                    .getResponse()
                    .getContentAsString(StandardCharsets.UTF_8);
        } while (opened.contains("Todavía se están revisando"));
        for (RedFlag redFlag : RedFlag.values()) {
            String path = "/audit/clues?clue=" + redFlag;
            assertThat(Statements.of(() -> mvc.perform(get(path).with(as.visitor(auditor)))
                            .andExpect(it ->
                                    assertThat(it.getResponse().getStatus()).isEqualTo(200))))
                    .filteredOn(it -> it.sql().contains("audit_entry e"))
                    // The versions of corrected money take one more.
                    .hasSizeBetween(1, redFlag == RedFlag.REOPENED ? 4 : 3);
        }
        for (String path : List.of("/audit/clues", "/audit/clues.csv", "/audit/clues.json", "/api/audit/clues")) {
            var reader = path.startsWith("/api") ? as.person(stage.director()) : as.visitor(stage.director());
            assertThat(mvc.perform(get(path).with(reader))
                            .andReturn()
                            .getResponse()
                            .getStatus())
                    .as(path)
                    .isEqualTo(403);
        }
    }

    private AuditEntry entry(String event) {
        return AuditEntry.of(AuditStream.initiative(stage.initiative()), event);
    }

    private void wrote(UUID person, AuditEntry entry) {
        fixture.as(
                person,
                () -> fixture.inTransaction(() -> {
                    auditLog.record(entry);
                    return entry;
                }));
    }

    private String movement(String concept, String more) {
        return "{\"data\":{\"day\":\"%s\",\"amount\":%s,\"concept\":\"%s\"%s}}"
                .formatted(calendar.today(), concept.equals("Llegó") ? 900 : 200, concept, more);
    }

    private String send(String path, String body) {
        int status = path.equals(CONTRIBUTIONS) ? 201 : 200;
        return Answer.of(mvc, status, post(path).with(as.person(stage.director())), body);
    }

    private String found(RedFlag redFlag) {
        return Answer.of(
                mvc,
                200,
                get("/api/audit/clues?limit=200&from=2000-01-01&to=2199-01-01&clue=" + redFlag)
                        .with(as.person(auditor)),
                null);
    }

    /** Reads only this initiative's results, because other tests create their own. */
    private List<String> read(String found, String path) {
        return JsonPath.read(found, mine(path));
    }

    private String mine(String path) {
        return "$.items[?(@.entry.stream == 'initiative:" + stage.initiative() + "')]" + path;
    }
}

package org.hito.council.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.platform.MovableClock;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.hito.testing.TestClock;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests who may read the register of decisions and the members' records. */
@HitoTest
class DecisionRegisterTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    DecisionRegister register;

    @Autowired
    VotingRecordQuery records;

    @Autowired
    DecisionReviewReminders reviews;

    @Autowired
    InAppNotifications inAppNotifications;

    @Autowired
    MessageFormatter messageFormatter;

    @Autowired
    RoundAccess access;

    @Autowired
    CouncilCommands councils;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    PlatformTransactionManager transactions;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void listsOnlyDecisionsWhoseRoundTheUserMayOpen() {
        SubmittedMilestone one = decided(3, Vote.APPROVE);
        SubmittedMilestone other = decided(3, Vote.REJECT);
        strategic(one, "Sede de la feria");
        fixture.council(3);
        UUID moved = decided(3, Vote.RETURN).initiative();
        jdbc.sql("UPDATE initiative SET body = ? WHERE id = ?")
                .params(one.body(), moved)
                .update();

        for (UUID reader : List.of(
                one.chair(),
                one.members().get(1),
                other.chair(),
                one.director(),
                one.admin(),
                fixture.person("auditor", "AUDITOR"),
                fixture.person("stranger", "DIRECTOR"))) {
            assertThat(listed(reader)).isEqualTo(opened(reader));
        }
        assertThat(listed(one.chair())).hasSize(3);
        assertThat(listed(one.director())).hasSize(1);
        assertThat(listed(one.admin())).isEmpty();
    }

    @Test
    void filtersByBodyInitiativeOutcomeDateAndSearchTerms() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        UUID strategic = strategic(council, "Ámbito de la Feria_100%");
        UUID milestone = decision(council);
        UUID chair = council.chair();

        assertThat(ids(chair, "")).containsExactly(strategic, milestone);
        assertThat(ids(chair, "?body=" + council.body())).hasSize(2);
        assertThat(ids(chair, "?initiative=" + council.initiative())).containsExactly(milestone);
        assertThat(ids(chair, "?outcome=APPROVED")).hasSize(2);
        assertThat(ids(chair, "?outcome=REJECTED")).isEmpty();
        assertThat(ids(chair, "?q=ambito feria")).containsExactly(strategic);
        assertThat(ids(chair, "?q=feria_100%")).containsExactly(strategic);
        assertThat(ids(chair, "?q=feriaX100")).isEmpty();
        assertThat(ids(chair, "?q=prueba")).containsExactly(milestone);
        LocalDate today = today();
        assertThat(ids(chair, "?from=" + today + "&to=" + today)).hasSize(2);
        assertThat(ids(chair, "?to=" + today.minusDays(1))).isEmpty();
        assertThat(ids(chair, "?from=" + today.plusDays(1))).isEmpty();
    }

    @Test
    void invalidParametersAreRejectedAndUnknownIdsFindNothing() {
        UUID chair = decided(3, Vote.APPROVE).chair();

        assertThat(ids(chair, "?body=nothing")).isEmpty();
        assertThat(ids(chair, "?initiative=" + UUID.randomUUID())).isEmpty();
        for (String wrong :
                List.of("?outcome=MAYBE", "?review=SOON", "?from=yesterday", "?to=2026-02-30", "?after=x")) {
            assertThat(answer(chair, get("/api/decisions" + wrong), null).getStatus())
                    .as(wrong)
                    .isEqualTo(400);
        }
        assertThat(body(400, chair, get("/api/decisions?outcome=MAYBE"), null)).contains("APPROVED_WITH_CONDITIONS");
        assertThat(answer(chair, get("/api/decisions/nothing"), null).getStatus())
                .isEqualTo(404);
        assertThat(answer(chair, get("/api/decisions/export?format=xls"), null).getStatus())
                .isEqualTo(400);
    }

    @Test
    void paginatesByCursor() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        List<UUID> all = new ArrayList<>(List.of(decision(council)));
        for (int i = 0; i < 4; i++) {
            all.add(0, strategic(council, "Asunto " + i));
        }

        List<UUID> read = new ArrayList<>();
        String after = "";
        do {
            String page = body(200, council.chair(), get("/api/decisions?limit=2&after=" + after), null);
            JsonPath.<List<String>>read(page, "$.items[*].id").forEach(it -> read.add(UUID.fromString(it)));
            after = JsonPath.read(page, "$.next");
        } while (after != null);

        assertThat(read).isEqualTo(all);
    }

    @Test
    void supersededDecisionAndItsReplacementAreListedAndLinked() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        UUID older = strategic(council, "Sede de la feria");

        UUID item = fixture.as(council.chair(), () -> councils.reopen(older, "Cambió el recinto"));
        String open = body(200, council.chair(), get("/api/decisions/" + older), null);
        assertThat(JsonPath.<Object>read(open, "$.supersededBy.outcome")).isNull();
        assertThat(JsonPath.<Boolean>read(open, "$.superseded")).isFalse();

        UUID newer = vote(council, item, Vote.REJECT);
        assertThat(ids(council.chair(), "")).contains(older, newer);
        String before = body(200, council.chair(), get("/api/decisions/" + older), null);
        assertThat(JsonPath.<String>read(before, "$.outcome")).isEqualTo("APPROVED");
        assertThat(JsonPath.<String>read(before, "$.supersededBy.round")).isEqualTo(newer.toString());
        assertThat(JsonPath.<Boolean>read(before, "$.superseded")).isTrue();
        String after = body(200, council.chair(), get("/api/decisions/" + newer), null);
        assertThat(JsonPath.<String>read(after, "$.supersedes.round")).isEqualTo(older.toString());
        assertThat(review(409, council.chair(), older, today().plusDays(9).toString(), "Tarde"))
                .contains("vigente");
        String page = page(council.chair(), "/decisions/" + older);
        assertThat(page).contains("/decisions/" + newer);
        assertThat(page(council.chair(), "/decisions/" + newer)).contains("/decisions/" + older);
    }

    @Test
    void chairAndDirectorAreNotifiedOncePerReviewDate() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        UUID decision = fixture.last(council).id();
        LocalDate day = today().plusDays(30);
        review(200, council.chair(), decision, day.toString(), "Al mes de operar");
        clock.advance(Duration.ofDays(29));
        reviews.sendReminders();
        assertThat(told(council.chair(), decision)).isEmpty();

        clock.advance(Duration.ofDays(1));
        reviews.sendReminders();
        reviews.sendReminders();
        for (UUID reader : List.of(council.chair(), council.director())) {
            assertThat(told(reader, decision)).singleElement().matches(it -> it.contains("Al mes de operar"));
        }
        assertThat(told(council.members().get(1), decision)).isEmpty();
        assertThat(fixture.auditEvents(council)).containsSubsequence("council.review-planned", "council.review-due");

        review(200, council.chair(), decision, day.plusDays(5).toString(), "Una semana más");
        reviews.sendReminders();
        assertThat(told(council.chair(), decision)).hasSize(1);
        clock.advance(Duration.ofDays(5));
        reviews.sendReminders();
        assertThat(told(council.chair(), decision)).hasSize(2);
    }

    @Test
    void reviewPlannedForTodayNotifiesImmediately() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        UUID decision = fixture.last(council).id();

        review(200, council.chair(), decision, today().toString(), "Hoy vence el convenio");

        for (UUID reader : List.of(council.chair(), council.director())) {
            assertThat(told(reader, decision)).singleElement().matches(it -> it.contains("Hoy vence el convenio"));
        }
        reviews.sendReminders();
        assertThat(told(council.director(), decision)).hasSize(1);
        review(200, council.chair(), decision, today().plusDays(1).toString(), "Mañana mejor");
        assertThat(told(council.director(), decision))
                .as("a later day is told on it")
                .hasSize(1);
    }

    @Test
    void supersededDecisionSendsNoReviewReminder() {
        SubmittedMilestone council = fixture.council(1);
        UUID decision = strategic(council, "Sede de la feria");
        review(200, council.chair(), decision, today().plusDays(1).toString(), "Al mes");
        UUID again = fixture.as(council.chair(), () -> councils.reopen(decision, "Cambió el costo"));
        fixture.run(council.chair(), () -> fixture.cast(fixture.last(again).id(), Vote.APPROVE));

        clock.advance(Duration.ofDays(1));
        reviews.sendReminders();

        assertThat(told(council.chair(), decision)).isEmpty();
    }

    /** Returns the texts of the notifications that link to the decision. */
    private List<String> told(UUID person, UUID decision) {
        return fixture.as(person, () -> inAppNotifications.mine(50)).stream()
                .filter(it -> ("/decisions/" + decision).equals(it.path()))
                .map(it -> messageFormatter.format("notice." + it.event(), it.args()))
                .toList();
    }

    @Test
    void reviewIsPlannedWithAReasonListedWhenDueAndClosed() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        UUID decision = decision(council);
        LocalDate day = today().plusDays(30);

        review(403, council.members().get(1), decision, day.toString(), "Al mes");
        review(404, fixture.person("stranger", "DIRECTOR"), decision, day.toString(), "Al mes");
        assertThat(review(422, council.chair(), decision, day.toString(), "")).contains("grounds");
        assertThat(review(422, council.chair(), decision, today().minusDays(3).toString(), "Al mes"))
                .contains("date");
        assertThat(body(
                        422,
                        council.chair(),
                        post("/api/decisions/" + decision + "/review"),
                        "{\"grounds\":\"Al mes\",\"date\":\"" + day + "\",\"outcome\":\"REJECTED\"}"))
                .contains("unknown");
        review(409, council.chair(), decision, null, "Nada que cerrar");

        review(200, council.chair(), decision, day.toString(), "Al mes de operar");
        assertThat(ids(council.director(), "?review=PLANNED")).containsExactly(decision);
        assertThat(ids(council.director(), "?review=DUE")).isEmpty();
        clock.advance(Duration.ofDays(30));
        assertThat(ids(council.director(), "?review=DUE")).containsExactly(decision);
        assertThat(page(council.director(), "/decisions")).contains("Por revisar desde");

        UUID secretary = secretary(council);
        review(200, secretary, decision, null, "Sigue siendo válida");
        assertThat(ids(council.director(), "?review=DUE")).isEmpty();
        String read = body(200, council.director(), get("/api/decisions/" + decision), null);
        assertThat(JsonPath.<Object>read(read, "$.review.date")).isNull();
        assertThat(JsonPath.<String>read(read, "$.review.grounds")).isEqualTo("Sigue siendo válida");
        assertThat(JsonPath.<String>read(read, "$.outcome")).isEqualTo("APPROVED");
        assertThat(fixture.auditEvents(council)).containsSubsequence("council.review-planned", "council.review-done");
    }

    @Test
    void recusedMemberFindsTheDecisionButCannotSearchItsDocuments() {
        SubmittedMilestone council = fixture.council(4);
        UUID recused = council.members().get(3);
        fixture.run(recused, () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        for (int member = 0; member < 2; member++) {
            fixture.vote(council, member, Vote.APPROVE);
        }
        UUID decision = fixture.last(council).id();

        assertThat(ids(council.members().get(1), "?q=resumen para el consejo")).containsExactly(decision);
        assertThat(ids(recused, "?q=resumen para el consejo")).isEmpty();
        assertThat(ids(recused, "?q=actores movilizados")).containsExactly(decision);
        assertThat(JsonPath.<Boolean>read(
                        body(200, recused, get("/api/decisions/" + decision), null), "$.papersClosed"))
                .isTrue();
    }

    @Test
    void exportHasOnlyVisibleDecisionsEscapesFormulasAndIsAudited() throws Exception {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        UUID strategic = strategic(council, "=1+1 \"Feria\", sede");
        UUID foreign = decision(decided(3, Vote.REJECT));

        MockHttpServletResponse csv = answer(council.chair(), get("/api/decisions/export?format=csv"), null);
        String lines = new String(csv.getContentAsByteArray(), StandardCharsets.UTF_8);
        assertThat(csv.getContentType()).startsWith("text/csv");
        assertThat(lines.lines()).hasSize(3);
        assertThat(lines).contains("\"'=1+1 \"\"Feria\"\", sede\"", strategic.toString(), "\"WRITING\"");
        assertThat(lines).doesNotContain(foreign.toString());
        byte[] pdf = answer(council.chair(), get("/api/decisions/export?format=pdf&outcome=APPROVED"), null)
                .getContentAsByteArray();
        PdfUa.assertConforms(pdf);
        try (var document = Loader.loadPDF(pdf)) {
            assertThat(document.getDocumentCatalog().getMarkInfo().isMarked()).isTrue();
            assertThat(new PDFTextStripper().getText(document))
                    .contains("Decisiones", "=1+1 \"Feria\", sede", "Resultado: Aprobado", "Aprobar 2");
        }
        assertThat(page(council.chair(), "/decisions?q=feria")).contains("format=pdf&amp;q=feria");
        assertThat(jdbc.sql("""
                                SELECT count(*) FROM audit_entry e JOIN audit_value v USING (stream, seq)
                                WHERE e.event = 'council.decisions-exported' AND e.actor = ? AND e.stream = 'system'
                                """).param(council.chair()).query(Integer.class).single())
                .isEqualTo(2);
    }

    @Test
    void votingRecordsAddUpAndAreVisibleOnlyToChairAndAuditor() {
        SubmittedMilestone council = fixture.council(5, Rules.withSubstitutes(), List.of());
        List<UUID> members = council.members();
        UUID substitute = fixture.person("substitute", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(1), substitute, LocalDate.of(2024, 1, 1), null));
        UUID item = fixture.strategic(council, "Con suplente");
        UUID round = fixture.last(item).id();
        fixture.run(members.get(4), () -> councils.recuse(round, "Mi empresa se beneficia"));
        fixture.run(substitute, () -> fixture.cast(round, Vote.APPROVE));
        fixture.run(members.get(2), () -> fixture.cast(round, Vote.ABSTAIN));
        fixture.run(council.chair(), () -> fixture.cast(round, Vote.APPROVE));
        assertThat(fixture.last(item).end().by()).isEqualTo(EndedBy.SETTLED);
        fixture.vote(council, 0, Vote.APPROVE);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.vote(council, 2, Vote.RETURN);
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), "Es urgente"));

        List<VotingRecord> read = fixture.as(council.chair(), () -> records.of(council.body()));

        assertThat(read).extracting(VotingRecord::person).containsExactlyElementsOf(members);
        assertThat(read).isNotEmpty().allSatisfy(it -> {
            assertThat(it.called()).isEqualTo(2);
            assertThat(it.cast() + it.represented() + it.recused() + it.missed())
                    .isEqualTo(2);
            assertThat(it.seated()).isTrue();
        });
        assertThat(read.get(0).cast()).isEqualTo(2);
        assertThat(read.get(1).represented()).isEqualTo(1);
        assertThat(read.get(1).cast()).isEqualTo(1);
        assertThat(read.get(2).abstained()).isEqualTo(1);
        assertThat(read.get(3).missed()).isEqualTo(2);
        assertThat(read.get(3).settled()).isEqualTo(1);
        assertThat(read.get(4).recused()).isEqualTo(1);

        String path = "/api/bodies/" + council.body() + "/members";
        assertThat(answer(fixture.person("auditor", "AUDITOR"), get(path), null).getStatus())
                .isEqualTo(200);
        for (UUID other : List.of(members.get(1), council.director(), council.admin(), substitute)) {
            assertThat(answer(other, get(path), null).getStatus()).isEqualTo(403);
        }
        assertThat(answer(council.chair(), get("/api/bodies/" + UUID.randomUUID() + "/members"), null)
                        .getStatus())
                .isEqualTo(404);
        assertThat(page(council.chair(), "/bodies/" + council.body()))
                .contains("/bodies/" + council.body() + "/members");
        assertThat(page(members.get(1), "/bodies/" + council.body())).doesNotContain("/members");
        assertThat(page(council.chair(), "/bodies/" + council.body() + "/members"))
                .contains("Participación de los miembros", "1 ya resuelta");
    }

    @Test
    void votingRecordsLoadWithAProgressBarForABodyWithHundredsOfMatters() {
        SubmittedMilestone council = decided(3, Vote.APPROVE);
        String path = "/bodies/" + council.body() + "/members";
        // these copies have no audit entries, so other tests must not see them
        new TransactionTemplate(transactions).executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("""
                            INSERT INTO council_item (id, body, kind, type, subject, submission, title, text, papers, parties, submitter, submitted_at)
                            SELECT gen_random_uuid(), body, kind, type, subject, submission, title, text, papers, parties, submitter, submitted_at
                            FROM council_item, generate_series(1, 300) WHERE id = ?
                            """).param(council.item()).update();

            assertThat(page(council.chair(), path))
                    .contains("Se están contando", "<progress", "hx-get=\"" + path + "?whole=true\"")
                    .doesNotContain("<table");
            assertThat(page(council.chair(), path + "?whole=true"))
                    .contains("<table")
                    .doesNotContain("Se están contando");
        });
        assertThat(page(council.chair(), path)).contains("<table").doesNotContain("Se están contando");
    }

    private SubmittedMilestone decided(int members, Vote vote) {
        SubmittedMilestone council = fixture.council(members);
        vote(council, council.item(), vote);
        return council;
    }

    private UUID decision(SubmittedMilestone council) {
        return fixture.last(council).id();
    }

    private UUID strategic(SubmittedMilestone council, String title) {
        return vote(council, fixture.strategic(council, title), Vote.APPROVE);
    }

    private UUID vote(SubmittedMilestone council, UUID item, Vote vote) {
        UUID round = fixture.last(item).id();
        for (UUID member : council.members()) {
            if (fixture.last(item).open()) {
                fixture.run(member, () -> fixture.cast(round, vote));
            }
        }
        assertThat(fixture.last(item).end().status()).isEqualTo(RoundStatus.CLOSED);
        return round;
    }

    private UUID secretary(SubmittedMilestone council) {
        UUID secretary = fixture.person("secretary", "SECRETARY");
        jdbc.sql(
                        "INSERT INTO initiative_member (initiative, person, role, since) VALUES (?, ?, 'SECRETARY', past_change())")
                .params(council.initiative(), secretary)
                .update();
        return secretary;
    }

    private List<UUID> listed(UUID reader) {
        return fixture.as(
                reader,
                () -> register.page(DecisionFilter.ALL, null, 10_000).items().stream()
                        .map(Decision::id)
                        .toList());
    }

    /** Returns the closed rounds that the reader may open individually. */
    private List<UUID> opened(UUID reader) {
        List<UUID> closed = jdbc.sql(
                        "SELECT id FROM council_round WHERE status = 'CLOSED' ORDER BY closed_at DESC, id DESC")
                .query(UUID.class)
                .list();
        return fixture.as(
                reader, () -> closed.stream().filter(this::mayBeOpened).toList());
    }

    private boolean mayBeOpened(UUID round) {
        try {
            access.visible(round);
            return true;
        } catch (NotFound | NotAllowed refused) {
            return false;
        }
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), TestClock.ZONE);
    }

    private List<UUID> ids(UUID reader, String query) {
        return JsonPath.<List<String>>read(body(200, reader, get("/api/decisions" + query), null), "$.items[*].id")
                .stream()
                .map(UUID::fromString)
                .toList();
    }

    private String review(int status, UUID person, UUID decision, @Nullable String day, String grounds) {
        String date = day == null ? "" : ",\"date\":\"" + day + "\"";
        return body(
                status,
                person,
                post("/api/decisions/" + decision + "/review"),
                "{\"grounds\":\"" + grounds + "\"" + date + "}");
    }

    private String page(UUID reader, String path) {
        try {
            MockHttpServletResponse answer = mvc.perform(
                            get(path).accept("text/html").with(as.visitor(reader)))
                    .andReturn()
                    .getResponse();
            assertThat(answer.getStatus()).as(path).isEqualTo(200);
            return new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private String body(int status, UUID person, MockHttpServletRequestBuilder request, @Nullable String sent) {
        MockHttpServletResponse answer = answer(person, request, sent);
        String body = new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
        assertThat(answer.getStatus()).as(body).isEqualTo(status);
        return body;
    }

    private MockHttpServletResponse answer(UUID person, MockHttpServletRequestBuilder request, @Nullable String sent) {
        try {
            if (sent != null) {
                request.contentType("application/json").content(sent);
            }
            return mvc.perform(request.with(as.person(person))).andReturn().getResponse();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}

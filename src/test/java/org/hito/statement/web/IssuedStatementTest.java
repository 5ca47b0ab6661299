package org.hito.statement.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.commons.codec.digest.DigestUtils;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.journey.DownloadedText;
import org.hito.testing.Answer;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that a statement issued to a funder keeps its files unchanged, and that later changes within its period are
 * reported exactly once.
 */
@HitoTest
class IssuedStatementTest {

    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture fixture;

    private MoneyFixture money;
    private JsonNode funder;
    private String path;
    private LocalDate past;

    @BeforeEach
    void aFunder() {
        money = new MoneyFixture(context);
        funder = money.organisation("ACADEMIA");
        path = "/actors/" + id(funder) + "/statement";
        past = money.today.minusDays(20);
    }

    @Test
    void theFilesStayAsTheyWereIssued() throws IOException {
        String receipt = money.receive(pledge(funder, "INITIATIVE"), 4_500, "day", past);
        JsonNode issued = issue(Map.of());
        assertThat(issued.path("lastDay").asString()).isEqualTo(money.today.toString());
        money.correct(200, "movement", receipt, "amount", 450);
        money.annul(200, "statement", id(issued));

        for (String format : List.of("pdf", "xlsx", "json")) {
            assertThat(DigestUtils.sha256Hex(file(issued, format)))
                    .isEqualTo(issued.path(format + "Sha256").asString());
        }
        JsonNode stored = JSON.readTree(file(issued, "json"));
        assertThat(stored.at("/totals/0/received").intValue()).isEqualTo(4_500);
        assertThat(stored.path("number")).isEqualTo(issued.path("number"));
        assertThat(money.get("/api" + path + "s").at("/items/0/annulled").booleanValue())
                .isTrue();
        assertThat(money.page(path)).contains(issued.path("pdfSha256").asString(), "Anulado");
        assertThat(differences()).isEmpty();
        assertThat(notices()).isEmpty();
        assertThat(tampered(issued)).isEmpty();
    }

    @Test
    void aCorrectionIsNotifiedAndThenReportedOnce() throws IOException {
        String pledge = pledge(funder, "INITIATIVE");
        String receipt = money.receive(pledge, 4_500, "day", past);
        issue(Map.of("to", past));
        issue(Map.of("from", past.plusDays(1), "to", past.plusDays(5)));
        money.receive(pledge, 10);
        assertThat(notices()).isEmpty();
        String mark = "Sus cifras cambiaron";
        assertThat(money.page(path)).doesNotContain(mark);

        money.correct(200, "movement", receipt, "amount", 450);
        money.spend(pledge, 50, "day", past, "concept", "Olvidado");
        assertThat(differences())
                .containsExactly(
                        "RECEIPT 4500 450",
                        "EXPENSE 0 50",
                        "OUTSTANDING 4500 8550",
                        "OPENING_BALANCE 4500 400",
                        "OUTSTANDING 4500 8550");
        assertThat(notices()).singleElement().asString().contains(name(funder));
        assertThat(money.page(path)).contains("Cambios en periodos emitidos", mark);

        JsonNode next = issue(Map.of("from", past.plusDays(6)));
        assertThat(money.page(path).split(mark))
                .as("the two earlier statements stay marked")
                .hasSize(3);
        assertThat(JSON.readTree(file(next, "json")).path("differences")).hasSize(5);
        PdfUa.assertConforms(file(next, "pdf"));
        assertThat(DownloadedText.of(file(next, "pdf"))).contains("Olvidado");
        assertThat(lastSheet(next, 2))
                .hasSizeGreaterThan(3)
                .anyMatch(it -> it.toString().contains("Olvidado"));
        assertThat(differences()).isEmpty();
        assertThat(notices()).isEmpty();

        money.annul(200, "statement", id(next));
        assertThat(differences()).hasSize(5);
        assertThat(notices()).hasSize(1);
    }

    @Test
    void annullingALaterEntryClearsItsDifferenceAndNotification() {
        String pledge = pledge(funder, "INITIATIVE");
        issue(Map.of());
        String receipt = money.receive(pledge, 70, "day", past);
        List<String> notified = money.get("/api/notices").path("items").findValuesAsString("id");
        assertThat(notices()).hasSize(1);

        money.receive(money.pledge(100), 5, "day", past);
        assertThat(money.get("/api/notices").path("items").findValuesAsString("id"))
                .isEqualTo(notified);

        money.annul(200, "movement", receipt);
        assertThat(differences()).isEmpty();
        assertThat(notices()).isEmpty();
    }

    @Test
    void anotherFundersEntryChangesTheShareWithoutBeingNamed() {
        String project = money.project();
        JsonNode other = money.organisation("ACADEMIA");
        money.receive(pledge(funder, project), 3_000, "day", past);
        String theirs = pledge(other, project);
        money.spendShared(project, 1_000, "spentOn", past.plusDays(1));
        issue(Map.of());

        money.api.call(
                200,
                money.member("SECRETARY"),
                "POST /api/contributions/" + theirs + "/receipts",
                Map.of("data", money.entryData(1_000, "day", past, "concept", "Reservado")));

        assertThat(differences()).containsExactly("PROJECT_SHARE 1000 750");
        assertThat(notices()).hasSize(1);
        assertThat(new String(file(issue(Map.of()), "json"), StandardCharsets.UTF_8))
                .doesNotContain(name(other), id(other), theirs, "Reservado");
    }

    @Test
    void annulledAndNewPledgesAreReportedAsDifferences() {
        String annulled = pledge(funder, "INITIATIVE");
        issue(Map.of("to", past));
        money.annul(200, "contribution", annulled);
        assertThat(differences()).containsExactly("PLEDGED 9000 0", "OUTSTANDING 9000 0");
        issue(Map.of("to", past));

        pledge(funder, "INITIATIVE");
        assertThat(differences())
                .containsExactly("PLEDGED 0 9000", "OUTSTANDING 0 9000", "PLEDGED 0 9000", "OUTSTANDING 0 9000");
    }

    @Test
    void theButtonIssuesTheChosenContributions() {
        String chosen = pledge(funder, "INITIATIVE");
        String left = pledge(funder, "INITIATIVE");
        assertThat(money.page(path + "s/new?contribution=" + chosen + "&to=" + past))
                .contains("Emitir este");
        money.send(302, path + "s", "contribution", chosen, "from", past, "to", money.today.plusYears(1));
        money.receive(left, 5, "day", past);

        JsonNode issued = money.get("/api" + path + "s").at("/items/0");
        assertThat(issued.at("/chosen/0").asString()).isEqualTo(chosen);
        assertThat(issued.path("lastDay").asString()).isEqualTo(money.today.toString());
        assertThat(differences()).isEmpty();
        money.send(302, path + "s");
        assertThat(money.get("/api" + path + "s?limit=1").path("next").isString())
                .isTrue();
        money.post(400, "/api" + path + "s", Map.of("from", money.today.plusDays(1)));
        money.post(409, "/api" + path + "s", Map.of("to", money.today.minusYears(5)));
    }

    @Test
    void issuingFirstShowsTheFunderThePeriodAndTheTotals() throws IOException {
        String pledge = pledge(funder, "INITIATIVE");
        money.receive(pledge, 4_500, "day", past);
        money.receive(pledge, 700);

        assertThat(money.page(path)).contains("formaction=\"" + path + "s/new\"");
        assertThat(money.page(path + "s/new?to=" + past))
                .contains(funder.path("name").asString(), "name=\"to\" value=\"" + past + "\"", ">4.500<")
                .doesNotContain("5.200");
        assertThat(DownloadedText.of(file(issue(Map.of()), "pdf"))).contains("Responsable:", "Firma, nombre y cargo");
    }

    @Test
    void aMergeKeepsTheStatementAndCausesNoDifference() {
        JsonNode survivor = money.organisation("ACADEMIA");
        pledge(survivor, "INITIATIVE");
        pledge(funder, "INITIATIVE");
        JsonNode annulled = issue(Map.of());
        money.annul(200, "statement", id(annulled));
        JsonNode issued = issue(Map.of());
        money.post(
                200,
                "/api/actors/" + id(survivor) + "/merge",
                Map.of("other", id(funder), "grounds", "Es la misma entidad."));

        assertThat(money.get("/api/actors/" + id(survivor) + "/statements").path("items"))
                .hasSize(2);
        assertThat(file(issued, "pdf")).isNotEmpty();
        assertThat(differences()).isEmpty();
        assertThat(tampered(issued)).isEmpty();
        assertThat(tampered(annulled)).isEmpty();
    }

    @Test
    void onlyReadersOfAllItsInitiativesSeeAStatement() {
        pledge(funder, "INITIATIVE");
        UUID secretary = money.member("SECRETARY");
        money.api.call(403, secretary, "POST /api" + path + "s", Map.of());
        JsonNode narrow = issue(Map.of());
        money.api.call(403, secretary, annulment(narrow), Map.of("grounds", MoneyFixture.GROUNDS));

        MoneyFixture second = new MoneyFixture(context);
        second.pledge(100, "contributor", name(funder));
        UUID both = fixture.person("both", "PROFESSIONAL");
        money.api.call(
                200,
                fixture.person("admin", "ADMINISTRATOR"),
                "PATCH /api/people/" + both,
                Map.of("roles", List.of("PROFESSIONAL", "SECRETARY")));
        join(money, both, "PROFESSIONAL");
        join(second, both, "SECRETARY");
        money.api.call(403, both, "POST /api" + path + "s", Map.of());
        UUID issuer = fixture.person("issuer", "PROFESSIONAL");
        join(money, issuer, "PROFESSIONAL");
        join(second, issuer, "PROFESSIONAL");
        JsonNode wide = money.api.call(201, issuer, "POST /api" + path + "s", Map.of());

        String address = "GET /api" + path + "s/" + id(wide);
        money.api.call(200, fixture.person("auditor", "AUDITOR"), address + "/json", null);
        money.api.call(404, both, address + "/csv", null);
        for (UUID reader :
                List.of(money.stage.director(), second.stage.director(), fixture.person("out", "DIRECTOR"))) {
            money.api.call(404, reader, address, null);
            money.api.call(404, reader, address + "/json", null);
            money.api.call(404, reader, annulment(wide), Map.of("grounds", MoneyFixture.GROUNDS));
        }
        assertThat(money.get("/api" + path + "s").path("items").findValuesAsString("id"))
                .containsExactly(id(narrow));
    }

    @Test
    void aChangedFileIsDetectedAndNotSent() throws SQLException {
        pledge(funder, "INITIATIVE");
        JsonNode issued = issue(Map.of());
        String flip = "UPDATE finance_statement_file SET content = set_byte(content, 9, 255 - get_byte(content, 9))"
                + " WHERE format = 'PDF' AND statement = '" + id(issued) + "'";
        assertThatThrownBy(() -> context.getBean(JdbcClient.class).sql(flip).update())
                .isInstanceOf(DataAccessException.class);
        asOwner(flip);
        try {
            assertThat(tampered(issued)).extracting(Difference::field).containsExactly("pdfHash");
            money.api.call(409, money.stage.director(), "GET /api" + path + "s/" + id(issued) + "/pdf", null);
        } finally {
            asOwner(flip);
        }
    }

    @Test
    void aPledgeAddsUpAfterAWriteOff() throws IOException {
        String pledge = pledge(funder, "INITIATIVE");
        money.receive(pledge, 2_000, "day", past);
        money.writeOff(200, pledge, 3_000);

        Row row = lastSheet(issue(Map.of("from", money.today)), 3).get(1);
        assertThat(IntStream.rangeClosed(2, 7)
                        .map(column -> row.getCell(column).asNumber().intValue()))
                .as("agreed, written off, pledged, fulfilled, lapsed, outstanding")
                .containsExactly(9_000, 3_000, 6_000, 2_000, 0, 4_000);
    }

    @Test
    void theProofVerifiesAfterEveryKindOfChange(@TempDir Path folder) throws Exception {
        String project = money.project();
        JsonNode other = money.organisation("ACADEMIA");
        String own = pledge(funder, project);
        String theirs = pledge(other, project);
        money.correct(200, "movement", money.receive(own, 4_500, "day", past), "amount", 4_000);
        money.annul(200, "movement", money.spend(own, 30));
        money.annul(200, "movement", money.receive(theirs, 77, "concept", "Reservado"));
        money.receive(theirs, 1_000, "day", past, "concept", "Reservado");
        money.annul(200, "movement", money.spendShared(project, 800, "concept", "Duplicado"));
        money.correct(200, "movement", money.spendShared(project, 900), "amount", 500);
        for (String pledge : List.of(own, theirs)) {
            money.reschedule(200, pledge, money.today.plusMonths(3));
            money.writeOff(200, pledge, 1_000);
            money.correct(200, "contribution", pledge, "amount", 9_500);
        }
        String misattributed = pledge(other, "INITIATIVE");
        money.correct(200, "contribution", misattributed, "contributor", name(funder));
        money.receive(misattributed, 15);

        UnpackedProof proof = UnpackedProof.of(download("/api" + path + "/proof.zip"), folder);
        UnpackedProof.Verdict verdict = proof.verify();
        assertThat(verdict.exitCode()).as(verdict.output()).isZero();
        assertThat(proof.files()).isNotEmpty();
        for (String file : proof.files()) {
            assertThat(Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1))
                    .as(file)
                    .doesNotContain("Reservado", name(other), id(other), theirs);
        }
        assertThat(proof.text("records.jsonl")).contains("writtenOff", "annulledAt", "4000");
    }

    private String pledge(JsonNode organisation, String project) {
        return money.pledge(9_000, "contributor", name(organisation), "project", project);
    }

    private JsonNode issue(Map<String, Object> scope) {
        return money.post(201, "/api" + path + "s", scope);
    }

    private List<String> differences() {
        return money.get("/api" + path)
                .path("differences")
                .valueStream()
                .map(it -> it.path("kind").asString() + " " + it.path("before").intValue() + " "
                        + it.path("now").intValue())
                .toList();
    }

    private List<String> notices() {
        return money.get("/api/notices")
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().equals("finance.statement-changed"))
                .map(it -> it.path("text").asString())
                .toList();
    }

    private List<Difference> tampered(JsonNode issued) {
        return context
                .getBean(RecordCheck.class)
                .in(Set.of(AuditStream.SYSTEM), Set.of("statement", "annulment"))
                .stream()
                .filter(it -> it.toString().contains(id(issued)))
                .toList();
    }

    private byte[] file(JsonNode issued, String format) {
        return download("/api" + path + "s/" + id(issued) + "/" + format);
    }

    private byte[] download(String address) {
        return Answer.bytes(
                money.api.mvc(), 200, get(address).with(money.api.as().person(money.stage.director())));
    }

    private List<Row> lastSheet(JsonNode issued, int fromEnd) throws IOException {
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file(issued, "xlsx")))) {
            int last = (int) workbook.getSheets().count() - 1;
            return workbook.getSheet(last - fromEnd).orElseThrow().read();
        }
    }

    private void join(MoneyFixture other, UUID person, String role) {
        String username = context.getBean(JdbcClient.class)
                .sql("SELECT username FROM person WHERE id = ?")
                .param(person)
                .query(String.class)
                .single();
        other.post(201, other.path() + "/team", Map.of("person", username, "role", role));
    }

    private void asOwner(String sql) throws SQLException {
        String url;
        try (Connection application = context.getBean(DataSource.class).getConnection()) {
            url = application.getMetaData().getURL().replaceFirst("\\?.*", "");
        }
        try (Connection owner = TestPostgres.asSuperuser(url)) {
            owner.createStatement().executeUpdate(sql);
        }
    }

    private static String annulment(JsonNode issued) {
        return "POST /api/records/statement/" + id(issued) + "/annul";
    }

    private static String id(JsonNode record) {
        return record.path("id").asString();
    }

    private static String name(JsonNode organisation) {
        return organisation.path("name").asString();
    }
}

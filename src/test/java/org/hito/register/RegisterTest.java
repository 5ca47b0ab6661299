package org.hito.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Tests the generated pages, corrections and annulments that every {@link Register} (a declared record type) gets. It
 * uses firms' needs, letters, referrals and regional goals as examples.
 */
@HitoTest
class RegisterTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck check;

    private MoneyFixture fixture;
    private String firm;

    @BeforeEach
    void anInitiative() {
        fixture = new MoneyFixture(context);
        firm = fixture.firm("Telares");
    }

    @Test
    void aCorrectionDoesNotValidateAForgedValue() {
        String need = need("Vender en Panamá");
        jdbc.sql("UPDATE business_need SET what = 'Falsa' WHERE id = ?::uuid")
                .param(need)
                .update();

        fixture.correct(200, "need", need, "what", "Falsa también");
        assertThat(differences())
                .extracting(Difference::field, Difference::trail)
                .containsExactly(tuple("what", "Vender en Panamá"));

        fixture.correct(200, "need", need, "what", "Vender en Panamá");
        assertThat(differences()).isEmpty();
    }

    @Test
    void aForgedAnnulmentAndARestoredRowAreFound() {
        String deleted = need("Borrada");
        String restored = need("Restaurada");
        String row = jdbc.sql("SELECT to_jsonb(n)::text FROM business_need n WHERE id = ?::uuid")
                .param(restored)
                .query(String.class)
                .single();
        fixture.annul(200, "need", restored);

        jdbc.sql("INSERT INTO business_need SELECT * FROM jsonb_populate_record(NULL::business_need, ?::jsonb)")
                .param(row)
                .update();
        jdbc.sql("DELETE FROM business_need WHERE id = ?::uuid").param(deleted).update();
        jdbc.sql("UPDATE annulment SET record = ?::uuid WHERE record = ?::uuid")
                .params(deleted, restored)
                .update();

        assertThat(differences())
                .extracting(it -> it.kind() + " " + it.ids().values())
                .contains("need [" + deleted + "]", "need [" + restored + "]", "annulled-record [" + deleted + "]");
    }

    @Test
    void aRecordThatOthersReferToNamesThem() {
        String need = need("Capital de trabajo");
        String referral = refer(need);

        JsonNode refused = fixture.annul(409, "need", need);
        assertThat(refused.at("/records/0/title").asString()).isEqualTo("Remisión: Banco del Norte");
        fixture.annul(200, "referral", referral);
        fixture.annul(200, "need", need);
    }

    @Test
    void onlyTheFieldsOfTheRecordCanBeCorrected() {
        String need = need("Capital de trabajo");

        assertThat(fixture.correct(422, "need", need, "reached", "NO").toString())
                .contains("reached");
        fixture.correct(422, "need", need, "what", " ");
        fixture.correct(422, "need", need, "firm", UUID.randomUUID().toString());
        fixture.api.call(
                403,
                fixture.member("SECRETARY"),
                "POST /api/records/need/" + need + "/annul",
                Map.of("grounds", "Error"));
    }

    @Test
    void thePagesShowTheEarlierValueAndListWhatWasAnnulled() {
        String need = need("Vender en Panamá");
        String path = "/records/need/" + need;
        assertThat(fixture.page("/needs/" + need)).contains(path + "/correct", path + "/annul", path + "#changes");
        fixture.correct(200, "need", need, "what", "Vender en Chile", "firm", fixture.firm("Hilos"));
        assertThat(fixture.page(path)).contains("<del>Vender en Panamá</del>", "<del>Telares ", MoneyFixture.GROUNDS);

        fixture.send(302, path + "/annul", "grounds", "Duplicada");
        String list = "/initiatives/" + fixture.stage.initiative() + "/annulled";
        assertThat(fixture.page(list + "?type=need")).contains(path, "Vender en Chile", "Duplicada");
        assertThat(fixture.page(list + "?type=letter")).doesNotContain(path);
        UUID adviser = fixture.bean(CreationFixture.class).adviser(fixture.stage);
        fixture.api.call(404, adviser, "GET /api" + path, null);
    }

    @Test
    void selectedRowsAreAnnulledOneByOne() {
        String free = need("Libre");
        String referred = need("Remitida");
        refer(referred);

        fixture.send(422, "/records/need/annul", "id", free, "grounds", "");
        assertThat(fixture.send(409, "/records/need/annul", "id", free, "id", referred, "grounds", "Prueba"))
                .contains("Registros anulados: 1", "Banco del Norte");
        assertThat(fixture.get(fixture.path() + "/needs").findValuesAsString("what"))
                .containsExactly("Remitida");
    }

    @Test
    void theDeclarationGivesAPageThatShowsTheFieldsAsText() {
        Map<String, Object> letter =
                Map.of("direction", "OUTGOING", "day", fixture.today, "party", "<b>Gobernación</b>", "subject", "Aval");
        JsonNode filed = fixture.submit(201, fixture.path() + "/letters", letter);

        assertThat(fixture.page("/letters/" + filed.path("id").asString()))
                .contains(
                        "<h1>Aval</h1>",
                        filed.path("number").asString(),
                        "Enviada",
                        "&lt;b&gt;Gobernación",
                        "ningún archivo")
                .doesNotContain("Anulada", "??");
        assertThat(fixture.page("/records/letter/" + filed.path("id").asString() + "/correct"))
                .contains("conserva su número");
        assertThat(fixture.page("/initiatives/" + fixture.stage.initiative() + "/letters/new"))
                .contains(fixture.today.toString());
    }

    @Test
    void theDeclarationGivesAListThatSearchesComputedColumnsAndSumsMoney() {
        String credit = need("Capital de trabajo");
        obtain(refer(credit, "Banco Norte"), "Banco Norte", 3_000_000);
        obtain(refer(credit, "Banco Sur"), "Banco Sur", 4_000_000);
        refer(need("Certificación"), "Icontec");
        String list = "/initiatives/" + fixture.stage.initiative() + "/referrals";

        assertThat(fixture.page(list + "?q=capital&sort=institution"))
                .containsSubsequence("Banco Norte", "Telares", "Banco Sur")
                .contains("7.000.000", "/needs/" + credit)
                .doesNotContain("Icontec");
        assertThat(fixture.page(list + "?outcome=PENDING")).contains("Icontec").doesNotContain("Banco Sur");
        assertThat(fixture.get("/api" + list + "?q=certificacion").findValuesAsString("institution"))
                .containsExactly("Icontec");
        assertThat(differences()).isEmpty();
    }

    @Test
    void annulledRecordRedirectsOnlyUsersWhoMayReadTheAnnulment() throws Exception {
        String need = need("Duplicada");
        fixture.annul(200, "need", need);
        UUID chair = fixture.bean(CreationFixture.class).chair(fixture.stage);

        fixture.api
                .mvc()
                .perform(get("/needs/" + need).with(fixture.api.as().visitor(fixture.stage.director())))
                .andExpect(redirectedUrl("/records/need/" + need));
        fixture.api
                .mvc()
                .perform(get("/needs/" + need).with(fixture.api.as().visitor(chair)))
                .andExpect(status().isNotFound());
        fixture.api.call(404, fixture.stage.director(), "GET /api/needs/" + need, null);
    }

    @Test
    void theListOfGoalsShowsAnnulledOnesOnRequest() {
        UUID chair = fixture.bean(CreationFixture.class).chair(fixture.stage);
        Map<String, Object> goal = Map.of("code", "P-1", "title", "De prueba", "source", "DEVELOPMENT_PLAN");
        String path = "/records/goal/"
                + fixture.api
                        .call(201, chair, "POST /api/goals", Map.of("data", goal))
                        .path("id")
                        .asString();
        fixture.api.call(200, chair, "POST /api" + path + "/annul", Map.of("grounds", MoneyFixture.GROUNDS));

        assertThat(fixture.page("/goals")).contains(path);
    }

    @Test
    void correctingOneFieldNeedsNoOtherField() {
        String id = fixture.organisation("ACADEMIA").path("id").asString();

        fixture.correct(200, "organisation", id, "kind", "MEDIA");

        assertThat(fixture.get("/api/actors/" + id).path("kind").asString()).isEqualTo("MEDIA");
    }

    private String refer(String need, String institution) {
        Map<String, Object> data = Map.of("institution", institution, "referredOn", fixture.today);
        return fixture.submit(201, "/api/needs/" + need + "/referrals", data)
                .path("id")
                .asString();
    }

    private void obtain(String referral, String institution, long amount) {
        fixture.submit(
                200,
                "/api/referrals/" + referral + "/edit",
                Map.of(
                        "outcome",
                        "OBTAINED",
                        "amount",
                        amount,
                        "institution",
                        institution,
                        "referredOn",
                        fixture.today));
    }

    private String need(String what) {
        Map<String, Object> data =
                Map.of("firm", firm, "what", what, "area", "MARKETS", "source", "VISIT", "saidOn", fixture.today);
        return fixture.submit(201, fixture.path() + "/needs", data).path("id").asString();
    }

    private String refer(String need) {
        Map<String, Object> data = Map.of("institution", "Banco del Norte", "referredOn", fixture.today);
        return fixture.submit(201, "/api/needs/" + need + "/referrals", data)
                .path("id")
                .asString();
    }

    private List<Difference> differences() {
        return check.in(Set.of(AuditStream.initiative(fixture.stage.initiative())), Set.of("need", "annulled-record"));
    }
}

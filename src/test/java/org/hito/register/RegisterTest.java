package org.hito.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** The rules that all registers share, tried on needs. */
@HitoTest
class RegisterTest {

    @Autowired
    ApplicationContext beans;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck check;

    private MoneyScene scene;
    private String firm;

    @BeforeEach
    void anInitiative() {
        scene = new MoneyScene(beans);
        firm = scene.firm("Telares");
    }

    @Test
    void aCorrectionDoesNotValidateAForgedValue() {
        String need = need("Vender en Panamá");
        jdbc.sql("UPDATE business_need SET what = 'Falsa' WHERE id = ?::uuid")
                .param(need)
                .update();

        scene.correct(200, "need", need, "what", "Falsa también");
        assertThat(differences())
                .extracting(Difference::field, Difference::trail)
                .containsExactly(tuple("what", "Vender en Panamá"));

        scene.correct(200, "need", need, "what", "Vender en Panamá");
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
        scene.annul(200, "need", restored);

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

        JsonNode refused = scene.annul(409, "need", need);
        assertThat(refused.at("/records/0/title").asString()).isEqualTo("Remisión: Banco del Norte");
        scene.annul(200, "referral", referral);
        scene.annul(200, "need", need);
    }

    @Test
    void onlyTheFieldsOfTheRecordCanBeCorrected() {
        String need = need("Capital de trabajo");

        assertThat(scene.correct(422, "need", need, "reached", "NO").toString()).contains("reached");
        scene.correct(422, "need", need, "what", " ");
        scene.correct(422, "need", need, "firm", UUID.randomUUID().toString());
        scene.api.call(
                403,
                scene.member("SECRETARY"),
                "POST /api/records/need/" + need + "/annul",
                Map.of("grounds", "Error"));
    }

    @Test
    void thePagesShowTheEarlierValueAndListWhatWasAnnulled() {
        String need = need("Vender en Panamá");
        String path = "/records/need/" + need;
        assertThat(scene.page("/needs/" + need)).contains(path + "/correct", path + "/annul", path + "#changes");
        scene.correct(200, "need", need, "what", "Vender en Chile", "firm", scene.firm("Hilos"));
        assertThat(scene.page(path)).contains("<del>Vender en Panamá</del>", "<del>Telares ", MoneyScene.GROUNDS);

        scene.send(302, path + "/annul", "grounds", "Duplicada");
        String list = "/initiatives/" + scene.stage.initiative() + "/annulled";
        assertThat(scene.page(list + "?type=need")).contains(path, "Vender en Chile", "Duplicada");
        assertThat(scene.page(list + "?type=letter")).doesNotContain(path);
        UUID adviser = scene.bean(CreationScene.class).adviser(scene.stage);
        scene.api.call(404, adviser, "GET /api" + path, null);
    }

    @Test
    void selectedRowsAreAnnulledOneByOne() {
        String free = need("Libre");
        String referred = need("Remitida");
        refer(referred);

        scene.send(422, "/records/need/annul", "id", free, "grounds", "");
        assertThat(scene.send(409, "/records/need/annul", "id", free, "id", referred, "grounds", "Prueba"))
                .contains("Registros anulados: 1", "Banco del Norte");
        assertThat(scene.get(scene.path() + "/needs").findValuesAsString("what"))
                .containsExactly("Remitida");
    }

    private String need(String what) {
        Map<String, Object> data =
                Map.of("firm", firm, "what", what, "area", "MARKETS", "source", "VISIT", "saidOn", scene.today);
        return scene.submit(201, scene.path() + "/needs", data).path("id").asString();
    }

    private String refer(String need) {
        Map<String, Object> data = Map.of("institution", "Banco del Norte", "referredOn", scene.today);
        return scene.submit(201, "/api/needs/" + need + "/referrals", data)
                .path("id")
                .asString();
    }

    private List<Difference> differences() {
        return check.in(Set.of(AuditStream.initiative(scene.stage.initiative())), Set.of("need", "annulled-record"));
    }
}

package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AuditedCommandsCheck;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class CouncilChangesTest extends AuditedCommandsCheck {

    private static final Map<String, String> GROUNDS = Map.of("grounds", "Lo decidió la junta directiva");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    Bodies bodies;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck records;

    private Api api;
    private UUID admin;

    @BeforeEach
    void connect() {
        api = new Api(mvc, as);
        admin = fixture.person("admin", "ADMINISTRATOR");
    }

    CouncilChangesTest() {
        super("body", "seat", "initiative");
    }

    @Test
    void theCommunityCouncilIsTheFirstCreatedUntilAnAdministratorChoosesAnother() {
        Stage stage = fixture.registered();
        UUID first = bodies.communityCouncil().orElseThrow();
        Community.Council trial = council("A " + UUID.randomUUID());
        assertThat(bodies.communityCouncil()).contains(first);
        String route = "PUT /api/community/PROMOTER_COUNCIL";
        Map<String, Object> choice = Map.of("value", trial.body(), "grounds", "Nuevo convenio");

        api.call(403, stage.director(), route, choice);
        api.call(400, admin, route, Map.of("value", UUID.randomUUID()));
        api.call(200, admin, route, choice);

        assertThat(bodies.communityCouncil()).contains(trial.body());
        assertThat(fixture.initiative(stage).body()).isNotEqualTo(trial.body());
        assertThat(api.page(trial.members().get(1), "/inbox")).contains("Nuevo convenio");
        assertThat(api.page(holder(first), "/inbox")).contains("Nuevo convenio");
        api.call(409, admin, "POST /api/bodies/" + trial.body() + "/retire", GROUNDS);
        api.setting(admin, "PROMOTER_COUNCIL", first.toString());
        api.call(200, admin, "POST /api/bodies/" + trial.body() + "/retire", GROUNDS);
        assertThat(api.page(admin, "/community"))
                .contains(bodies.get(trial.body()).name())
                .doesNotContain(trial.body().toString());
    }

    @Test
    void anInitiativeMovesWithReasonsButNotWhileAMatterIsPendingOrReturned() {
        Stage stage = fixture.registered();
        UUID before = fixture.initiative(stage).body();
        Community.Council other = council("Otro " + UUID.randomUUID());
        String route = "POST /api/initiatives/" + stage.initiative() + "/council";
        Map<String, Object> move = Map.of("council", other.body(), "grounds", "Cambió de subregión");
        api.call(403, stage.director(), route, move);
        api.call(404, fixture.person("stranger", "DIRECTOR"), route, move);
        api.call(422, admin, route, Map.of("council", other.body()));

        fixture.completeAllSteps(stage);
        api.call(409, admin, route, move);
        fixture.council(stage, Vote.RETURN);
        api.call(409, admin, route, move);
        api.call(
                409,
                admin,
                "POST /api/bodies",
                Map.of("kind", "PROMOTER_COUNCIL", "name", "Propio", "initiative", stage.initiative()));
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        api.call(204, admin, route, move);

        assertThat(fixture.initiative(stage).body()).isEqualTo(other.body());
        for (UUID notified : List.of(holder(before), other.members().get(0), stage.director())) {
            assertThat(api.page(notified, "/inbox")).contains("Cambió de subregión");
        }
    }

    @Test
    void aDecisionKeepsTheNamesThatTheCouncilAndItsSeatHad() {
        Community.Council council = council("Antiguo " + UUID.randomUUID());
        Stage stage = movedTo(council);
        String path = "/api/bodies/" + council.body();
        String seat = path + "/seats/" + council.seats().get(2);
        String name = bodies.get(council.body()).name();
        String institution = bodies.seats(council.body()).get(2).institution();
        fixture.completeAllSteps(stage);
        UUID round = fixture.openRound(stage).id();
        api.call(409, admin, "POST " + seat + "/retire", GROUNDS);
        fixture.council(stage, Vote.APPROVE);

        api.call(403, council.members().get(0), "POST " + path + "/rename", Map.of("name", "Nuevo"));
        api.call(200, admin, "POST " + path + "/rename", Map.of("name", "Nuevo nombre"));
        api.call(200, admin, "POST " + seat + "/rename", Map.of("institution", "Entidad corregida"));
        assertThat(api.get(admin, path).toString()).contains("Nuevo nombre", "Entidad corregida");
        assertThat(api.call(200, admin, "POST " + seat + "/retire", GROUNDS).path("seats"))
                .hasSize(2);

        assertThat(api.get(stage.director(), "/api/rounds/" + round).toString())
                .contains(name, institution)
                .doesNotContain("Nuevo nombre", "Entidad corregida");
        assertThat(api.get(stage.director(), "/api/decisions").toString())
                .contains(name)
                .doesNotContain("Nuevo nombre");
        assertThat(api.page(stage.director(), "/rounds/" + round)).contains(institution);
        assertThat(bodies.seatsOf(council.members().get(2))).isEmpty();
        api.call(
                201,
                admin,
                "POST " + path + "/seats",
                Map.of("position", "MEMBER", "institution", "Otra", "sector", "PUBLIC"));
    }

    @Test
    void aCouncilWithoutWorkIsRetiredAndCanBeReinstated() {
        Community.Council council = council("Prueba " + UUID.randomUUID());
        Stage stage = movedTo(council);
        String path = "POST /api/bodies/" + council.body();
        String move = "POST /api/initiatives/" + stage.initiative() + "/council";
        api.call(409, admin, path + "/retire", GROUNDS);
        api.call(
                204,
                admin,
                move,
                Map.of("council", bodies.communityCouncil().orElseThrow(), "grounds", "Era una prueba"));

        assertThat(api.call(200, admin, path + "/retire", GROUNDS)
                        .path("retiredOn")
                        .isString())
                .isTrue();

        assertThat(bodies.seatsOf(council.members().get(0))).isEmpty();
        api.call(422, admin, move, Map.of("council", council.body(), "grounds", "De vuelta"));
        api.call(409, admin, path + "/seats", Map.of("position", "MEMBER", "institution", "Otra", "sector", "PUBLIC"));
        assertThat(api.page(admin, "/bodies/" + council.body())).contains("Reactivar el consejo");
        assertThat(api.call(200, admin, path + "/reinstate", null)
                        .path("retiredOn")
                        .isNull())
                .isTrue();
    }

    @Test
    void theSubmissionWarnsIfTheCouncilCannotReachItsQuorum() {
        Community.Council council = council("Incompleto " + UUID.randomUUID());
        Stage stage = movedTo(council);
        fixture.workUntil(stage, "submit-milestone");
        String task = "/tasks/" + fixture.open(stage).get(0).id();
        assertThat(api.page(stage.director(), task)).doesNotContain("no puede alcanzar el quórum");

        council.members()
                .subList(0, 2)
                .forEach(it -> api.call(200, admin, "PATCH /api/people/" + it, Map.of("enabled", false)));

        assertThat(api.page(stage.director(), task))
                .contains("no puede alcanzar el quórum: solo un miembro puede votar y se necesitan 2 votos");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            council_body | id   | retired_on   | DATE '2020-02-02'
            council_body | id   | former_names | '[{"name":"Otro","until":"2030-01-01T00:00:00Z"}]'
            council_seat | body | retired_on   | DATE '2020-02-02'
            """)
    void aChangeWithoutAnAuditEntryIsDetected(String table, String key, String column, String value) {
        UUID body = council("Alterado " + UUID.randomUUID()).body();
        String update = "UPDATE " + table + " SET " + column + " = %s WHERE " + key + " = ?";

        jdbc.sql(update.formatted(value)).param(body).update();
        List<Difference> found = records.in(Set.of(), Set.of("body", "seat"));
        jdbc.sql(update.formatted("NULL")).param(body).update();

        assertThat(found).extracting(Difference::path).containsOnly("/bodies/" + body);
    }

    private Community.Council council(String name) {
        // The scene's own council is created first, so it is the community's.
        fixture.registered();
        return community.council(BodyKind.PROMOTER_COUNCIL, name, 3, CouncilRule.SIMPLE);
    }

    private Stage movedTo(Community.Council council) {
        Stage stage = fixture.registered();
        api.call(
                204,
                admin,
                "POST /api/initiatives/" + stage.initiative() + "/council",
                Map.of("council", council.body(), "grounds", "Prueba"));
        return stage;
    }

    private UUID holder(UUID body) {
        return bodies.seats(body).get(0).holder();
    }
}

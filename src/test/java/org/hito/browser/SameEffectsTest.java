package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.testing.Upgrades;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks that a rework and a correction have the same effects on participants, pledges and needs. */
@HitoTest
class SameEffectsTest {

    private static final String ACTORS = "identify-actors";
    private static final String COMMITMENTS = "record-commitments";

    enum Route {
        REWORK,
        CORRECTION
    }

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    Organisations organisations;

    @Autowired
    RecordCheck records;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JsonMapper json;

    private final String suffix = " " + UUID.randomUUID();
    private final String firm = "Envasadora" + suffix;
    private final String renamed = "Mieles del Altiplano" + suffix;
    private final String university = "Universidad" + suffix;
    private final String townHall = "Alcaldía" + suffix;
    private Stage stage;

    @BeforeEach
    void registerAnInitiative() {
        new Api(mvc, as).setting(fixture.person("admin", "ADMINISTRATOR"), "REGION", "Bello\nItagüí");
        stage = fixture.registered();
    }

    @AfterEach
    void theRecordsMatchTheAuditLog() {
        assertThat(records.compare())
                .filteredOn(it -> it.stream()
                        .equals(AuditStream.initiative(stage.initiative()).name()))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aRemovedUniversityLeavesAndARenamedFirmStaysOne(Route route) {
        answer(ACTORS, data -> {
            ArrayNode rows = actors(data, "Bello");
            IntStream.range(0, 16).forEach(it -> rows.add(firm("Taller " + it + suffix, "Bello")));
        });
        commit(townHall);
        UUID organisation = participant(firm).organisation();
        assertThat(names()).hasSize(19);

        FormTab page = page(route, ACTORS).type("actors[1].name", renamed);
        page.press("remove:actors[0]");
        assertThat(page.press("complete")).isEqualTo(302);

        assertThat(names()).hasSize(18).doesNotContain(university, firm);
        assertThat(participant(renamed).organisation()).isEqualTo(organisation);
    }

    @ParameterizedTest
    @EnumSource
    void aCorrectedMunicipalityAndChainLinkShowAmongTheParticipants(Route route) {
        listActors("Cali");
        commit(townHall);
        assertThat(participant(firm).standing()).isEqualTo(Standing.NOT_ADMITTED);

        FormTab page =
                page(route, ACTORS).type("actors[1].municipality", "Itagüí").type("actors[1].chainLink", "FINAL_GOODS");
        page.press("refresh");
        assertThat(page.text("form-fields")).contains("Elegible: 1");
        assertThat(page.press("complete")).isEqualTo(302);

        assertThat(Answer.of(mvc, 200, get(home() + "/actors").with(as.visitor(stage.director()))))
                .contains("Itagüí")
                .doesNotContain(">Cali<");
        assertThat(participant(firm).standing()).isEqualTo(Standing.PARTICIPANT);
        assertThat(organisations.known(participant(firm).organisation()).chainLinks())
                .containsExactly(ChainLink.FINAL_GOODS);
    }

    @Test
    void anAdmissionFollowsEveryCorrectionOfTheRow() {
        listActors("Bello");

        correct(ACTORS, it -> row(it, 1).put("municipality", "Cali"));
        assertThat(participant(firm).standing()).isEqualTo(Standing.NOT_ADMITTED);
        correct(ACTORS, it -> row(it, 1).put("municipality", "Bello").remove("chainLink"));
        assertThat(participant(firm).standing()).isEqualTo(Standing.TO_COMPLETE);
        assertThat(participant(firm).actor().chainLink()).isNull();
        correct(ACTORS, it -> row(it, 1).put("chainLink", "FINAL_GOODS"));
        assertThat(participant(firm).standing()).isEqualTo(Standing.PARTICIPANT);
        correct(ACTORS, it -> row(it, 1).put("kind", "ACADEMIA").retain("name", "kind"));
        assertThat(organisations.known(participant(firm).organisation()).kind()).isEqualTo(ActorKind.ACADEMIA);
        assertThat(api(200, get("/api" + home() + "/enrolments")).path("items")).isEmpty();
    }

    @Test
    void aListReplacesOnlyWhatItGaveARegisteredFirm() {
        send(
                201,
                "/api/actors",
                json.createObjectNode().put("name", firm).put("kind", "FIRM").put("municipality", "Bello"));
        listActors("Bello");

        correct(ACTORS, it -> row(it, 1).put("municipality", "Cali").put("chainLink", "FINAL_GOODS"));

        assertThat(organisations.known(participant(firm).organisation()))
                .extracting("municipality", "chainLinks")
                .containsExactly("Bello", List.of(ChainLink.FINAL_GOODS));
    }

    @ParameterizedTest
    @EnumSource
    void thePageAsksBeforeItRenamesAnOrganisationWithMoney(Route route) {
        listActors("Bello");
        commit(firm);

        FormTab page = page(route, ACTORS).type("actors[1].name", renamed);
        assertThat(page.press("complete")).isNotEqualTo(302);
        assertThat(page.value("_warned")).contains("la misma organización", firm, renamed);
        assertThat(names()).contains(firm);
        assertThat(page.press("anyway")).isEqualTo(302);

        assertThat(pledges())
                .extracting(it -> it.at("/organisation/name").asString())
                .containsExactly(renamed);
        assertThat(names()).containsExactlyInAnyOrder(university, renamed, townHall);
    }

    @ParameterizedTest
    @EnumSource
    void theApiAsksBeforeItRenamesAnOrganisationWithMoney(Route route) {
        listActors("Bello");
        commit(firm);
        Request request = request(route, ACTORS);
        row(request.data, 1).put("name", renamed);
        request.data.withArray("actors").remove(0);

        assertThat(send(409, request.path, request.data).path("codes")).hasToString("[\"ORGANISATION_RENAMED\"]");
        send(200, request.path + "?confirm=ORGANISATION_RENAMED", request.data);

        assertThat(pledges())
                .extracting(it -> it.at("/organisation/name").asString())
                .containsExactly(renamed);
        assertThat(names()).containsExactlyInAnyOrder(renamed, townHall);
    }

    @ParameterizedTest
    @EnumSource
    void aProgramRenamesARowByItsId(Route route) {
        listActors("Bello");
        commit(firm);
        UUID organisation = participant(firm).organisation();
        Request request = request(route, ACTORS);
        JsonNode ids = api(200, get(request.path.replace("/complete", "/form"))).at("/rowIds/actors");
        row(request.data, 1).put("name", renamed).put("municipality", "Itagüí").put("_id", "not an id");
        assertThat(send(422, request.path, request.data).toString()).contains("actors[1]._id");
        row(request.data, 1).set("_id", ids.get(1));

        assertThat(send(409, request.path, request.data).path("codes")).hasToString("[\"ORGANISATION_RENAMED\"]");
        send(200, request.path + "?confirm=ORGANISATION_RENAMED", request.data);

        assertThat(names()).containsExactlyInAnyOrder(university, renamed, townHall);
        assertThat(participant(renamed).organisation()).isEqualTo(organisation);
    }

    @ParameterizedTest
    @EnumSource
    void theApiAsksBeforeARowWithoutAnIdReplacesAnOrganisationWithMoney(Route route) {
        listActors("Bello");
        commit(firm);
        Request request = request(route, ACTORS);
        row(request.data, 1).put("name", renamed).put("municipality", "Itagüí");

        assertThat(send(409, request.path, request.data).path("codes")).hasToString("[\"ORGANISATION_NOT_RENAMED\"]");
        send(200, request.path + "?confirm=ORGANISATION_NOT_RENAMED", request.data);

        assertThat(names()).containsExactlyInAnyOrder(university, firm, renamed, townHall);
    }

    @Test
    void aNewRowWithTheFormerNameOfARenamedOneIsAnotherOrganisation() {
        listActors("Bello");
        UUID organisation = participant(firm).organisation();
        assertThat(page(Route.CORRECTION, ACTORS)
                        .type("actors[1].name", renamed)
                        .press("complete"))
                .isEqualTo(302);

        correct(ACTORS, it -> it.withArray("actors").add(firm(firm, "Cali")));

        assertThat(names()).containsExactlyInAnyOrder(university, townHall, renamed, firm);
        assertThat(participant(renamed).organisation()).isEqualTo(organisation);
        assertThat(participant(renamed).standing()).isEqualTo(Standing.PARTICIPANT);
        assertThat(participant(firm).standing()).isEqualTo(Standing.NOT_ADMITTED);
    }

    @Test
    void aFormerNameThatACommitmentUsesCanOnlyReturnToItsOwnRow() {
        listActors("Bello");
        commit(firm);
        Request request = request(Route.CORRECTION, ACTORS);
        row(request.data, 1).put("name", renamed);
        send(200, request.path + "?confirm=ORGANISATION_RENAMED", request.data);

        request.data.withArray("actors").add(firm(firm, "Cali"));
        assertThat(send(409, request.path, request.data).path("detail").asString())
                .contains("nombre anterior", renamed);
        correct(ACTORS, it -> row(it, 1).put("name", firm));

        assertThat(names()).containsExactlyInAnyOrder(university, townHall, firm);
        assertThat(pledges())
                .extracting(it -> it.at("/organisation/name").asString())
                .containsExactly(firm);
    }

    @Test
    void completingTheToDoOfTheUpgradeRemovesThoseThatWereLeftOut(@Autowired ApplicationContext context) {
        listActors("Bello");
        commit(townHall);
        correct(ACTORS, it -> it.withArray("actors").remove(0));
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        // Hito 0.6.0 kept it after a rework.
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    register.register(
                            stage.initiative(), List.of(OrganisationFacts.named(university, ActorKind.ACADEMIA)));
                    return university;
                }));
        Upgrades.repeat(
                context,
                context.getBean("outdatedParticipants", UpgradeStep.class).getClass());
        String todo = "/todos/"
                + api(200, get("/api" + home() + "/todos")).at("/items/0/id").asString() + "/complete";

        Answer.of(mvc, 403, post("/api" + todo).with(as.person(fixture.member(stage, "PROFESSIONAL"))));
        assertThat(Answer.of(mvc, 200, post(todo).with(as.visitor(stage.director()))))
                .contains("saldrán", university);
        assertThat(api(409, post("/api" + todo)).path("codes")).hasToString("[\"PARTICIPANTS_REMOVED\"]");
        assertThat(names()).contains(university);
        api(200, post("/api" + todo + "?confirm=PARTICIPANTS_REMOVED"));

        assertThat(names()).containsExactlyInAnyOrder(firm, townHall);
    }

    @Test
    void aListDoesNotRenameAnOrganisationThatAnotherInitiativeShares() {
        listActors("Bello");
        Stage first = stage;
        stage = fixture.registered();
        listActors("Bello");
        Stage second = stage;
        stage = first;
        commit(townHall);
        Request request = request(Route.CORRECTION, ACTORS);
        row(request.data, 2).put("name", renamed);

        assertThat(send(409, request.path, request.data).path("codes")).hasToString("[\"ORGANISATION_NOT_RENAMED\"]");
        send(200, request.path + "?confirm=ORGANISATION_NOT_RENAMED", request.data);

        assertThat(names()).containsExactlyInAnyOrder(university, firm, townHall, renamed);
        stage = second;
        assertThat(names()).containsExactlyInAnyOrder(university, firm, townHall);
    }

    @ParameterizedTest
    @EnumSource
    void anActorThatStayedForItsPledgeLeavesWithIt(Route route) {
        listActors("Bello");
        commit(townHall, university);
        correct(ACTORS, it -> it.withArray("actors").remove(0));
        assertThat(names()).contains(university);

        Request request = request(route, COMMITMENTS);
        request.data.withArray("commitments").remove(1);
        send(200, request.path, request.data);

        assertThat(names()).containsExactlyInAnyOrder(firm, townHall);
    }

    @ParameterizedTest
    @EnumSource
    void aPledgeCannotGoBelowItsReceipts(Route route) {
        listActors("Bello");
        commit(townHall);
        receive();
        Request request = request(route, COMMITMENTS);
        ((ObjectNode) request.data.at("/commitments/0")).put("amount", 500_000);

        assertThat(send(409, request.path, request.data).path("detail").asString())
                .contains(townHall, "1.000.000");
    }

    @ParameterizedTest
    @EnumSource
    void aWithdrawnPledgeIsNotPledgedAgain(Route route) {
        listActors("Bello");
        commit(townHall);
        api(
                200,
                post("/api/contributions/" + pledges().get(0).path("id").asString() + "/withdraw")
                        .contentType("application/json")
                        .content("{\"grounds\":\"Cambió su junta\"}"));

        Request request = request(route, COMMITMENTS);
        request.data.withArray("commitments").add(money(firm));
        send(200, request.path, request.data);

        assertThat(pledges())
                .extracting(it -> it.at("/organisation/name").asString())
                .containsExactly(firm);
    }

    @ParameterizedTest
    @EnumSource
    void aPledgeWithReceiptsFollowsTheCorrectedKindOfItsActor(Route route) {
        listActors("Bello");
        commit(townHall);
        receive();

        Request request = request(route, ACTORS);
        row(request.data, 2).put("kind", "PUBLIC_REGIONAL");
        send(200, request.path, request.data);

        assertThat(pledges())
                .extracting(
                        it -> it.path("source").asString(),
                        it -> it.path("amount").asInt())
                .containsExactly(tuple("REGIONAL", 5_000_000));
    }

    @Test
    void aBeneficiaryThatIsLeftOutLeavesWithItsNeedUnlessItIsAnActor() {
        listActors("Bello");
        commit(townHall);
        for (int milestone = 1; milestone <= 3; milestone++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        answer("link-beneficiaries", data -> {
            ArrayNode rows = data.putArray("beneficiaries");
            rows.addObject().put("name", "Taller" + suffix);
            rows.addObject().put("name", firm).put("municipality", "Itagüí");
            rows.addObject().put("name", renamed).put("need", "Un sello de origen");
        });

        correct(
                "link-beneficiaries",
                it -> it.withArray("beneficiaries")
                        .removeIf(row -> !row.path("name").asString().startsWith("Taller")));

        assertThat(names()).contains("Taller" + suffix).doesNotContain(renamed);
        assertThat(participant(firm).actor().municipality()).isEqualTo("Bello");
    }

    @Test
    void whatAFirmNeedsForItsAdmissionIsNotCalledOptional() {
        fixture.workUntil(stage, ACTORS);

        String fields = new FormTab(mvc, as.visitor(stage.director()), task()).text("form-fields");

        assertThat(fields)
                .contains("Eslabón de la cadena", "no se admite sin este dato")
                .doesNotContainPattern("(Eslabón de la cadena|Municipio) ?\\(opcional\\)");
    }

    private record Request(String path, ObjectNode data) {}

    private Request request(Route route, String step) {
        String path = "/api" + open(route, step);
        boolean rework = route == Route.REWORK;
        ObjectNode data =
                (ObjectNode) api(200, get(rework ? path + "/form" : path)).path("data");
        return new Request(rework ? path + "/complete" : path, data);
    }

    private FormTab page(Route route, String step) {
        return new FormTab(mvc, as.visitor(stage.director()), open(route, step));
    }

    private String open(Route route, String step) {
        if (route == Route.CORRECTION) {
            return home() + "/dossier/" + step + "/correction";
        }
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);
        fixture.workOn(stage, "answer-remarks", data -> data.putArray("reopen").add(step));
        return task();
    }

    private String task() {
        return "/tasks/" + fixture.open(stage).get(0).id();
    }

    private void correct(String step, Consumer<ObjectNode> change) {
        Request request = request(Route.CORRECTION, step);
        change.accept(request.data);
        send(200, request.path, request.data);
    }

    private void answer(String step, Consumer<ObjectNode> change) {
        fixture.workUntil(stage, step);
        fixture.workOn(stage, step, change);
    }

    private void listActors(String municipality) {
        answer(ACTORS, data -> actors(data, municipality));
    }

    private ArrayNode actors(ObjectNode data, String municipality) {
        ArrayNode rows = data.putArray("actors");
        rows.addObject().put("name", university).put("kind", "ACADEMIA");
        rows.add(firm(firm, municipality));
        rows.addObject().put("name", townHall).put("kind", "PUBLIC_LOCAL");
        return rows;
    }

    private ObjectNode firm(String name, String municipality) {
        return json.createObjectNode()
                .put("name", name)
                .put("kind", "FIRM")
                .put("municipality", municipality)
                .put("chainLink", "MACHINERY")
                .put("constituted", true);
    }

    private void commit(String... actors) {
        answer(COMMITMENTS, data -> {
            data.remove("bottlenecks");
            data.putArray("commitments")
                    .addAll(List.of(actors).stream().map(this::money).toList());
        });
    }

    private ObjectNode money(String actor) {
        return json.createObjectNode()
                .put("actor", actor)
                .put("kindOfCommitment", "MONEY")
                .put("description", "Aporte al arranque")
                .put("amount", 5_000_000)
                .put("currency", "COP")
                .put("signatory", "Gerencia")
                .put("until", TestClock.today().plusYears(1).toString());
    }

    private void receive() {
        send(
                200,
                "/api/contributions/" + pledges().get(0).path("id").asString() + "/receipts",
                json.createObjectNode()
                        .put("day", TestClock.today().toString())
                        .put("amount", 1_000_000)
                        .put("concept", "Primer giro"));
    }

    private List<JsonNode> pledges() {
        return api(200, get("/api/contributions?initiative=" + stage.initiative()))
                .path("items")
                .valueStream()
                .filter(it -> !it.path("status").asString().equals("WITHDRAWN"))
                .toList();
    }

    private static ObjectNode row(ObjectNode data, int index) {
        return (ObjectNode) data.path("actors").path(index);
    }

    private List<String> names() {
        return register.of(stage.initiative()).stream()
                .map(it -> it.actor().name())
                .toList();
    }

    private RegisteredParticipant participant(String name) {
        return register.of(stage.initiative()).stream()
                .filter(it -> it.actor().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String home() {
        return "/initiatives/" + stage.initiative();
    }

    private JsonNode send(int status, String path, ObjectNode data) {
        String body = json.createObjectNode().set("data", data).toString();
        return api(status, post(path).contentType("application/json").content(body));
    }

    private JsonNode api(int status, MockHttpServletRequestBuilder request) {
        return json.readTree(Answer.of(mvc, status, request.with(as.person(stage.director()))));
    }
}

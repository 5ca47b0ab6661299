package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.finance.MoneyFixture;
import org.hito.finance.contribution.Contributions;
import org.hito.form.RowIds;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.prefill.EarlierAnswers;
import org.hito.workflow.task.answer.FormEntries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Facts carry forward on pages without script, and a carried row stays the same row. */
@HitoTest
class CarriedRowsTest {

    private static final String PLAN = "plan-actions";
    private static final String PRIORITIES = "prioritise-activities";
    private static final String SCHEDULE = "schedule-activities";
    private static final String MAP = "map-cluster";

    @Autowired
    ApplicationContext context;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    FormEntries entries;

    @Autowired
    Contributions contributions;

    @Autowired
    ParticipantRegister register;

    @Autowired
    EarlierAnswers earlierAnswers;

    @Autowired
    DeployedForms forms;

    private MoneyFixture money;
    private Stage stage;

    @BeforeEach
    void register() {
        money = new MoneyFixture(context);
        stage = money.stage;
    }

    @Test
    void anActionKeepsItsAxisAndOneThatMatchesNothingIsAskedAbout() {
        reach(PLAN);
        creation.workOn(stage, PLAN, data -> {
            copyRow(data, "actions").put("action", "Feria").put("axis", "INNOVATION");
            copyRow(data, "actions").put("action", "Taller").put("axis", "BUSINESS_DEVELOPMENT");
            data.withArray("actions").remove(0);
        });
        reach(PRIORITIES);
        assertThat(apiData(PRIORITIES).path("priorities").findValuesAsString("activity"))
                .containsExactly("Feria", "Taller");
        assertThat(new StepsClient(money.api, stage).data(PRIORITIES).toString())
                .contains("Feria", "Taller")
                .doesNotContain(RowIds.KEY);

        FormTab priorities = task(PRIORITIES).type("priorities[0].activity", "Muestra comercial");
        priorities.press("down:priorities[0]");
        complete(priorities);
        assertThat(stored(PRIORITIES).path("priorities").findValuesAsString("rank"))
                .containsExactly("1", "2");

        FormTab schedule = task(SCHEDULE);
        assertThat(schedule.value("activities[1].deliverable"))
                .isEqualTo(stored(PLAN).at("/actions/0/deliverable").asString());
        schedule.type("_pasted.activities", "Acción\tUnidad\nFeria\tcitas").press("refresh");
        assertThat(schedule.value("activities[1].unit")).isEqualTo("citas");
        schedule.type("activities[1].activity", "Muestra internacional").press("add:activities");
        complete(schedule.type("activities[2].activity", "Algo nuevo").answer());
        reach("plan-year");

        FormTab year = task("plan-year");
        assertThat(IntStream.range(0, 3).mapToObj(it -> year.value("actions[" + it + "].axis")))
                .containsExactly("BUSINESS_DEVELOPMENT", "INNOVATION", "");
        assertThat(apiData("plan-year").at("/actions/2").has("axis")).isFalse();
    }

    @Test
    void aRewordedRowReplacesThePartlyPaidPledgeThatItCameFrom() {
        reach("record-commitments");
        creation.workOn(stage, "record-commitments", data -> {
            pledge(data, "Arranque", 120);
            pledge(data, "Misión", 30);
        });
        money.receive(
                contributions.of(stage.initiative()).stream()
                        .filter(it -> it.purpose().equals("Misión"))
                        .findFirst()
                        .orElseThrow()
                        .id()
                        .toString(),
                20);
        reach("secure-resources");

        FormTab resources = task("secure-resources");
        resources.press(
                "remove:cash[%d]".formatted(resources.value("cash[0].purpose").equals("Misión") ? 1 : 0));
        resources.type("cash[0].purpose", "Viaje a Corea").type("cash[0].amount", "110");
        complete(resources.type("cash[0].status", "SIGNED"));
        assertThat(pledges()).containsExactlyInAnyOrder("Arranque 120/0", "Viaje a Corea 110/20");

        FormTab correction = correction("secure-resources");
        assertThat(correction.text("form-fields")).contains("Agregar de pasos anteriores (1)", "Arranque");
        assertThat(correction.type("cash[0].purpose", "Rueda de negocios").press("complete"))
                .isEqualTo(302);
        assertThat(pledges()).containsExactlyInAnyOrder("Arranque 120/0", "Rueda de negocios 110/20");
        assertThat(money.differences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void aPledgeIsCarriedWithTheTermsThatItHasToday(int received) {
        reach("record-commitments");
        creation.workOn(stage, "record-commitments", data -> pledge(data, "Arranque", 120));
        String pledge = contributions.of(stage.initiative()).get(0).id().toString();
        if (received > 0) {
            money.receive(pledge, received);
        }
        money.writeOff(200, pledge, 20);
        reach("secure-resources");

        complete(task("secure-resources").type("cash[0].status", "SIGNED"));

        assertThat(pledges()).containsExactly("Arranque 100/" + received);
    }

    @Test
    void aCarriedPledgeThatGetsAnotherContributorIsAskedAbout() {
        reach("record-commitments");
        creation.workOn(stage, "record-commitments", data -> pledge(data, "Arranque", 120));
        reach("secure-resources");

        FormTab resources = task("secure-resources").type("cash[0].contributor", "Otra entidad");

        assertThat(resources.answer().press("complete")).isEqualTo(200);
        assertThat(resources.value("_warned")).contains("Arranque", "contarán las dos");
    }

    @Test
    void rowsThatASourceGainsAreOfferedAndOverwriteNothing() {
        reach("identify-markets");
        FormTab markets = task("identify-markets").type("markets[0].market", "Corea");
        markets.autosave();
        FormTab narrative = tab(stage.director(), home() + "/steps/write-narrative/draft");
        assertThat(narrative.value("segments[0].market")).isEmpty();
        assertThat(narrative.text("form-fields")).contains("(borrador)");

        narrative
                .type("_carry.segments", narrative.option("_carry.segments", "Corea"))
                .press("carry:segments");
        narrative.type("segments[0].market", "Corea del Sur").press("draft");
        complete(markets.answer());
        FormTab correction = correction("identify-markets");
        correction
                .type("markets[0].market", "Seúl")
                .type("_pasted.markets", "Noruega")
                .press("complete");
        assertThat(correction.press("complete")).isEqualTo(302);

        narrative.open(home() + "/steps/write-narrative/draft");
        assertThat(narrative.value("segments[0].market")).isEqualTo("Corea del Sur");
        assertThat(narrative.text("form-fields"))
                .contains("Una fila viene de", "Agregar de pasos anteriores (1)", "Noruega")
                .doesNotContain("Seúl");
        assertThat(narrative.text("draft-review")).contains("Corea del Sur", "Seúl");
    }

    @Test
    void readingAPasteAgainKeepsTheRowsThatWereTickedWithIt() {
        reach("identify-markets");
        complete(task("identify-markets").type("markets[0].market", "Corea").answer());
        FormTab narrative = tab(stage.director(), home() + "/steps/write-narrative/draft");
        narrative
                .type("_carry.segments", narrative.option("_carry.segments", "Corea"))
                .type("_pasted.segments", "Tostadores\tNoruega")
                .press("import:segments");

        narrative.press("reread:segments");
        narrative.press("reread:segments");

        assertThat(List.of(narrative.value("segments[0].market"), narrative.value("segments[1].market")))
                .containsExactly("Corea", "Noruega");
    }

    @Test
    void thoseWhoAttendedAWorkshopAreOfferedAndNotPrefilled() {
        String event = money.submit(
                        201,
                        money.path() + "/encounters/held",
                        Map.of(
                                "kind",
                                "WORKSHOP",
                                "name",
                                "Taller de la miel",
                                "purpose",
                                "Oír",
                                "firstDay",
                                money.today.minusDays(3),
                                "place",
                                "Salón 2",
                                "agenda",
                                "La cadena",
                                "others",
                                List.of(
                                        Map.of("name", "Panal Dorado"),
                                        Map.of("name", "Apiario Luna"),
                                        Map.of("name", "Cera Ausente"))))
                .path("id")
                .asString();
        money.post(
                200,
                "/api/encounters/" + event + "/guests",
                Map.of("marks", List.of(Map.of("name", "Cera Ausente", "came", false))));

        reach("convene-actors");
        assertThat(apiData("convene-actors").toString()).doesNotContain("Taller de la miel");
        FormTab meetings = task("convene-actors");
        meetings.type("_carry.meetings", meetings.option("_carry.meetings", "Taller de la miel"))
                .press("carry:meetings");
        complete(meetings);
        JsonNode meeting = stored("convene-actors").at("/meetings/0");
        assertThat(Stream.of("theme", "heldOn", "place", "kind", "people")
                        .map(it -> meeting.path(it).asString()))
                .containsExactly(
                        "Taller de la miel",
                        money.today.minusDays(3).toString(),
                        "Salón 2",
                        "WORKSHOP",
                        "Apiario Luna\nPanal Dorado");

        assertAttendeesOffered("identify-critical-activities", "participants");
        assertAttendeesOffered("validate-activity", "businessPeople");
    }

    private void assertAttendeesOffered(String step, String list) {
        reach(step);
        assertThat(apiData(step).toString()).doesNotContain("Panal Dorado");
        FormTab tab = task(step);
        assertThat(tab.text("form-fields"))
                .contains("Asistencia a talleres y eventos", "Apiario Luna")
                .doesNotContain("Cera Ausente");
        tab.type("_carry." + list, tab.option("_carry." + list, "Panal Dorado")).press("carry:" + list);
        assertThat(tab.value(list + "[0].firm")).isEqualTo("Panal Dorado");
    }

    @Test
    void readingAPasteAgainTicksTheSameBoxes() {
        reach("identify-actors");
        FormTab actors = task("identify-actors");
        actors.type("_pasted.actors", "Mieles del Sur")
                .type("_tick.actors", "constituted")
                .press("import:actors");
        assertThat(actors.value("actors[0].constituted")).isEqualTo("true");

        actors.press("reread:actors");
        actors.press("reread:actors");

        assertThat(actors.value("actors[0].constituted")).isEqualTo("true");
    }

    @Test
    void aConnectionFollowsItsComponentAndThePageRefusesTwoOfOneName() {
        reach(MAP);
        FormTab map = task(MAP);
        map.type("_pasted.components", "Café tostado\tInsumo\nFincas\tInsumo").press("refresh");
        map.type("_pasted.links", "Fincas\tcafe tostado\nVivero\tFincas\nVivero\tCafé tostado")
                .press("refresh");
        assertThat(map.text("form-fields")).containsOnlyOnce("«Vivero» no es una opción de «De» (2 filas)");

        map.type("_meant.links.from", map.option("links[0].from", "Fincas")).press("settle:links");
        assertThat(map.type("components[0].name", "FINCAS.").answer().press("complete"))
                .isEqualTo(422);
        assertThat(map.text("form-errors")).contains("Otra fila tiene este nombre");

        complete(map.type("components[0].name", "Café molido").type("components[1].name", "Cultivos"));
        assertThat(stored(MAP).at("/links/0/to").asString()).isEqualTo("Café molido");
    }

    @Test
    void theApiRefusesTwoComponentsOfOneNameAndAConnectionToNothing() throws Exception {
        reach(MAP);
        List<Map<String, String>> components = Stream.of("Fincas", "fincas")
                .map(it -> Map.of("name", it, "role", "INPUT", "state", "AS_IS", "presence", "LOW"))
                .toList();
        Map<String, Object> data = Map.of(
                "components",
                components,
                "links",
                List.of(Map.of("from", "Fincas", "to", "Puerto", "strength", "LOW")));

        MockHttpServletResponse response = mvc.perform(post("/api" + path(MAP) + "/complete")
                        .with(as.person(stage.director()))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(JsonMapper.shared().writeValueAsString(Map.of("data", data))))
                .andReturn()
                .getResponse();

        assertThat(response.getStatus()).isEqualTo(422);
        JsonNode errors =
                JsonMapper.shared().readTree(response.getContentAsByteArray()).path("errors");
        assertThat(errors.findValuesAsString("field")).containsExactlyInAnyOrder("components[1].name", "links[0].to");
        assertThat(errors.toString()).contains("Otra fila tiene este nombre", "«Puerto» no está en la lista");
    }

    @Test
    void aPastedChoiceThatIsUnknownKeepsTheRestOfItsRowUntilItIsAnswered() {
        reach("record-commitments");
        FormTab tab = task("record-commitments");

        tab.type("_pasted.commitments", "Actor\tTipo de compromiso\tMonto\nAlcaldía\tPlata\t5.000")
                .press("refresh");
        tab.press("draft");
        tab.type("_meant.commitments.kindOfCommitment", "MONEY").press("settle:commitments");

        assertThat(tab.value("commitments[0].kindOfCommitment")).isEqualTo("MONEY");
        assertThat(tab.value("commitments[0].amount")).isEqualTo("5.000");
    }

    @Test
    void anActorThatIsMovedAndRenamedInOneCorrectionStaysTheSameOrganisation() {
        String name = "Hilos " + UUID.randomUUID();
        reach("identify-actors");
        FormTab actors = task("identify-actors");
        actors.type("_pasted.actors", name + "\nTelas " + UUID.randomUUID()).press("refresh");
        complete(actors);
        UUID organisation = register.resolve(stage.initiative(), name).orElseThrow();

        FormTab correction = correction("identify-actors").type("actors[0].name", name + " del Sur");
        correction.press("down:actors[0]");
        assertThat(correction.press("complete")).isEqualTo(302);

        assertThat(register.resolve(stage.initiative(), name + " del Sur")).contains(organisation);
        assertThat(register.of(stage.initiative())).hasSize(2);
    }

    @Test
    void onlyTheTeamIsOfferedDraftsAndParticipants() {
        reach("convene-actors");
        new StepsClient(money.api, stage)
                .draft("benchmark-experiences", Map.of("experiences", List.of(Map.of("name", "Sonoma"))));
        Function<UUID, List<String>> offered = person -> creation.as(
                person,
                () -> Stream.of("benchmark-experiences.experiences.name", "participants.organisations.name")
                        .flatMap(it -> earlierAnswers
                                .of(
                                        stage.initiative(),
                                        forms.latest("convene-actors").schema(),
                                        form -> form)
                                .texts(it)
                                .stream())
                        .toList());

        assertThat(offered.apply(creation.member(stage, "PROFESSIONAL")))
                .contains("Sonoma")
                .hasSizeGreaterThan(1);
        assertThat(offered.apply(creation.adviser(stage))).isEmpty();
    }

    @Test
    void aPasteCanBeReadAgainAndUndone() {
        FormTab tab = task("formulate-hypothesis").type("products[0].product", "Miel");
        tab.type("_pasted.products", "Hoteles\tCera").press("refresh");

        tab.type("_column.products", "buyer", "product").press("reread:products");
        assertThat(List.of(
                        tab.value("products[1].product"),
                        tab.value("products[1].buyer"),
                        tab.value("products[2].product")))
                .containsExactly("Cera", "Hoteles", "");

        tab.press("undo:products");
        assertThat(tab.value("products[0].product")).isEqualTo("Miel");
        assertThat(tab.fields()).doesNotContainKey("products[1].product");
        assertThat(tab.type("_before.products", "[{").press("undo:products")).isEqualTo(200);
        assertThat(tab.value("products[0].product")).isEqualTo("Miel");
    }

    @Test
    void aValueThatTheAnswerAboutAChoiceHidesIsNamed() {
        reach("record-commitments");
        FormTab tab = task("record-commitments");
        tab.type("_pasted.commitments", "Actor\tTipo de compromiso\tMonto\nAlcaldía\tEspecie\t5.000")
                .press("refresh");

        assertThat(tab.type("_meant.commitments.kindOfCommitment", "KNOW_HOW").press("complete"))
                .isEqualTo(200);

        assertThat(tab.text("form-fields")).contains("Fila 1: «Monto» no aplica con esa opción, y se descartó «5.000»");
    }

    @Test
    void aPastedNameThatAnEarlierStepHasBringsItsOtherValues() {
        reach("identify-actors");
        FormTab actors = task("identify-actors");
        actors.type("_pasted.actors", "Universidad del Norte\tACADEMIA").press("refresh");
        complete(actors);
        reach("assess-institutions");

        FormTab institutions = task("assess-institutions");
        institutions.type("_pasted.institutions", "universidad del norte").press("refresh");

        assertThat(institutions.value("institutions[0].kind")).isEqualTo("ACADEMIA");
    }

    private void reach(String step) {
        for (int i = 0; i < 60 && !creation.openSteps(stage).contains(step); i++) {
            if (creation.openSteps(stage).isEmpty()) {
                creation.council(stage, Vote.APPROVE);
            } else {
                creation.work(stage);
            }
        }
    }

    private static ObjectNode copyRow(ObjectNode data, String list) {
        return data.withArray(list).addObject().setAll((ObjectNode) data.at("/" + list + "/0"));
    }

    private static void pledge(ObjectNode data, String purpose, int amount) {
        copyRow(data, "commitments")
                .put("kindOfCommitment", "MONEY")
                .put("description", purpose)
                .put("amount", amount)
                .put("currency", "COP")
                .remove("hoursPerMonth");
    }

    private List<String> pledges() {
        return contributions.of(stage.initiative()).stream()
                .map(it -> "%s %d/%d"
                        .formatted(
                                it.purpose(),
                                it.pledged().intValue(),
                                it.received().intValue()))
                .toList();
    }

    private static void complete(FormTab tab) {
        int status = tab.answer().press("complete");
        assertThat(status).as(tab.text("form-errors") + tab.value("_warned")).isEqualTo(302);
    }

    private FormTab task(String step) {
        return tab(stage.director(), path(step));
    }

    private FormTab correction(String step) {
        return tab(stage.director(), home() + "/dossier/" + step + "/correction");
    }

    private FormTab tab(UUID person, String path) {
        return new FormTab(mvc, as.visitor(person), path);
    }

    private String home() {
        return "/initiatives/" + stage.initiative();
    }

    private String path(String step) {
        return creation.open(stage).stream()
                .filter(it -> it.definition().equals(step))
                .map(it -> "/tasks/" + it.id())
                .findFirst()
                .orElseThrow();
    }

    private JsonNode apiData(String step) {
        return money.api.get(stage.director(), "/api" + path(step) + "/form").path("data");
    }

    private JsonNode stored(String form) {
        return entries.newest(stage.initiative(), form).orElseThrow().data();
    }
}

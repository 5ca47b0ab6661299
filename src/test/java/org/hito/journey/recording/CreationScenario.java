package org.hito.journey.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.recording.Chamber.find;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.json;
import static org.hito.journey.recording.Chamber.today;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Leaves initiatives at every kind of step of the four phases. */
record CreationScenario(Chamber chamber) {

    private static final String RETURN = "{vote: 'RETURN', grounds: 'Faltan las cifras de exportación'}";

    /** One of each kind that the check of phase I asks for. */
    private static final String ACTORS = """
            {actors: [
              {name: 'Comercializadora El Guadual', kind: 'FIRM', chainLink: 'FINAL_GOODS', constituted: true},
              {name: 'Gobernación de Altamira', kind: 'PUBLIC_REGIONAL'},
              {name: 'Universidad de Altamira', kind: 'ACADEMIA'},
              {name: 'Corporación Impulso Rural', kind: 'SUPPORT_PRIVATE'}]}
            """;

    /** The second connection lacks the accent of "Café tostado". */
    private static final String MAP = """
            {components: [
              {name: 'Café pergamino', role: 'INPUT', state: 'AS_IS', presence: 'HIGH'},
              {name: 'Laboratorio de catación', role: 'SUPPORT', state: 'SHOULD_BE', presence: 'LOW'},
              {name: 'Café tostado', role: 'OUTPUT', state: 'AS_IS', presence: 'LOW'}],
             links: [
              {from: 'Laboratorio de catación', to: 'Café pergamino', nature: 'SERVICES', strength: 'LOW'},
              {from: 'Café pergamino', to: 'Cafe tostado', nature: 'GOODS', strength: 'HIGH'}]}
            """;

    void play() {
        phasesThatTheUpgradeTestsFinish();
        broughtIn();
        taskDraft();
        openJustification();
        openSubmission();
        openVote();
        objectedPhoneVote();
        openRework();
        misspeltMap();
        placeholderSeatsAndUnlistedPledge();
        phaseFour();
    }

    /** {@code ReleasedData} continues these. */
    private void phasesThatTheUpgradeTestsFinish() {
        String first = chamber.register("Agroindustria", 0);
        chamber.register("Cafés Especiales", 1);
        chamber.register("Industrias Creativas", 2);
        chamber.register("Logística", 3);
        String returned = chamber.register("Moda Infantil", 0);
        chamber.submit(returned);
        chamber.vote(returned, RETURN);
        chamber.answer(chamber.initiative("Medicina"), "answer-remarks", "{}");

        String path = "/api/initiatives/" + first + "/dossier/register-initiative/correction";
        ObjectNode data = (ObjectNode) chamber.get("director", path).path("data");
        data.remove(List.of("plannedM1", "plannedM2", "plannedM3", "plannedM4", "professional", "secretary"));
        data.put("opportunity", "Vender frutas procesadas en tres países vecinos");
        data.put("correctionGrounds", "El estudio nombra otros mercados");
        chamber.client().post("director", path, Map.of("data", data)).must(200);
    }

    /** It came in at its third phase, and its council has not confirmed it yet. */
    private void broughtIn() {
        chamber.start("bring-in-initiative", "/api/initiatives/brought-in", """
                {name: 'Flores del Oriente', phase: 'STRUCTURING',
                 decidedM1: '2024-03-11', decidedByM1: 'Junta de la Cámara del Sur', decidedM2: '2025-06-02'}
                """);
    }

    private void taskDraft() {
        String initiative = chamber.name("taskDraftInitiative", chamber.register("Panela del Nordeste", 0));
        String task = chamber.name("taskDraft", id(chamber.workUntil(initiative, "formulate-hypothesis")));
        String file = chamber.name("taskDraftFile", chamber.upload("director", initiative, "estudio de la panela.pdf"));
        String draft = """
                {data: {
                  hypothesis: 'La panela pulverizada puede venderse en Europa.',
                  products: [{product: 'Panela pulverizada', buyer: 'Tiendas orgánicas'}, {product: 'Miel de caña'}],
                  analyses: [{title: 'Estudio de la panela', finding: 'La demanda crece.', document: ['%s']}]}}
                """;
        chamber.client()
                .put("director", "/api/tasks/" + task + "/draft", json(draft.formatted(file)))
                .must(204);
    }

    /** The participants lack a university and a support institution. */
    private void openJustification() {
        String initiative = chamber.name("openJustification", chamber.register("Lulo de Urrao", 0));
        ObjectNode actors = json(ACTORS);
        actors.withArrayProperty("actors")
                .removeIf(it -> it.path("kind").asString().matches("ACADEMIA|SUPPORT.*"));
        mobilise(initiative, actors.toString());
        assertThat(openSteps(initiative)).containsExactly("justify-gaps");
    }

    private void openSubmission() {
        chamber.name("openSubmission", withoutGaps("Trucha de Jardín"));
    }

    /** The chair has approved, and one member has approved with a condition. */
    private void openVote() {
        String initiative = chamber.name("openVoteInitiative", withoutGaps("Banano de Urabá"));
        chamber.submit(initiative);
        chamber.name("openVote", chamber.player().newestRound(initiative));
        chamber.work("chair", initiative, "{vote: 'APPROVE'}");
        chamber.work(
                "council1",
                initiative,
                "{vote: 'APPROVE_WITH_CONDITIONS', conditions: [{text: 'Vincular al puerto', due: '%s'}]}"
                        .formatted(today().plusDays(90)));
    }

    /** The secretary has recorded two votes by phone, and one member has objected to theirs. */
    private void objectedPhoneVote() {
        String initiative = chamber.name("phoneVoteInitiative", withoutGaps("Fique de San Vicente"));
        chamber.submit(initiative);
        String round =
                "/api/rounds/" + chamber.name("phoneVote", chamber.player().newestRound(initiative));
        for (String member : List.of("council2", "council3")) {
            String seat = find(chamber.get(member, round).path("roll"), "/mine", "true")
                    .path("seat")
                    .asString();
            chamber.post("secretary", round + "/phoned-votes", "{seat: '%s', vote: 'APPROVE'}".formatted(seat), 200);
        }
        chamber.post("council2", round + "/phoned-votes/objection", "{grounds: 'Pedí devolverlo'}", 200);
    }

    /** The council has returned the milestone, and the director has reopened two steps. */
    private void openRework() {
        String initiative = chamber.name("openRework", withoutGaps("Cítricos del Cauca"));
        chamber.submit(initiative);
        chamber.work("chair", initiative, "{vote: 'RETURN', grounds: 'La hipótesis no nombra un mercado'}");
        chamber.work("council1", initiative, "{vote: 'RETURN', grounds: 'Faltan los viveros entre los actores'}");
        chamber.vote(initiative, RETURN);
        chamber.answer(initiative, "answer-remarks", "{reopen: ['formulate-hypothesis', 'identify-actors']}");
        assertThat(openSteps(initiative)).hasSize(2);
    }

    private void misspeltMap() {
        String initiative = chamber.name("misspeltMap", withoutGaps("Tostadores de Andes"));
        chamber.passMilestone(initiative);
        chamber.answer(initiative, "map-cluster", MAP);
    }

    /** Phase III lists only the office that the regional government lends, and keeps the proposed advisory seats. */
    private void placeholderSeatsAndUnlistedPledge() {
        String initiative = chamber.name("placeholderSeats", withoutGaps("Café de Occidente"));
        JsonNode pledges = chamber.get("director", "/api/initiatives/" + initiative + "/funding")
                .path("contributions");
        chamber.name("unlistedPledge", id(find(pledges, "/organisation/name", "Gobernación de Altamira")));
        chamber.passMilestone(initiative);
        chamber.answer(initiative, "map-cluster", MAP);
        chamber.passMilestone(initiative);
        chamber.answer(initiative, "secure-resources", """
                {cash: [{contributor: 'Comercializadora El Guadual', source: 'PRIVATE', amount: 30000000, currency: 'COP',
                         status: 'SIGNED', until: '%1$s', purpose: 'Operación'}],
                 inKind: [{contributor: 'Gobernación de Altamira', source: 'REGIONAL', kind: 'SPACE', estimatedValue: 18000000,
                           description: 'Una oficina', status: 'SIGNED', until: '%1$s'}],
                 yearlyBudget: 150000000, yearsCovered: 1}
                """.formatted(today().plusYears(1)));
        chamber.answer(initiative, "design-organisation", "{}");
    }

    private void phaseFour() {
        String initiative = chamber.name("phaseFour", chamber.register("Guadua del Suroeste", 3));
        chamber.workUntil(initiative, "schedule-activities");
    }

    /** Returns an initiative whose first submission is open, and needs no justification. */
    private String withoutGaps(String name) {
        String initiative = chamber.register(name, 0);
        mobilise(initiative, ACTORS);
        assertThat(openSteps(initiative)).containsExactly("submit-milestone");
        return initiative;
    }

    private void mobilise(String initiative, String actors) {
        chamber.answer(initiative, "identify-actors", actors);
        chamber.answer(initiative, "record-commitments", """
                {commitments: [
                  {actor: 'Gobernación de Altamira', kindOfCommitment: 'MONEY', description: 'Operación del primer año',
                   amount: 120000000, currency: 'COP', signatory: 'Secretaría de Agricultura', until: '%1$s'},
                  {actor: 'Comercializadora El Guadual', kindOfCommitment: 'TIME', description: 'Lidera el grupo de mercados',
                   hoursPerMonth: 8, signatory: 'Gerencia', until: '%1$s'}]}
                """.formatted(today().plusYears(1)));
    }

    private List<String> openSteps(String initiative) {
        return chamber.player().tasks("director", initiative).stream()
                .map(it -> it.path("definition").asString())
                .toList();
    }
}

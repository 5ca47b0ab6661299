package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.id;

import tools.jackson.databind.JsonNode;

/** Asks for purchases, which the director reviews above 5 million pesos and the council decides above 20 million. */
record RequestScenario(Chamber chamber) {

    private static final String TYPE = "request-compra";
    private static final String APPROVE = "{reviewDecision: 'APPROVE'}";

    void play() {
        String initiative = chamber.named("movedIn");

        chamber.name("requestLowered", ask(initiative, "Comprar una báscula", 9_000_000));
        review(initiative, sendBack("El proveedor es pariente de quien compra"));
        JsonNode correction = chamber.task("professional", initiative, "/form", TYPE + "-start");
        chamber.complete("professional", initiative, correction, "{amount: 4900000}");
        review(initiative, APPROVE);

        chamber.name("requestWithConditions", ask(initiative, "Comprar un cuarto frío", 30_000_000));
        review(initiative, APPROVE);
        chamber.vote(
                initiative,
                "{vote: 'APPROVE_WITH_CONDITIONS', conditions: [{text: 'Solo hasta 22 millones', due: '%s'}]}"
                        .formatted(Chamber.today().plusDays(90)));

        chamber.name("requestSentBack", ask(initiative, "Comprar un medidor de materia seca", 9_000_000));
        review(initiative, sendBack("Falta una segunda cotización"));

        chamber.name("requestBeforeCouncil", ask(initiative, "Comprar una línea de empaque", 48_000_000));
        review(initiative, APPROVE);
    }

    private String ask(String initiative, String purpose, long amount) {
        String request = "{type: '%s', initiative: '%s', data: {purpose: '%s', amount: %s}}";
        return id(chamber.post(
                "professional", "/api/requests", request.formatted(TYPE, initiative, purpose, amount), 201));
    }

    private void review(String initiative, String answers) {
        JsonNode task = chamber.task("director", initiative, "/form", TYPE + "-review");
        chamber.complete("director", initiative, task, answers);
    }

    private static String sendBack(String reason) {
        return "{reviewDecision: 'SEND_BACK', reviewReason: '%s'}".formatted(reason);
    }
}

package org.hito.journey.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.today;

import java.util.Collections;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Leaves a project at each gate, and one funder's money in a project, a trial and a closed initiative. */
record FundingScenario(Chamber chamber) {

    private static final String FUNDER = "Fundación Siembra";
    private static final String OPERATION = "INITIATIVE";

    void play() {
        projects();
        trial();
        closedWithCash();
        statement();
    }

    private void projects() {
        String initiative = chamber.name("gatesInitiative", chamber.register("Hortalizas del Oriente", 4));
        Projects projects = new Projects(chamber, initiative);
        for (int gate = 0; gate <= 4; gate++) {
            String[] passed = Collections.nCopies(gate, "GO").toArray(String[]::new);
            String proposal = "{name: 'Ante la puerta G%s', executionEstimate: 60000000}".formatted(gate);
            String project = projects.propose(proposal, passed);
            projects.workUntilGate(chamber.name("projectAtG" + gate, project));
        }
        returnedProject(projects);
        expenseInDollars(projects);
    }

    private void returnedProject(Projects projects) {
        String proposal = "{name: 'Centro de acopio', executionEstimate: 3410000000}";
        String project = chamber.name("returnedProject", projects.propose(proposal, "GO", "GO"));
        projects.complete(project, "{}");
        chamber.name("returnedProjectVote", chamber.player().newestRound(projects.initiative()));
        chamber.vote(projects.initiative(), "{vote: 'RETURN', grounds: 'La bodega es demasiado grande'}");
    }

    private void expenseInDollars(Projects projects) {
        String proposal = "{name: 'Certificación orgánica', executionEstimate: 90000000}";
        String project = chamber.name("dollarProject", projects.propose(proposal, "GO", "GO", "GO"));
        String pledge = chamber.name("dollarPledge", pledge(projects.initiative(), project, 20_000, "USD"));
        move(pledge, "receipts", 20_000, "Giro desde el exterior");
        chamber.name(
                "dollarExpense",
                chamber.movement(
                        pledge,
                        "spendings",
                        "Auditoría de la certificadora",
                        "day: '%s', amount: 5000, pesoValue: 20000000".formatted(today())));
    }

    private void trial() {
        String initiative = chamber.name("trial", chamber.register("Ensayo de la cámara", 0));
        String pledge = chamber.name("trialPledge", pledge(initiative, OPERATION, 999_000_000, "COP"));
        move(pledge, "receipts", 999_000_000, "Ingreso inventado");
        move(pledge, "spendings", 9_000_000, "Gasto inventado");
        chamber.post("director", "/api/initiatives/" + initiative + "/trial", "{grounds: 'Era un ejercicio'}", 200);
    }

    /** The council rejects the first annual report. One balance is returned, and the other is handed over. */
    private void closedWithCash() {
        String initiative = chamber.name("closedWithCash", chamber.register("Sombreros de Aguadas", 4));
        String returned = chamber.name("returnedCash", pledge(initiative, OPERATION, 40_000_000, "COP"));
        move(returned, "receipts", 40_000_000, "Primer convenio");
        move(returned, "spendings", 15_000_000, "Taller de tejido");
        String handedOver = chamber.name("handedOverCash", pledge(initiative, OPERATION, 7_000_000, "COP"));
        move(handedOver, "receipts", 7_000_000, "Segundo convenio");

        chamber.passMilestone(initiative);
        chamber.submit(initiative);
        chamber.vote(initiative, "{vote: 'REJECT', grounds: 'Las empresas ya no participan'}");
        JsonNode task = chamber.task("director", initiative, "/definition", "close-in-order");
        List<String> money = chamber.get("director", "/api/tasks/" + id(task) + "/form")
                .at("/data/money")
                .valueStream()
                .map(it -> it.path("matter").asString().contains("7.000.000")
                        ? "{fate: 'HANDED_OVER', keeper: 'Cámara de Comercio'}"
                        : "{fate: 'RETURNED_TO_GIVER', keeper: 'Tesorería'}")
                .toList();
        chamber.complete("director", initiative, task, "{money: %s}".formatted(money));
        assertThat(chamber.get("director", "/api/initiatives/" + initiative)
                        .path("status")
                        .asString())
                .isEqualTo("CLOSED");
    }

    /** It is issued after the trial was marked and the initiative closed. */
    private void statement() {
        JsonNode pledge = chamber.get("director", "/api/contributions/" + chamber.named("returnedCash"));
        String statements = "/api/actors/" + pledge.at("/organisation/id").asString() + "/statements";
        String period = "{from: '%s', to: '%s'}".formatted(today().withDayOfYear(1), today());
        ObjectNode statement = (ObjectNode) chamber.post("director", statements, period, 201);
        chamber.issued()
                .set("statement", statement.retain("id", "organisation", "jsonSha256", "pdfSha256", "xlsxSha256"));
    }

    private String pledge(String initiative, String project, long amount, String currency) {
        String pledge = """
                {data: {initiative: '%1$s', project: '%2$s', contributor: '%3$s', source: 'COOPERATION', form: 'CASH',
                        amount: %4$s, currency: '%5$s', pledgedOn: '%6$s', due: '%6$s', purpose: 'Donación de %4$s'}}
                """;
        String body = pledge.formatted(initiative, project, FUNDER, amount, currency, today());
        return id(chamber.post("director", "/api/contributions", body, 201));
    }

    private String move(String pledge, String kind, long amount, String concept) {
        return chamber.movement(pledge, kind, today().toString(), amount, concept);
    }
}

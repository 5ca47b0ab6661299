package org.hito.journey.recording;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.recording.Chamber.find;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.today;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Moves an operating cluster in, and keeps its books. The dates of 2025 and 2026 fit those in its workbook. */
record MoneyScenario(Chamber chamber) {

    private static final Path WORKBOOK = Path.of("src/test/resources/released/e7529605/input/workbook-moved-in.xlsx");

    void play() throws IOException {
        String initiative = chamber.name("movedIn", moveIn());
        String path = "/api/initiatives/" + initiative;
        JsonNode pledges = chamber.get("director", path + "/funding").path("contributions");
        JsonNode agreement = find(pledges, "/purpose", "Convenio 044");
        chamber.name("oldAgreement", id(agreement));

        corrections(id(agreement));
        rememberedLayout(path, id(agreement));
        chamber.post("director", path + "/closed-years", "{year: 2025}", 201);
        String statements = "/api/actors/" + agreement.at("/organisation/id").asString() + "/statements";
        chamber.name(
                "statement", id(chamber.post("director", statements, "{from: '2026-01-01', to: '2026-11-30'}", 201)));
        transfer(initiative, id(agreement));
        endedProjectWithCash(find(pledges, "/purpose", "Contrapartida"));
    }

    /** The money of every initiative and the spending of every project, as the release reports them. */
    ObjectNode totals() {
        ObjectNode totals = JsonNodeFactory.instance.objectNode();
        for (JsonNode initiative :
                chamber.get("auditor", "/api/initiatives?limit=100").path("items")) {
            JsonNode status = chamber.get("auditor", "/api/initiatives/" + id(initiative) + "/status");
            totals.withObjectProperty("initiatives").set(id(initiative), status.path("money"));
        }
        for (JsonNode project :
                chamber.get("auditor", "/api/projects?limit=100").path("items")) {
            JsonNode spent =
                    chamber.get("auditor", "/api/projects/" + id(project)).at("/budget/spent");
            if (spent.asDouble(0) > 0) {
                totals.withObjectProperty("projects").set(id(project), spent);
            }
        }
        return totals;
    }

    private String moveIn() throws IOException {
        JsonNode preview = upload("/api/workbook-imports", "aguacate.xlsx", Files.readAllBytes(WORKBOOK));
        String initiative = chamber.post("director", "/api/workbook-imports/" + id(preview) + "/confirm", "{}", 201)
                .path("initiative")
                .asString();
        chamber.vote(initiative, "{}");
        JsonNode arrival = chamber.get("director", "/api/initiatives/" + initiative + "/arrival");
        assertThat(arrival.path("confirmation").asString()).isEqualTo("CONFIRMED");
        return initiative;
    }

    private void corrections(String agreement) {
        String receipt = chamber.movement(agreement, "receipts", "2026-02-10", 5_000_000, "Segundo desembolso");
        String correction = "{data: {amount: 50000000}, grounds: 'Faltaba un cero'}";
        chamber.post("director", "/api/records/movement/" + receipt + "/correct", correction, 200);
        String expense = chamber.movement(agreement, "spendings", "2026-04-20", 3_000_000, "Pasajes");
        chamber.post("director", "/api/records/movement/" + expense + "/annul", "{grounds: 'Es de otro'}", 200);
    }

    /** The file names no funder, so Hito remembers the agreement as the default for files with these headings. */
    private void rememberedLayout(String initiative, String agreement) {
        String file = """
                Fecha,Tipo,Comprobante,Valor,Concepto,Pagado a
                2026-06-12,Gasto,CE-31,1200000,Alquiler del salón,Hotel La Ceiba
                2026-06-19,Gasto,CE-32,800000,Refrigerios,Panadería El Trigal
                """;
        String imports = initiative + "/movements/imports";
        JsonNode preview =
                upload(imports + "?remember=true&answer=contribution:" + agreement, "junio.csv", file.getBytes(UTF_8));
        assertThat(preview.path("rows"))
                .extracting(it -> it.path("outcome").asString())
                .containsExactly("NEW", "NEW");
        String digest = "{digest: %s}".formatted(preview.path("digest"));
        chamber.post("director", imports + "/" + id(preview) + "/confirm", digest, 200);
    }

    /** The funder signs a new agreement, and 4 million that were left of the old one move to it. */
    private void transfer(String initiative, String agreement) {
        JsonNode next = chamber.post(
                "director", "/api/contributions", """
                {data: {initiative: '%s', project: 'INITIATIVE', contributor: 'Gobernación de Monteverde', source: 'REGIONAL',
                        form: 'CASH', amount: 20000000, currency: 'COP', pledgedOn: '%s', due: '%s', purpose: 'Convenio 051'}}
                """.formatted(initiative, today(), today().plusMonths(6)), 201);
        chamber.post(
                "director",
                "/api/contributions/" + agreement + "/transfers",
                "{to: '%s', amount: 4000000, day: '%s', grounds: 'Saldo del convenio anterior'}"
                        .formatted(chamber.name("newAgreement", id(next)), today()),
                200);
    }

    /** The project is cancelled while 28 million of its funder's cash are unspent. */
    private void endedProjectWithCash(JsonNode pledge) {
        chamber.name("endedProjectPledge", id(pledge));
        String project = chamber.name("endedProject", pledge.required("project").asString());
        chamber.post("director", "/api/projects/" + project + "/cancel", "{grounds: 'El operador se retiró'}", 200);
    }

    private JsonNode upload(String path, String name, byte[] content) {
        return chamber.client()
                .uploadFile("director", path, name, content)
                .must(201)
                .body();
    }
}

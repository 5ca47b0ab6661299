package org.hito.journey.recording;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.json;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import org.hito.testing.WebhookReceiver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the tokens and the webhook that other systems use, and what a program has left behind. */
record IntegrationScenario(Chamber chamber) {

    void play() throws Exception {
        tokens();
        webhook();
        council();
        importPreview();
    }

    /** A person's token, a revoked one, one that is limited to an area, and the tokens of two service accounts. */
    private void tokens() throws Exception {
        issue("personal", "director", "{name: 'Tablero', scope: 'WRITE'}");
        String revoked = issue("revoked", "director", "{name: 'Equipo perdido', scope: 'WRITE'}");
        chamber.client()
                .sendJson("director", "DELETE", "/api/tokens/" + revoked)
                .must(204);
        issue("finance", "director", "{name: 'Contabilidad', scope: 'WRITE', areas: ['FINANCE']}");
        String reports = account("{name: 'Informes', roles: ['PROFESSIONAL'], initiatives: ['%s']}"
                .formatted(chamber.initiative("Energ")));
        issue("reports", "admin", "{name: 'Power BI', scope: 'READ', serviceAccount: '%s'}".formatted(reports));
        issue(
                "worker",
                "admin",
                "{name: 'Centros de costo', scope: 'WORKER', topics: ['erp-cost-centre'], serviceAccount: '%s'}"
                        .formatted(account("{name: 'Contabilidad'}")));
    }

    private String account(String body) {
        return id(chamber.post("admin", "/api/service-accounts", body, 201));
    }

    private String issue(String name, String person, String body) throws Exception {
        JsonNode token = token(chamber, person, "hito-demo", body);
        chamber.issued().withObjectProperty("tokens").set(name, token.required("token"));
        return id(token);
    }

    /** A token is issued only for a password, never for another token. */
    static JsonNode token(Chamber chamber, String person, String password, String body)
            throws IOException, InterruptedException {
        String basic = Base64.getEncoder().encodeToString((person + ":" + password).getBytes(UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create(chamber.url() + "/api/tokens"))
                .header("Authorization", "Basic " + basic)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json(body).toString()))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return json(response.body());
    }

    /** One event is delivered and one fails. The webhook is then paused, so that a copy of the data sends nothing. */
    private void webhook() throws IOException {
        try (WebhookReceiver receiver = new WebhookReceiver()) {
            JsonNode created = chamber.post(
                    "admin",
                    "/api/webhooks",
                    "{name: 'CRM', url: '%s', types: ['hito.initiative.registered']}".formatted(receiver.url()),
                    201);
            String path = "/api/webhooks/" + id(created);
            chamber.register("Madera y Muebles", 0);
            awaitAttempt(path + "/deliveries?state=DELIVERED");
            receiver.answer(503);
            chamber.register("Cuero y Calzado", 0);
            JsonNode pending = awaitAttempt(path + "/deliveries?state=PENDING");
            chamber.post("admin", path + "/pause", "{}", 200);

            ObjectNode issued = chamber.issued().putObject("webhook");
            issued.put("id", id(created)).put("url", receiver.url());
            issued.set("secret", created.required("secret"));
            issued.set("pendingEvent", pending.required("eventId"));
        }
    }

    /** The request names no rule. */
    private void council() {
        String council = "{kind: 'PROMOTER_COUNCIL', name: 'Consejo del Suroeste'}";
        chamber.name("councilFromApi", id(chamber.post("admin", "/api/bodies", council, 201)));
    }

    private void importPreview() {
        String file = """
                Nombre,Tipo,Municipio
                Viveros El Retoño,Empresa,Rionegro
                Empaques La Ceja,Empresa,La Ceja
                """;
        JsonNode preview = chamber.client()
                .uploadFile("director", "/api/actor-imports", "empresas.csv", file.getBytes(UTF_8))
                .must(201)
                .body();
        chamber.name("importPreview", id(preview));
    }

    private JsonNode awaitAttempt(String deliveries) {
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> chamber.get("admin", deliveries).at("/items/0"),
                        delivery -> delivery.path("attempts").asInt(0) > 0);
    }
}

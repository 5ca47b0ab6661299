package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.testing.Depth;
import tools.jackson.databind.JsonNode;

/**
 * A crash scenario with an import of organisations and service deliveries. The import must be all or nothing, and each
 * acknowledged delivery must be stored exactly once.
 */
class ImportCrashScenario {

    private static final int LINES = Depth.of(300, 2_000);

    private record Given(String firm, String delivery) {}

    private final ApiClient client;
    private final String service;
    private final Queue<Given> answered = new ConcurrentLinkedQueue<>();
    private final AtomicInteger confirmed = new AtomicInteger();
    private String mark = "";
    private String read = "";

    ImportCrashScenario(ApiClient client) {
        this.client = client;
        service = service(client);
    }

    /** Uploads a file, which is parsed and then waits for confirmation. */
    void upload(String name) {
        mark = name;
        read = client.uploadFile("director", "/api/actor-imports", "firmas.csv", file(name))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    void deliver(CrashWorkers workers) {
        workers.work(() -> deliverUntil(workers));
        awaitAnswered(workers, 2);
    }

    /**
     * @param deliveries how many deliveries to wait for after the confirmation: one reaches the start of the import, a few
     *     its middle
     */
    void confirm(CrashWorkers workers, int deliveries) {
        confirmed.set(0);
        workers.work(() -> confirmed.set(client.post("director", "/api/actor-imports/" + read + "/confirm", Map.of())
                .status()));
        awaitAnswered(workers, deliveries);
    }

    private void awaitAnswered(CrashWorkers workers, int more) {
        int enough = answered.size() + more;
        workers.await(() -> answered.size() >= enough);
    }

    void assertConsistent() {
        whole();
        inForce();
    }

    private void whole() {
        String status = client.get("director", "/api/actor-imports/" + read)
                .must(200)
                .body()
                .path("status")
                .asString();
        assertThat(status).isEqualTo(confirmed.get() == 200 ? "CONFIRMED" : status);
        assertThat(registered(client, mark)).isEqualTo(status.equals("CONFIRMED") ? LINES : 0);
        String confirm = "/api/actor-imports/" + read + "/confirm";
        client.post("director", confirm, Map.of()).must(status.equals("CONFIRMED") ? 409 : 200);
        client.post("director", confirm, Map.of()).must(409);
        assertThat(registered(client, mark)).isEqualTo(LINES);
    }

    private void inForce() {
        List<JsonNode> there = all(client, "/api/service-deliveries?limit=200&service=" + service);
        Set<String> ids = there.stream().map(it -> it.path("id").asString()).collect(Collectors.toSet());
        assertThat(ids).containsAll(answered.stream().map(Given::delivery).toList());
        assertThat(there.stream().map(it -> it.path("firm").path("id").asString()))
                .as("the line is free, so no firm has it twice")
                .doesNotHaveDuplicates();
        Given last = answered.stream().reduce((one, other) -> other).orElseThrow();
        client.post("director", "/api/service-deliveries", Map.of("data", delivery(service, last.firm())))
                .must(409);
        assertThat(client.get("auditor", "/api/audit/verification")
                        .must(200)
                        .body()
                        .toString())
                .contains("\"whole\":true")
                .doesNotContain("\"whole\":false");
    }

    private void deliverUntil(CrashWorkers workers) {
        while (!workers.killed()) {
            String firm = client.get("director", "/api/forms/deliver-service?about=" + service)
                    .must(200)
                    .body()
                    .path("schema")
                    .path("components")
                    .valueStream()
                    .filter(it -> it.path("key").asString("").equals("firm"))
                    .map(it -> it.path("values").path(0).path("value").asString())
                    .findFirst()
                    .orElseThrow();
            JsonNode made = client.post("director", "/api/service-deliveries", Map.of("data", delivery(service, firm)))
                    .must(201)
                    .body();
            answered.add(new Given(firm, made.path("id").asString()));
        }
    }

    private static Map<String, Object> delivery(String service, String firm) {
        return Map.of("service", service, "firm", firm, "day", "2026-01-15", "notes", "Todo el curso");
    }

    private static String service(ApiClient client) {
        JsonNode form =
                client.get("director", "/api/forms/register-service").must(200).body();
        return client.post(
                        "director",
                        "/api/services",
                        Map.of(
                                "data",
                                Map.of(
                                        "initiative",
                                                form.path("data")
                                                        .path("initiative")
                                                        .asString(),
                                        "name", "Curso de prueba",
                                        "line", "FINANCING",
                                        "charging", "FREE",
                                        "description", "En grupo")))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private static int registered(ApiClient client, String mark) {
        Set<String> names = new HashSet<>();
        all(client, "/api/actors?limit=200&q=" + mark)
                .forEach(it -> assertThat(names.add(it.path("name").asString())).isTrue());
        return names.size();
    }

    private static List<JsonNode> all(ApiClient client, String path) {
        List<JsonNode> found = new ArrayList<>();
        String after = "";
        while (after != null) {
            JsonNode page =
                    client.get("director", path + "&after=" + after).must(200).body();
            page.path("items").forEach(found::add);
            after = page.path("next").isNull() ? null : page.path("next").asString();
        }
        return found;
    }

    private static byte[] file(String mark) {
        return IntStream.range(0, LINES)
                .mapToObj(it -> "%s %05d;Empresa;Bello;Sí;Maquinaria y equipo".formatted(mark, it))
                .collect(Collectors.joining(
                        "\n", "Nombre;Clase;Municipio;Legalmente constituida;Eslabones de la cadena\n", "\n"))
                .getBytes(StandardCharsets.UTF_8);
    }
}

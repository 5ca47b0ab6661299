package org.hito.journey;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prepares tasks of new initiatives with their answers, so that only completing them remains. */
public final class ReadyTasks {

    private static final String WHO = "director";

    private final JsonMapper json = new JsonMapper();
    private final ApiClient client;

    /** @param port the port of an application in another process */
    public ReadyTasks(int port) {
        this(new ApiClient(port));
    }

    ReadyTasks(ApiClient client) {
        this.client = client;
    }

    /** @param data the answers by field, as the REST API accepts them */
    public record Ready(String path, JsonNode data) {

        public String body() {
            return "{\"data\":" + data + "}";
        }
    }

    public String bearer() {
        return client.bearerOf(WHO);
    }

    public Ready next() {
        return open(initiative());
    }

    /** Returns the first task, {@code formulate-hypothesis}, without its optional lists of analyses and policies. */
    public Ready withFewFields() {
        Ready first = next();
        return new Ready(first.path(), first.data().asObject().remove(List.of("analyses", "policies")));
    }

    /** Returns the second task, whose form is the longest of its phase, after completing the first. */
    public Ready withLongForm() {
        String initiative = initiative();
        Ready first = open(initiative);
        client.post(WHO, first.path(), Map.of("data", first.data())).must(200);
        return open(initiative);
    }

    private String initiative() {
        JsonNode form =
                client.get(WHO, "/api/forms/register-initiative").must(200).body();
        return client.post(WHO, "/api/initiatives", Map.of("data", new SchemaFiller(() -> "", Map.of()).fill(form)))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private Ready open(String initiative) {
        String task = client.get(WHO, "/api/tasks?initiative=" + initiative)
                .must(200)
                .body()
                .path("items")
                .get(0)
                .path("id")
                .asString();
        SchemaFiller filler = new SchemaFiller(
                () -> client.upload(WHO, initiative, "soporte.pdf", ApiClient.PDF)
                        .must(201)
                        .body()
                        .path("id")
                        .asString(),
                Map.of());
        JsonNode asked =
                client.get(WHO, "/api/tasks/" + task + "/form").must(200).body();
        return new Ready("/api/tasks/" + task + "/complete", filler.fill(asked));
    }

    /** Converts each field to an engine variable. Fields in lists become separate variables. */
    public String variables(JsonNode data) {
        Map<String, Object> variables = new LinkedHashMap<>();
        add("", data, variables);
        return json.writeValueAsString(Map.of("variables", variables));
    }

    private static void add(String name, JsonNode value, Map<String, Object> to) {
        if (value.isObject()) {
            value.forEachEntry((field, inner) -> add(name.isEmpty() ? field : name + "." + field, inner, to));
        } else if (value.isArray()) {
            List<JsonNode> items = new ArrayList<>();
            value.forEach(items::add);
            for (int i = 0; i < items.size(); i++) {
                add(name + "." + i, items.get(i), to);
            }
        } else if (value.isNumber()) {
            to.put(name, Map.of("value", value.asDouble(), "type", "Double"));
        } else if (value.isBoolean()) {
            to.put(name, Map.of("value", value.asBoolean(), "type", "Boolean"));
        } else if (!value.isNull()) {
            to.put(name, Map.of("value", value.asString(), "type", "String"));
        }
    }
}

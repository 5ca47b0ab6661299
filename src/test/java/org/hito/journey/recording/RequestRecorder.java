package org.hito.journey.recording;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.journey.ApiClient;
import org.hito.journey.ReleasedRequests;
import org.hito.testing.WebhookReceiver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends requests to a release that runs on a copy of its fixture, and writes them with their responses to the fixture's
 * {@code requests.jsonl}. The arguments are Hito's port, the fixture's folder, the requests, and the ids that they name.
 */
final class RequestRecorder {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Pattern ID = Pattern.compile("\\{ids\\.(\\w+)}");
    private static final int LONGEST_TEXT = 60;

    /** Objects whose fields come from a form or a record, and not from the API. */
    private static final Set<String> FREE_OBJECTS = Set.of("data", "schema", "evidence");

    private RequestRecorder() {}

    public static void main(String[] arguments) throws IOException {
        ApiClient client = new ApiClient(Integer.parseInt(arguments[0]));
        Path fixture = Path.of(arguments[1]);
        JsonNode issued = JSON.readTree(fixture.resolve("issued.json"));
        issued.path("tokens").forEachEntry((name, token) -> client.useToken(name, token.asString()));
        ObjectNode ids = (ObjectNode) JSON.readTree(Path.of(arguments[3]));
        ids.setAll((ObjectNode) issued.path("ids"));

        List<String> recorded = new ArrayList<>();
        List<String> unexpected = new ArrayList<>();
        try (WebhookReceiver receiver = new WebhookReceiver()) {
            ReleasedRequests sender = new ReleasedRequests(
                    client, Map.of("today", Chamber.today().toString(), "receiver", receiver.url()));
            for (String line : Files.readAllLines(Path.of(arguments[2]))) {
                ObjectNode request = (ObjectNode) JSON.readTree(withIds(line, ids));
                ApiClient.Answer answer = sender.send(request);
                if (answer.status() != request.required("status").asInt()) {
                    unexpected.add(line + "\n  returned " + answer.status() + " " + answer.body());
                } else if (isApiResponse(answer)) {
                    request.set("response", shortened(answer.body()));
                }
                recorded.add(request.toString());
            }
        }
        if (!unexpected.isEmpty()) {
            throw new AssertionError("Correct these requests or their status:\n" + String.join("\n", unexpected));
        }
        Files.writeString(fixture.resolve("requests.jsonl"), String.join("\n", recorded) + "\n");
    }

    private static String withIds(String line, JsonNode ids) {
        return ID.matcher(line).replaceAll(name -> {
            if (!ids.hasNonNull(name.group(1))) {
                throw new AssertionError("The data have no record for " + name.group() + ". Correct ids.sql.");
            }
            return ids.get(name.group(1)).asString();
        });
    }

    /** A downloaded file is not compared, even if it is JSON. */
    private static boolean isApiResponse(ApiClient.Answer answer) {
        return !answer.body().isMissingNode()
                && answer.raw().headers().firstValue("Content-Disposition").isEmpty();
    }

    /** Keeps the shape of a response, which is all that a replay compares. */
    private static JsonNode shortened(JsonNode value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (value.isObject()) {
            ObjectNode object = nodes.objectNode();
            value.forEachEntry((name, field) -> object.set(
                    name, field.isObject() && FREE_OBJECTS.contains(name) ? nodes.objectNode() : shortened(field)));
            return object;
        }
        if (value.isArray() && !value.isEmpty()) {
            return nodes.arrayNode().add(shortened(value.get(0)));
        }
        if (value.isString() && value.asString().length() > LONGEST_TEXT) {
            return nodes.stringNode(value.asString().substring(0, LONGEST_TEXT));
        }
        return value;
    }
}

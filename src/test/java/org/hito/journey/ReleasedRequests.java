package org.hito.journey;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.hito.testing.Depth;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Replays the requests that were recorded on a release; see {@code src/test/resources/released/README.md}. */
public final class ReleasedRequests {

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

    private final ApiClient client;
    private final Map<String, String> variables;
    private final List<String> differences = new ArrayList<>();

    public ReleasedRequests(ApiClient client, Map<String, String> variables) {
        this.client = client;
        this.variables = new HashMap<>(variables);
    }

    static List<JsonNode> recordedOn(String commit) {
        return JsonMapper.shared()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(Path.of("src/test/resources/released", commit, "requests.jsonl"))
                .readAll();
    }

    /** Returns every changed status or problem type, and every field that is gone or has another JSON type. */
    List<String> replay(String commit) {
        for (JsonNode recorded : withSampledDownloads(recordedOn(commit))) {
            String place = recorded.path("method").asString() + " "
                    + recorded.path("path").asString() + " ";
            ApiClient.Answer answer = send(recorded);
            boolean otherProblem =
                    answer.status() >= 400 && !answer.body().path("type").equals(recorded.at("/response/type"));
            if (answer.status() != recorded.path("status").asInt() || otherProblem) {
                differences.add(place + "returned " + answer.status() + " " + answer.body());
            } else if (!isDownload(recorded)) {
                compare(place, recorded.path("response"), answer.body());
            }
        }
        return differences;
    }

    private static boolean isDownload(JsonNode recorded) {
        return recorded.path("method").asString().equals("GET") && !recorded.has("response");
    }

    /** Files are slow to make, and only their status is compared. */
    private static List<JsonNode> withSampledDownloads(List<JsonNode> requests) {
        List<JsonNode> downloads =
                requests.stream().filter(ReleasedRequests::isDownload).toList();
        List<JsonNode> sample = Depth.sample(downloads, 3);
        return requests.stream()
                .filter(it -> sample.contains(it) || !downloads.contains(it))
                .toList();
    }

    /** Sends one request, and saves the values that it names for the following ones. */
    public ApiClient.Answer send(JsonNode request) {
        ApiClient.Answer answer = exchange(request);
        request.path("save")
                .forEachEntry((name, pointer) ->
                        variables.put(name, answer.body().at(pointer.asString()).asString("")));
        return answer;
    }

    private ApiClient.Answer exchange(JsonNode request) {
        String user = request.path("user").asString();
        String method = request.path("method").asString();
        String path = filled(request.path("path").asString());
        if (request.has("upload")) {
            return client.upload(
                    user, filled("{initiative}"), request.path("upload").asString(), ApiClient.PDF);
        }
        if (request.has("file")) {
            byte[] content = request.at("/file/text").asString().getBytes(StandardCharsets.UTF_8);
            return client.uploadFile(user, path, request.at("/file/name").asString(), content);
        }
        if (!request.has("body")) {
            return client.sendJson(user, method, path);
        }
        JsonNode body = JsonMapper.shared().readTree(filled(request.path("body").toString()));
        return client.sendJson(user, method, path, body);
    }

    private String filled(String text) {
        return VARIABLE.matcher(text).replaceAll(it -> variables.getOrDefault(it.group(1), "unknown"));
    }

    private void compare(String place, JsonNode before, JsonNode now) {
        if (now.isMissingNode() && !before.isMissingNode()) {
            differences.add(place + " is gone");
        } else if (before.getNodeType() == now.getNodeType()) {
            before.forEachEntry((name, value) -> compare(place + "/" + name, value, now.path(name)));
            if (before.has(0) && now.has(0)) {
                compare(place + "/0", before.get(0), now.get(0));
            }
        } else if (!before.isNull() && !now.isNull()) {
            differences.add(place + " is " + now + " but was " + before);
        }
    }
}

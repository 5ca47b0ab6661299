package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.testing.WebhookReceiver;
import org.hito.testing.WebhookReceiver.Request;
import tools.jackson.databind.JsonNode;

/**
 * A crash test scenario in which a webhook's receiver is down until the application is killed. After the restart the
 * receiver must get every event, even if the application is killed again.
 */
class WebhookCrashScenario {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Leaves out organisations, of which the test imports thousands. */
    private static final List<String> TYPES = List.of(
            "hito.initiative.*", "hito.task.*", "hito.project.*", "hito.gate.*", "hito.vote.*", "hito.milestone.*");

    private final ApiClient client;
    private final WebhookReceiver receiver;
    private final String secret;
    private String cursor = "latest";
    private int lostRequests;

    WebhookCrashScenario(ApiClient client, WebhookReceiver receiver) {
        this.client = client;
        this.receiver = receiver;
        receiver.goDown();
        secret = client.post("admin", "/api/webhooks", Map.of("url", receiver.url(), "types", TYPES))
                .must(201)
                .body()
                .path("secret")
                .asString();
        // Skips the events of the demonstration.
        pollFeed();
    }

    void awaitFailedAttempt() {
        await().atMost(PATIENCE).until(() -> !receiver.requests().isEmpty());
    }

    /** Call it while Hito is dead, so that all later requests are accepted. */
    void restoreReceiver() {
        receiver.answer(204);
        lostRequests = receiver.requests().size();
    }

    void assertAllEventsDelivered() throws Exception {
        List<JsonNode> events = pollFeed();
        assertThat(events)
                .extracting(it -> it.path("type").asString())
                .contains("hito.task.completed", "hito.vote.closed");
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                receiver.requests().stream().skip(lostRequests).map(Request::json))
                        .containsAll(events));
        List<Request> requests = receiver.requests();
        requests.get(requests.size() - 1).verify(secret);
    }

    private List<JsonNode> pollFeed() {
        List<JsonNode> events = new ArrayList<>();
        JsonNode page;
        do {
            page = client.get("auditor", "/api/events?limit=200&types=" + String.join(",", TYPES) + "&after=" + cursor)
                    .must(200)
                    .body();
            page.path("items").forEach(events::add);
            cursor = page.path("next").asString();
        } while (!page.path("items").isEmpty());
        return events;
    }
}

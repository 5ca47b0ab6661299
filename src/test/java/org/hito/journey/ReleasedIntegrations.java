package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.standardwebhooks.Webhook;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.commons.codec.digest.DigestUtils;
import org.assertj.core.groups.Tuple;
import org.hito.audit.record.PastRecordCheck;
import org.hito.testing.WebhookReceiver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The base class of upgrade tests for Hito 0.3.0 and later. Their data also have tokens, a webhook, signed minutes and a
 * chamber's own models, and {@code issued.json} holds what the release handed out for them.
 */
abstract class ReleasedIntegrations extends ReleasedData {

    private static final String REGISTERED = "hito.initiative.registered";

    private final WebhookReceiver receiver = new WebhookReceiver();

    /** The tokens, secrets and hashes that the release handed out. */
    private final JsonNode issued =
            JsonMapper.shared().readTree(Path.of("src/test/resources/released", commit(), "issued.json"));

    @Autowired
    ApplicationContext context;

    ReleasedIntegrations() throws IOException {}

    @DynamicPropertySource
    static void allowTheLocalReceiver(DynamicPropertyRegistry settings) {
        settings.add("hito.network.private-addresses", () -> true);
    }

    /** How many files the active model release has. */
    abstract int filesOfTheModelRelease();

    @AfterAll
    void closeReceiver() {
        receiver.close();
    }

    @BeforeAll
    void useTheIssuedTokens() {
        issued.path("tokens").forEachEntry((name, token) -> client.useToken(name, token.asString()));
    }

    @Override
    boolean auditedItsSteps() {
        return true;
    }

    @Override
    void completeExternalTasks() {
        String engine = "/api/engine/external-task/";
        Map<String, Object> topic = Map.of("topicName", "erp-cost-centre", "lockDuration", 60_000);
        Map<String, Object> fetch = Map.of("workerId", "erp", "maxTasks", 10, "topics", List.of(topic));
        JsonNode tasks =
                client.post("worker", engine + "fetchAndLock", fetch).must(200).body();
        for (JsonNode task : tasks) {
            client.post("worker", engine + task.path("id").asString() + "/complete", Map.of("workerId", "erp"))
                    .must(204);
        }
    }

    @Test
    void theRecordsMatchTheAuditLog() {
        assertThat(get("auditor", "/api/audit/records")).isEmpty();
        PastRecordCheck pastRecordCheck = context.getBean(PastRecordCheck.class);
        for (int daysAgo : List.of(1, 200)) {
            pastRecordCheck.check(LocalDate.now(clock).minusDays(daysAgo));
        }
        assertThat(pastRecordCheck.last()).isEmpty();
        assertThat(get("auditor", "/api/audit/alarms?state=ALL")).isEmpty();
    }

    @Test
    void aPersonalTokenStillAuthenticatesAndARevokedOneDoesNot() {
        assertThat(get("personal", "/api/me").path("username").asString()).isEqualTo("director");
        client.post("personal", "/api/inbox/views", Map.of("name", "Con el token anterior"))
                .must(201);

        client.get("revoked", "/api/me").must(401);
    }

    @Test
    void theTokensOfServiceAccountsKeepTheirScopes() {
        assertThat(get("reports", "/api/initiatives").path("items"))
                .extracting(it -> it.path("name").asString())
                .singleElement()
                .asString()
                .startsWith("Energía");
        client.post("reports", "/api/inbox/views", Map.of("name", "Sin permiso"))
                .must(403);
        client.get("worker", "/api/initiatives").must(403);
    }

    @Test
    void theWebhookSendsItsBacklogAndNewEventsWithItsOldSecret() throws Exception {
        String path = "/api/webhooks/" + issued("/webhook/id");
        JsonNode webhook = get("admin", path);
        assertThat(webhook.path("status").asString()).isEqualTo("PAUSED");
        assertThat(webhook.path("types")).extracting(JsonNode::asString).containsExactly(REGISTERED);
        assertThat(get("admin", path + "/deliveries?state=DELIVERED").path("items"))
                .hasSize(1);
        // The receiver of the fixture listened on another port.
        assertThat(jdbc.update(
                        "UPDATE integration_webhook SET url = ? WHERE url = ?", receiver.url(), issued("/webhook/url")))
                .isOne();
        int earlier = receiver.requests().size();

        client.post("admin", path + "/resume", Map.of()).must(200);
        String initiative = player.register("Después de actualizar");
        // Each dispatch reads one batch of the events that other tests have caused.
        for (int batch = 0;
                batch < 50
                        && receiver.requests().stream()
                                .noneMatch(it -> it.body().contains(initiative));
                batch++) {
            dispatchWebhooks();
        }

        List<WebhookReceiver.Request> received =
                receiver.requests().stream().skip(earlier).toList();
        assertThat(received).extracting(WebhookReceiver.Request::id).containsOnlyOnce(issued("/webhook/pendingEvent"));
        assertThat(received).anyMatch(it -> it.body().contains(initiative));
        Webhook signer = new Webhook(issued("/webhook/secret"));
        for (WebhookReceiver.Request request : received) {
            long timestamp = Long.parseLong(request.headers().getFirst("webhook-timestamp"));
            assertThat(request.json().path("type").asString()).isEqualTo(REGISTERED);
            assertThat(request.headers().getFirst("webhook-signature"))
                    .isEqualTo(signer.sign(request.id(), timestamp, request.body()));
        }
        assertThat(get("admin", path).path("pending").asInt()).isZero();
    }

    /** The dispatcher is not scheduled in tests. */
    private void dispatchWebhooks() throws Exception {
        List<CompletableFuture<Void>> senders =
                ReflectionTestUtils.invokeMethod(context.getBean("webhookDispatcher"), "dispatch");
        for (CompletableFuture<Void> sender : senders) {
            sender.get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void signedMinutesKeepTheirSignaturesAndTheirPdf() throws Exception {
        assertSignedAsIssued("/minutes");
    }

    /** Hito adds a warning and rejects the download if signatures or the PDF differ from the audit log. */
    JsonNode assertSignedAsIssued(String pointer) throws Exception {
        String path = "/api/minutes/" + issued(pointer + "/id");
        JsonNode minutes = get("chair", path);

        assertThat(minutes.path("status").asString()).isEqualTo("SIGNED");
        assertThat(minutes.hasNonNull("integrityWarning")).isFalse();
        assertThat(minutes.path("digest").asString()).isEqualTo(issued(pointer + "/digest"));
        assertThat(minutes.path("checkpoint").asString()).isEqualTo(issued(pointer + "/checkpoint"));
        assertThat(minutes.path("signatures")).hasSize(2);
        for (int i = 0; i < 2; i++) {
            JsonNode signature = minutes.path("signatures").get(i);
            issued.at(pointer + "/signatures/" + i)
                    .forEachEntry((name, value) ->
                            assertThat((Object) signature.path(name)).as(name).isEqualTo(value));
        }
        assertThat(sha256(client.bytes("chair", path + "/pdf"))).isEqualTo(issued(pointer + "/pdfSha256"));
        return minutes;
    }

    static String sha256(byte[] file) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
    }

    /** The proof is verified against the same checkpoint files, so it also proves the hash that the minutes print. */
    @Test
    void signedMinutesPrintTheHashOfAReleasedCheckpoint() {
        String printed = get("chair", "/api/minutes/" + issued("/minutes/id"))
                .path("checkpoint")
                .asString();
        int number = Integer.parseInt(issued("/minutes/checkpoint").split(" ")[0]);
        JsonNode checkpoint = JsonMapper.shared()
                .readTree(Path.of(
                        "src/test/resources/released", commit(), "data/checkpoints/%08d.json".formatted(number)));

        assertThat(printed)
                .startsWith(number + " ")
                .endsWith(DigestUtils.sha256Hex(checkpoint.path("statement").asString()));
    }

    @Test
    void theReleaseThatTheCouncilApprovedStaysActive() {
        JsonNode release = get("admin", "/api/model-releases/" + issued("/release/id"));

        assertThat(release.path("status").asString()).isEqualTo("ACTIVE");
        assertThat(release.path("hash").asString()).isEqualTo(issued("/release/hash"));
        assertThat(release.path("files")).hasSize(filesOfTheModelRelease());
        assertThat(release.path("problems")).isEmpty();
    }

    @Test
    void aMigratedInitiativeDoesItsCatchUpTaskAndPassesItsMilestone() {
        String cocoa = people.initiative("Cacao del Magdalena");
        JsonNode submission = onlyTask("director", cocoa, "submit-milestone");
        assertThatThrownBy(() -> player.complete("director", cocoa, submission, Map.of()))
                .hasMessageContainingAll("answered 409", "Revisión jurídica");

        player.complete(
                "secretary",
                cocoa,
                onlyTask("secretary", cocoa, "legal-review"),
                Map.of("opinion", ProjectJourney.of("Sin reparos")));
        people.work(
                cocoa,
                any -> true,
                () -> get("director", "/api/initiatives/" + cocoa)
                        .path("phase")
                        .asString()
                        .equals("STRUCTURING"));

        assertThat(get("auditor", "/api/initiatives/" + cocoa + "/dossier").toString())
                .contains("Sin reparos");
    }

    @Test
    void aMigratedInitiativeContinuesAfterItsExternalTask() {
        completeExternalTasks();

        onlyTask("director", people.initiative("Lácteos del Norte"), "submit-milestone");
    }

    JsonNode onlyTask(String person, String initiative, String definition) {
        List<JsonNode> tasks = player.tasks(person, initiative);
        assertThat(tasks).extracting(it -> it.path("definition").asString()).containsExactly(definition);
        return tasks.get(0);
    }

    String issued(String pointer) {
        return issued.requiredAt(pointer).asString();
    }

    JsonNode get(String person, String path) {
        return client.get(person, path).must(200).body();
    }

    JsonNode task(String person, String initiative, String definition) {
        return only(player.tasks(person, initiative), "/definition", definition);
    }

    /** The one item that has this value at the JSON pointer. */
    static JsonNode only(Iterable<JsonNode> items, String pointer, String value) {
        return assertThat(items)
                .filteredOn(it -> it.at(pointer).asString("").equals(value))
                .singleElement()
                .actual();
    }

    static List<Tuple> rows(Iterable<JsonNode> items, String... pointers) {
        return StreamSupport.stream(items.spliterator(), false)
                .map(it -> texts(it, pointers))
                .toList();
    }

    static Tuple texts(JsonNode item, String... pointers) {
        return tuple(
                Stream.of(pointers).map(it -> item.requiredAt(it).asString()).toArray());
    }

    static List<Long> amounts(JsonNode item, String... fields) {
        return Stream.of(fields).map(it -> item.required(it).asLong()).toList();
    }

    static String id(JsonNode item) {
        return item.required("id").asString();
    }
}

package org.hito.integration.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.initiative.Initiatives;
import org.hito.platform.MovableClock;
import org.hito.platform.outbound.AddressGuard;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.PrivateAddresses;
import org.hito.testing.RestoredCopy;
import org.hito.testing.WebhookReceiver;
import org.hito.testing.WebhookReceiver.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Webhooks through the API and the pages, with a real receiver. The tests run the dispatcher themselves. */
@HitoTest
class WebhooksTest {

    private static final String KEY = "a key for tests that is long enough";
    private static final String REGISTERED = "hito.initiative.registered";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    MovableClock clock;

    @Autowired
    AddressGuard guard;

    @Autowired
    WebhookDispatcher dispatcher;

    @Autowired
    WebhookTable table;

    @Autowired
    WebhookCipher cipher;

    @Autowired
    WebhookReencryption webhookReencryption;

    private WebhookReceiver receiver;
    private UUID admin;
    private String path;
    private String secret;

    @BeforeEach
    void registerAWebhook() throws Exception {
        clock.moveTo(clock.instant());
        PrivateAddresses.allow(guard, true);
        admin = fixture.person("admin", "ADMINISTRATOR");
        receiver = new WebhookReceiver();
        JsonNode created = create(Map.of("url", receiver.url(), "types", List.of(REGISTERED)), 201);
        path = "/api/webhooks/" + created.path("id").asString();
        secret = created.path("secret").asString();
    }

    @AfterEach
    void cleanUp() {
        PrivateAddresses.allow(guard, false);
        table.all().forEach(it -> table.delete(it.id()));
        restartWithKeys("", "");
        receiver.close();
    }

    @Test
    void aRetryHasTheSameIdAndBodyAndAFreshSignature() throws Exception {
        receiver.answer(500);
        String initiative = newEvent();
        dispatch();
        dispatch();
        assertThat(receiver.requests()).hasSize(1);
        assertThat(api(get(path), 200).path("status").asString()).isEqualTo("FAILING");

        receiver.answer(200);
        dispatchAfter(Duration.ofSeconds(2));
        dispatchAfter(Duration.ofMinutes(1));

        assertThat(receivedInitiatives()).containsExactly(initiative, initiative);
        Request first = receiver.requests().get(0);
        Request retry = receiver.requests().get(1);
        retry.verify(secret);
        assertThat(retry.body()).isEqualTo(first.body());
        assertThat(retry.id())
                .isEqualTo(first.id())
                .isEqualTo(first.json().path("id").asString());
        assertThat(retry.headers().get("webhook-timestamp"))
                .isNotEqualTo(first.headers().get("webhook-timestamp"));
        assertThat(log("DELIVERED").at("/0/attempts").asInt()).isEqualTo(2);
        assertThat(api(get(path), 200).path("status").asString()).isEqualTo("ENABLED");
    }

    @Test
    void aDeadReceiverIsProbedAndReportedAndGetsItsBacklogWhenItReturns(@Autowired WebhookAlerts alerts)
            throws Exception {
        receiver.goDown();
        List<String> events = List.of(newEvent(), newEvent(), newEvent());
        dispatch();
        dispatchAfter(Duration.ofHours(1));
        assertThat(receiver.requests()).as("three first attempts and one probe").hasSize(4);
        assertThat(page(get("/"), 200)).contains("Eventos sin entregar: 3");
        assertThat(page(get("/incidents"), 200)).contains("Eventos sin entregar: 3");
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        alerts.bindTo(metrics);
        assertThat(metrics.get("hito.webhooks.failing").gauge().value()).isEqualTo(1);

        receiver.answer(204);
        dispatchAfter(Duration.ofSeconds(30));

        assertThat(receivedInitiatives().stream().skip(4)).containsExactlyInAnyOrderElementsOf(events);
        assertThat(fixture.as(admin, alerts::mine)).isEmpty();
    }

    @Test
    void aRejectedEventBlocksNoOtherAndCanBeRedeliveredAfterItsRetriesEnd() throws Exception {
        receiver.answer(400);
        String rejected = newEvent();
        dispatch();
        dispatchAfter(Duration.ofDays(7));
        receiver.answer(204);
        String accepted = newEvent();
        dispatch();
        assertThat(api(get(path), 200).path("failed").asInt()).isEqualTo(1);
        String delivery = log("FAILED").at("/0/id").asString();

        api(post(path + "/redeliver"), 200);
        dispatch();
        assertThat(log("DELIVERED")).hasSize(2);
        api(post(path + "/deliveries/" + delivery + "/redeliver"), 200);
        dispatch();

        assertThat(receivedInitiatives()).containsExactly(rejected, rejected, accepted, rejected, rejected);
        api(post(path + "/deliveries/" + UUID.randomUUID() + "/redeliver"), 404);
    }

    @Test
    void aPausedWebhookKeepsItsEventsLongerThanItsLog() throws Exception {
        String before = newEvent();
        dispatch();
        api(post(path + "/pause"), 200);
        String during = newEvent();
        dispatch();
        dispatchAfter(Duration.ofDays(31));
        dispatcher.deleteOldDeliveries();
        assertThat(log("DELIVERED")).isEmpty();
        assertThat(log("PENDING")).hasSize(1);

        api(post(path + "/resume"), 200);
        dispatch();

        assertThat(receivedInitiatives()).containsExactly(before, during);
    }

    @Test
    void aHangingReceiverDelaysNoOtherAndGetsNoSecondSender() throws Exception {
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        receiver.answer(exchange -> exchange.sendResponseHeaders(answer.join(), -1));
        try (WebhookReceiver other = new WebhookReceiver()) {
            create(Map.of("url", other.url(), "types", List.of("hito.initiative.*")), 201);
            newEvent();
            List<CompletableFuture<Void>> senders = dispatcher.dispatch();
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            !other.requests().isEmpty() && !receiver.requests().isEmpty());
            assertThat(dispatcher.dispatch()).isEmpty();
            answer.complete(204);
            senders.forEach(CompletableFuture::join);
        }
        assertThat(log("DELIVERED")).hasSize(1);
    }

    @Test
    void twoInstancesQueueAnEventOnceAndTheClaimOfAKilledOneLapses(@Autowired WebhookDeliveryQueue queue) {
        String initiative = newEvent();
        List<Webhook> readByBoth = table.all();
        queue.fill(readByBoth);
        queue.fill(readByBoth);
        assertThat(table.claimDue(List.of(readByBoth.get(0).id()), UUID.randomUUID(), clock.instant()))
                .hasSize(1);

        dispatchAfter(Duration.ofSeconds(29));
        assertThat(receiver.requests()).isEmpty();
        dispatchAfter(Duration.ofSeconds(1));
        assertThat(receivedInitiatives()).containsExactly(initiative);
    }

    @Test
    void anEndlessAnswerIsCutOff() throws Exception {
        CountDownLatch disconnected = new CountDownLatch(1);
        receiver.answer(exchange -> {
            try {
                exchange.sendResponseHeaders(200, 0);
                while (true) {
                    exchange.getResponseBody().write(new byte[8192]);
                }
            } finally {
                disconnected.countDown();
            }
        });
        assertThat(api(post(path + "/test"), 200).path("state").asString()).isEqualTo("DELIVERED");
        assertThat(disconnected.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void redirectsAreNotFollowedAndTestsAreNotRetried() throws Exception {
        receiver.answer(exchange -> {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            exchange.sendResponseHeaders(307, -1);
        });
        assertThat(api(post(path + "/test"), 200).path("failure").asString()).isEqualTo("REDIRECT");
        dispatchAfter(Duration.ofMinutes(1));
        assertThat(receiver.requests()).hasSize(1);
        assertThat(api(get(path), 200).path("failed").asInt()).isZero();
    }

    @Test
    void privateAddressesAreCheckedAtRegistrationAndBeforeEachRequest() throws Exception {
        PrivateAddresses.allow(guard, false);
        assertThat(create(Map.of("url", receiver.url()), 422)
                        .at("/errors/0/message")
                        .asString())
                .contains("hito.network.private-addresses");
        assertThat(api(post(path + "/test"), 200).path("failure").asString()).isEqualTo("PRIVATE_ADDRESS");
        assertThat(receiver.requests()).isEmpty();
    }

    @Test
    void invalidInputNamesEveryProblem() throws Exception {
        for (String url :
                List.of("", "no url", "ftp://127.0.0.1", "http://user:password@127.0.0.1", "http://127.0.0.1:99999")) {
            JsonNode errors = create(
                            Map.of("url", url, "types", List.of("*", "hito.milestone.aproved"), "format", "XML"), 422)
                    .path("errors");
            assertThat(errors)
                    .as(url)
                    .extracting(it -> it.path("field").asString())
                    .containsExactly("url", "types", "format");
            assertThat(errors.at("/1/message").asString()).contains("hito.milestone.aproved");
        }
    }

    @Test
    void aNewSecretReplacesTheOldOneAndNoCredentialIsShownAgain(@Autowired JdbcClient jdbc) throws Exception {
        String replacement = api(post(path + "/secret"), 200).path("secret").asString();
        api(post(path + "/test"), 200);
        Request request = receiver.requests().get(0);
        request.verify(replacement);
        assertThatThrownBy(() -> request.verify(secret)).isInstanceOf(WebhookVerificationException.class);

        String audited = jdbc.sql(
                        "SELECT string_agg(data::text, '') FROM audit_value JOIN audit_entry USING (stream, seq) WHERE event LIKE 'webhook.%'")
                .query(String.class)
                .single();
        for (String shown : List.of(
                audited,
                api(get("/api/webhooks"), 200).toString(),
                page(get("/webhooks"), 200),
                page(get(path.replace("/api", "")), 200))) {
            assertThat(shown).contains("127.0.0.1").doesNotContain("whsec_", WebhookReceiver.URL_KEY);
        }
    }

    @Test
    void thePageCreatesATeamsWebhookThatPostsALabelTheInitiativeAndALink(@Autowired Initiatives initiatives)
            throws Exception {
        api(delete(path), 204);
        api(get(path), 404);
        assertThat(page(post("/webhooks/new").param("url", "teams").param("name", "Canal"), 422))
                .contains("id=\"url-error\"", "value=\"Canal\"");
        assertThat(page(
                        post("/webhooks/new")
                                .param("url", receiver.url())
                                .param("format", "TEAMS")
                                .param("types", REGISTERED),
                        200))
                .contains("whsec_");
        String initiative = newEvent();
        dispatch();

        assertThat(receiver.requests()).hasSize(1);
        JsonNode attachment = receiver.requests().get(0).json().at("/attachments/0");
        assertThat(attachment.path("contentType").asString()).isEqualTo("application/vnd.microsoft.card.adaptive");
        assertThat(attachment.at("/content/body").findValuesAsString("text"))
                .containsExactly(
                        "Iniciativa registrada",
                        initiatives.get(UUID.fromString(initiative)).name());
        assertThat(attachment.at("/content/actions/0/url").asString()).endsWith("/initiatives/" + initiative);
    }

    @Test
    void retryAfterDelaysEveryDeliveryOfTheWebhook() throws Exception {
        receiver.answer(exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "600");
            exchange.sendResponseHeaders(429, -1);
        });
        String first = newEvent();
        String second = newEvent();
        dispatch();
        receiver.answer(204);
        dispatchAfter(Duration.ofSeconds(599));
        assertThat(receivedInitiatives()).containsExactly(first);
        assertThat(page(get(pagePath()), 200)).contains("pidió esperar hasta");

        dispatchAfter(Duration.ofSeconds(2));

        assertThat(receivedInitiatives()).containsExactlyInAnyOrder(first, first, second);
        assertThat(api(get(path), 200).hasNonNull("retryAfter")).isFalse();
    }

    @Test
    void aGoneReceiverPausesTheWebhookAndItsSuccessorGetsTheBacklog(@Autowired JdbcClient jdbc) throws Exception {
        receiver.answer(410);
        List<String> events = List.of(newEvent(), newEvent());
        dispatch();
        dispatchAfter(Duration.ofHours(1));
        assertThat(receiver.requests()).hasSize(1);
        assertThat(api(get(path), 200).path("pauseReason").asString()).isEqualTo("GONE");
        assertThat(page(get("/"), 200)).contains("Hito pausó el webhook");
        assertThat(page(get(pagePath()), 200)).contains("HTTP 410)");

        try (WebhookReceiver successor = new WebhookReceiver()) {
            assertThat(edit(Map.of("url", successor.url()), 200).at("/types/0").asString())
                    .isEqualTo(REGISTERED);
            api(post(path + "/resume"), 200);
            dispatch();
            assertThat(successor.requests())
                    .extracting(it -> it.json().at("/data/initiative").asString())
                    .isEqualTo(events);
        }
        assertThat(api(get(path), 200).path("status").asString()).isEqualTo("ENABLED");
        assertThat(jdbc.sql("""
                                SELECT event FROM audit_entry JOIN audit_value USING (stream, seq)
                                WHERE event LIKE 'webhook.%' AND strpos(data::text, ?) > 0 ORDER BY seq
                                """)
                        .param(table.all().get(0).id().toString())
                        .query(String.class)
                        .list())
                .containsExactly("webhook.created", "webhook.gone", "webhook.changed", "webhook.resumed");
    }

    @Test
    void thePageEditsAWebhookWithoutShowingOrLosingItsUrl() throws Exception {
        edit(Map.of("types", List.of("hito.milestone.*")), 200);
        edit(Map.of("url", "ftp://127.0.0.1", "types", List.of("nothing")), 422);
        String edit = pagePath() + "/edit";
        String form = page(get(edit), 200);
        assertThat(form)
                .containsPattern("value=\"hito\\.milestone\\.\\*\"\\s+checked")
                .doesNotContain(WebhookReceiver.URL_KEY);
        String version = form.replaceFirst("(?s).*name=\"_version\" value=\"([^\"]*)\".*", "$1");
        assertThat(page(post(edit).param("url", "nowhere").param("name", "CRM"), 422))
                .contains("id=\"url-error\"", "value=\"CRM\"");

        page(post(edit).param("url", "").param("name", "CRM").param("_version", version), 302);
        page(post(edit).param("url", "").param("name", "ERP").param("_version", version), 409);

        JsonNode saved = api(get(path), 200);
        assertThat(saved.path("name").asString()).isEqualTo("CRM");
        assertThat(saved.path("types")).extracting(JsonNode::asString).containsExactly("*");
        api(post(path + "/test"), 200);
        receiver.requests().get(0).verify(secret);
    }

    @Test
    void aKeyEncryptsStoredAndNewCredentialsAndCanBeReplacedOrRemoved() throws Exception {
        restartWithKeys(KEY, "");
        create(Map.of("url", receiver.url()), 201);
        List<Webhook> encrypted = table.all();
        assertThat(encrypted)
                .hasSize(2)
                .allSatisfy(it -> assertThat(it.url() + it.secret()).doesNotContain("whsec_", WebhookReceiver.URL_KEY));
        restartWithKeys(KEY, "");
        assertThat(table.all()).as("a further start changes nothing").isEqualTo(encrypted);

        restartWithKeys(KEY + " too", KEY);
        restartWithKeys(KEY + " too", "");
        api(post(path + "/test"), 200);
        receiver.requests().get(0).verify(secret);

        restartWithKeys("", KEY + " too");
        assertThat(table.all()).extracting(Webhook::url).containsOnly(receiver.url());
        assertThatThrownBy(() -> new WebhookCipher(new WebhookSettings(false, Duration.ZERO, "short", "")))
                .hasMessageContaining("openssl rand");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "another key that is also long enough"})
    void aMissingOrWrongKeyPausesTheWebhookUntilTheKeyIsBack(String wrong) throws Exception {
        restartWithKeys(KEY, "");
        restartWithKeys(wrong, "");
        String initiative = newEvent();
        dispatch();
        api(post(path + "/test"), 409);
        assertThat(receiver.requests()).isEmpty();
        assertThat(api(get(path), 200).path("status").asString()).isEqualTo("PAUSED");
        assertThat(page(get("/"), 200)).contains("Hito pausó el webhook");
        assertThat(page(get(pagePath()), 200)).contains("hito.webhooks.encryption-key");

        restartWithKeys(KEY, "");
        dispatch();

        assertThat(receivedInitiatives()).containsExactly(initiative);
    }

    @Test
    void aWebhookWhoseKeyIsLostWorksAgainWithItsUrlAndANewSecret() throws Exception {
        restartWithKeys(KEY, "");
        restartWithKeys("", "");
        edit(Map.of("url", receiver.url()), 200);
        api(post(path + "/secret"), 200);
        assertThat(api(post(path + "/test"), 200).path("state").asString()).isEqualTo("DELIVERED");
    }

    @Test
    void restoredInstanceSendsNothingUntilItGoesLive(@Autowired ApplicationContext context) throws Exception {
        String initiative = newEvent();
        RestoredCopy copy = new RestoredCopy(context);
        try {
            dispatch();
            api(post(path + "/test"), 409);
            assertThat(receiver.requests()).isEmpty();

            api(post("/api/backups/go-live"), 204);
            dispatch();
        } finally {
            copy.close();
        }
        assertThat(receivedInitiatives()).containsExactly(initiative);
    }

    @Test
    void dispatcherSkipsRoundsWithoutWebhooksUntilOneIsCreated() throws Exception {
        assertThat(dispatcher.skipsRound()).isFalse();
        api(delete(path), 204);
        dispatch();
        assertThat(Stream.generate(dispatcher::skipsRound).limit(100).takeWhile(skips -> skips))
                .hasSize(29);
        dispatch();
        create(Map.of("url", receiver.url()), 201);
        assertThat(dispatcher.skipsRound()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUDITOR", "DIRECTOR"})
    void onlyAdministratorsHaveAccess(String role) throws Exception {
        RequestPostProcessor other = as.person(fixture.person("other", role));
        for (MockHttpServletRequestBuilder request : List.of(
                get("/api/webhooks"),
                post("/api/webhooks").contentType(MediaType.APPLICATION_JSON).content("{}"),
                get(path),
                get(path + "/deliveries"),
                delete(path),
                post(path + "/test"),
                post(path + "/edit").contentType(MediaType.APPLICATION_JSON).content("{}"),
                post(path + "/secret"),
                post(path + "/pause"),
                post(path + "/redeliver"))) {
            mvc.perform(request.with(other)).andExpect(status().isForbidden());
        }
    }

    private void restartWithKeys(String key, String previous) {
        ReflectionTestUtils.setField(cipher, "settings", new WebhookSettings(false, Duration.ZERO, key, previous));
        webhookReencryption.afterSingletonsInstantiated();
    }

    private String pagePath() {
        return path.replace("/api", "");
    }

    private JsonNode edit(Map<String, Object> body, int expected) throws Exception {
        return api(
                post(path + "/edit")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(JsonMapper.shared().writeValueAsString(body)),
                expected);
    }

    /** Registers an initiative and returns its id. */
    private String newEvent() {
        return fixture.registered().initiative().toString();
    }

    private List<String> receivedInitiatives() {
        return receiver.requests().stream()
                .map(it -> it.json().at("/data/initiative").asString())
                .toList();
    }

    private void dispatch() {
        dispatcher.dispatch().forEach(CompletableFuture::join);
    }

    private void dispatchAfter(Duration time) {
        clock.advance(time);
        dispatch();
    }

    private JsonNode log(String state) throws Exception {
        return api(get(path + "/deliveries?state=" + state), 200).path("items");
    }

    private JsonNode create(Map<String, Object> body, int expected) throws Exception {
        return api(
                post("/api/webhooks")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(JsonMapper.shared().writeValueAsString(body)),
                expected);
    }

    private JsonNode api(MockHttpServletRequestBuilder request, int expected) throws Exception {
        return JsonMapper.shared().readTree(send(request.with(as.person(admin)), expected));
    }

    private String page(MockHttpServletRequestBuilder request, int expected) throws Exception {
        return send(request.with(as.visitor(admin)), expected);
    }

    private String send(MockHttpServletRequestBuilder request, int expected) throws Exception {
        return mvc.perform(request)
                .andExpect(status().is(expected))
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }
}

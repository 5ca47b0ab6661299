package org.hito.notification.smtp;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Gets access tokens with the client credentials grant (RFC 6749, section 4.4) and reuses each until shortly before it expires. */
final class AccessTokens {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RENEW_BEFORE = Duration.ofMinutes(1);

    /** Assumed when the response has no {@code expires_in}. */
    private static final int DEFAULT_SECONDS = 300;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final OAuth2Settings settings;
    private final Clock clock;
    private volatile @Nullable Token cached;

    private record Token(String value, Instant renewAt) {}

    AccessTokens(OAuth2Settings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /** @throws SendFailed if the token endpoint cannot be reached or issues no token */
    String current() {
        Token token = cached;
        if (token == null || !clock.instant().isBefore(token.renewAt)) {
            token = fetch();
            cached = token;
        }
        return token.value;
    }

    /** Drops a token that the mail server has rejected. A token carries the permissions that were granted when it was issued. */
    void discard() {
        cached = null;
    }

    private Token fetch() {
        Instant requested = clock.instant();
        HttpResponse<String> response = post();
        JsonNode body = json(response.body());
        String value = body.path("access_token").asString("");
        if (response.statusCode() == 200 && !value.isBlank()) {
            int seconds = body.path("expires_in").asInt(DEFAULT_SECONDS);
            return new Token(value, requested.plusSeconds(seconds).minus(RENEW_BEFORE));
        }
        String error = body.path("error").asString("without an access token") + " "
                + body.path("error_description").asString("");
        boolean unavailable = response.statusCode() >= 500 || response.statusCode() == 429;
        throw new SendFailed(
                unavailable ? FailureReason.TOKEN_UNREACHABLE : FailureReason.TOKEN_REJECTED,
                "Token endpoint: HTTP " + response.statusCode() + " " + error.replace(settings.clientSecret(), "…"));
    }

    private HttpResponse<String> post() {
        String form = "grant_type=client_credentials&client_id=" + encoded(settings.clientId()) + "&client_secret="
                + encoded(settings.clientSecret()) + "&scope=" + encoded(settings.scope());
        HttpRequest request = HttpRequest.newBuilder(URI.create(settings.tokenUri()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Accept", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        // A timeout on the request itself would not cover a body that stalls.
        CompletableFuture<HttpResponse<String>> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unreachable(e);
        } finally {
            response.cancel(true);
        }
    }

    private static SendFailed unreachable(Exception failure) {
        return new SendFailed(FailureReason.TOKEN_UNREACHABLE, "Token endpoint: " + MailErrorText.cause(failure));
    }

    private static JsonNode json(String body) {
        try {
            return JsonMapper.shared().readTree(body);
        } catch (JacksonException notJson) {
            return MissingNode.getInstance();
        }
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}

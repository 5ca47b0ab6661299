package org.hito.notification.smtp;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientClientCredentialsTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** Gets access tokens with the client credentials grant, and reuses each until shortly before it expires. */
final class AccessTokens {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RENEW_BEFORE = Duration.ofMinutes(1);

    private record Token(String value, Instant renewAt) {}

    private final RestClientClientCredentialsTokenResponseClient client =
            new RestClientClientCredentialsTokenResponseClient();
    private final ClientRegistration registration;
    private final Clock clock;
    private volatile @Nullable Token cached;

    AccessTokens(OAuth2Settings settings, Clock clock) {
        this.clock = clock;
        this.registration = ClientRegistration.withRegistrationId("mail")
                .authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
                .clientAuthenticationMethod(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                .tokenUri(settings.tokenUri())
                .clientId(settings.clientId())
                .clientSecret(settings.clientSecret())
                .scope(settings.scope().split(" +"))
                .build();
        JdkClientHttpRequestFactory http = new JdkClientHttpRequestFactory();
        http.setReadTimeout(TIMEOUT);
        client.setRestClient(RestClient.builder()
                .requestFactory(http)
                .configureMessageConverters(it -> it.addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
                .build());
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
        try {
            OAuth2AccessToken token = client.getTokenResponse(new OAuth2ClientCredentialsGrantRequest(registration))
                    .getAccessToken();
            Duration lifetime = Duration.between(
                    Objects.requireNonNull(token.getIssuedAt()), Objects.requireNonNull(token.getExpiresAt()));
            return new Token(
                    token.getTokenValue(), clock.instant().plus(lifetime).minus(RENEW_BEFORE));
        } catch (OAuth2AuthorizationException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            boolean unavailable = cause instanceof ResourceAccessException
                    || cause instanceof HttpServerErrorException
                    || cause instanceof HttpClientErrorException.TooManyRequests;
            throw new SendFailed(
                    unavailable ? FailureReason.TOKEN_UNREACHABLE : FailureReason.TOKEN_REJECTED,
                    "Token endpoint: "
                            + String.valueOf(cause.getMessage()).replace(registration.getClientSecret(), "…"));
        }
    }
}

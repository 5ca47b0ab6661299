package org.hito.identity.provider.web;

import jakarta.servlet.http.HttpServletRequest;
import java.io.Serial;
import java.io.Serializable;
import java.net.URI;
import java.net.URL;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.hito.identity.IdentityChecks;
import org.hito.identity.provider.VerifiedAccount;
import org.hito.platform.problem.NotFound;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserService;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestCustomizers;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.oidc.OidcScopes;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Runs the OpenID Connect code flow with Spring Security. It checks state, nonce and PKCE, then the token's signature,
 * issuer, audience and times. The provider's tokens are not stored.
 */
@Component
@ConditionalOnOAuth2ClientRegistrationProperties
class OpenIdExchange {

    private final ClientRegistrationRepository clients;
    private final DefaultOAuth2AuthorizationRequestResolver requestResolver;
    private final OidcAuthorizationCodeAuthenticationProvider answers = new OidcAuthorizationCodeAuthenticationProvider(
            new RestClientAuthorizationCodeTokenResponseClient(), new OidcUserService());

    OpenIdExchange(ClientRegistrationRepository clients) {
        this.clients = clients;
        this.requestResolver = new DefaultOAuth2AuthorizationRequestResolver(clients, ProviderPages.WAY);
        requestResolver.setAuthorizationRequestCustomizer(OAuth2AuthorizationRequestCustomizers.withPkce());
    }

    /**
     * The state needed when the browser returns, in types whose serialised form survives a Spring upgrade.
     *
     * @param address the URL to which the browser is redirected
     */
    record Question(String address, String client, String back, String state, HashMap<String, Object> secrets)
            implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;

        private OAuth2AuthorizationRequest toAuthorizationRequest() {
            return OAuth2AuthorizationRequest.authorizationCode()
                    .authorizationUri(address)
                    .clientId(client)
                    .redirectUri(back)
                    .scope(OidcScopes.OPENID)
                    .state(state)
                    .attributes(secrets)
                    .build();
        }
    }

    /**
     * @param other whether the provider should ask for another account instead of using the signed-in one
     * @param fresh whether the provider must authenticate the person again
     * @param request a request to {@link ProviderPages#WAY} followed by a provider's id
     */
    Question authorize(String provider, boolean other, boolean fresh, HttpServletRequest request) {
        ClientRegistration client = client(provider);
        OAuth2AuthorizationRequest asked = requestResolver.resolve(request);
        if (asked == null) {
            throw new NotFound("problem.not-found");
        }
        if (fresh) {
            asked = OAuth2AuthorizationRequest.from(asked)
                    .additionalParameters(freshSignIn(client))
                    .build();
        } else if (other) {
            asked = OAuth2AuthorizationRequest.from(asked)
                    .additionalParameters(it -> it.put("prompt", "select_account"))
                    .build();
        }
        return new Question(
                asked.getAuthorizationRequestUri(),
                asked.getClientId(),
                String.valueOf(asked.getRedirectUri()),
                String.valueOf(asked.getState()),
                new HashMap<>(asked.getAttributes()));
    }

    /**
     * Google cannot be made to authenticate again. It can only report when it last did. With {@code max_age=0}, Entra's
     * token expires as it is issued.
     */
    private static Map<String, Object> freshSignIn(ClientRegistration client) {
        return "https://accounts.google.com".equals(client.getProviderDetails().getIssuerUri())
                ? Map.of("prompt", "select_account", "claims", "{\"id_token\":{\"auth_time\":{\"essential\":true}}}")
                : Map.of("prompt", "login", "max_age", String.valueOf(IdentityChecks.LIFETIME.toSeconds()));
    }

    /**
     * @param said the parameters of the callback request
     * @throws OAuth2AuthenticationException if any check fails
     */
    VerifiedAccount verify(String provider, Question question, Map<String, String> said) {
        String code = said.get("code");
        OAuth2AuthorizationResponse answer = (code == null
                        ? OAuth2AuthorizationResponse.error(said.getOrDefault("error", "no_code"))
                        : OAuth2AuthorizationResponse.success(code))
                .redirectUri(question.back)
                .state(said.getOrDefault("state", ""))
                .build();
        Authentication proven = answers.authenticate(new OAuth2LoginAuthenticationToken(
                client(provider), new OAuth2AuthorizationExchange(question.toAuthorizationRequest(), answer)));
        if (proven == null || !(proven.getPrincipal() instanceof OidcUser user)) {
            throw new OAuth2AuthenticationException("no_openid");
        }
        URL issuer = user.getIdToken().getIssuer();
        String subject = user.getSubject();
        if (issuer == null || subject == null) {
            throw new OAuth2AuthenticationException("no_subject");
        }
        return new VerifiedAccount(provider, issuer.toString(), subject, user.getClaims());
    }

    /** The provider's logout URL, if it has one. */
    Optional<URI> logoutUri(String provider) {
        ClientRegistration client = client(provider);
        return Optional.ofNullable(
                        client.getProviderDetails().getConfigurationMetadata().get("end_session_endpoint"))
                .map(it -> UriComponentsBuilder.fromUriString(it.toString())
                        .queryParam("client_id", "{client}")
                        .queryParam("post_logout_redirect_uri", "{back}")
                        .encode()
                        .buildAndExpand(
                                client.getClientId(),
                                ServletUriComponentsBuilder.fromCurrentContextPath()
                                        .path("/sign-in")
                                        .toUriString())
                        .toUri());
    }

    private ClientRegistration client(String provider) {
        ClientRegistration client = clients.findByRegistrationId(provider);
        if (client == null) {
            throw new NotFound("problem.not-found");
        }
        return client;
    }
}

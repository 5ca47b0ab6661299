package org.hito.identity.provider.web;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.identity.provider.IdentityProviders;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientPropertiesMapper;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;

/**
 * Builds the OAuth client registrations from Spring's standard properties. Spring would contact each provider at startup and
 * fail without a response. Here discovery waits for the first sign-in, so password sign-in works while a provider is down.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnOAuth2ClientRegistrationProperties
@EnableConfigurationProperties(OAuth2ClientProperties.class)
class ProviderClients {

    private static final String BACK = "{baseUrl}/login/oauth2/code/{registrationId}";

    /** @param checked reports missing settings before Spring fails on them */
    @Bean
    ClientRegistrationRepository clientRegistrationRepository(
            IdentityProviders checked, OAuth2ClientProperties settings) {
        return new LazyClientRegistrations(settings);
    }

    private record LazyClientRegistrations(OAuth2ClientProperties settings, Map<String, ClientRegistration> known)
            implements ClientRegistrationRepository {

        LazyClientRegistrations(OAuth2ClientProperties settings) {
            this(settings, new ConcurrentHashMap<>());
        }

        @Override
        public @Nullable ClientRegistration findByRegistrationId(String id) {
            OAuth2ClientProperties.Registration set = settings.getRegistration().get(id);
            return set == null ? null : known.computeIfAbsent(id, it -> ask(it, set));
        }

        private ClientRegistration ask(String id, OAuth2ClientProperties.Registration set) {
            OAuth2ClientProperties one = new OAuth2ClientProperties();
            one.getRegistration().put(id, set);
            one.getProvider().putAll(settings.getProvider());
            ClientRegistration found = Objects.requireNonNull(new OAuth2ClientPropertiesMapper(one)
                    .asClientRegistrations()
                    .get(id));
            ClientRegistration.Builder ours = ClientRegistration.withClientRegistration(found);
            if (set.getRedirectUri() == null) {
                ours.redirectUri(BACK);
            }
            if (set.getScope() == null) {
                ours.scope("openid", "profile", "email");
            }
            return ours.build();
        }
    }
}

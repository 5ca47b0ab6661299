package org.hito.identity.provider;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.hito.identity.signin.ExternalSignIns;
import org.hito.platform.problem.NotFound;
import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriComponentsBuilder;

/** The configured OpenID Connect providers. None is contacted before the first sign-in. */
@Component
public class IdentityProviders implements ExternalSignIns {

    private static final String SETTINGS = "spring.security.oauth2.client.";
    private static final String KNOWN_BY_ITSELF = "google";
    private static final Address NO_ADDRESS = new Address(null, null);

    private final Map<String, String> names = new TreeMap<>();
    private final Map<String, Address> addressOf = new TreeMap<>();

    IdentityProviders(Environment environment) {
        Map<String, Registration> set = all(environment, SETTINGS + "registration", Registration.class);
        if (!set.isEmpty()) {
            Map<String, Address> addresses = all(environment, SETTINGS + "provider", Address.class);
            set.forEach((id, one) -> {
                check(id, one, addresses);
                addressOf.put(id, addresses.getOrDefault(one.provider == null ? id : one.provider, NO_ADDRESS));
                names.put(id, one.clientName == null ? StringUtils.capitalize(id.replace('-', ' ')) : one.clientName);
            });
        }
    }

    record Registration(
            @Nullable String clientId,
            @Nullable String clientSecret,
            @Nullable String clientAuthenticationMethod,
            @Nullable String clientName,
            @Nullable String provider) {}

    record Address(@Nullable String issuerUri, @Nullable String jwkSetUri) {}

    private static <T> Map<String, T> all(Environment environment, String name, Class<T> type) {
        return Objects.requireNonNullElse(
                Binder.get(environment)
                        .bind(name, Bindable.mapOf(String.class, type))
                        .orElse(null),
                Map.of());
    }

    /** Reports missing settings at startup rather than at the first sign-in. */
    private static void check(String id, Registration one, Map<String, Address> addresses) {
        String registration = SETTINGS + "registration." + id;
        if (!StringUtils.hasText(one.clientId)) {
            throw new StartupRefused(registration + ".client-id is missing: the provider gave it to you for Hito.");
        }
        if (!StringUtils.hasText(one.clientSecret) && one.clientAuthenticationMethod == null) {
            throw new StartupRefused(registration + ".client-secret is missing: the provider gave it to you for Hito.");
        }
        String provider = one.provider == null ? id : one.provider;
        Address address = addresses.get(provider);
        boolean found =
                address != null && (StringUtils.hasText(address.issuerUri) || StringUtils.hasText(address.jwkSetUri));
        if (!found && !provider.equals(KNOWN_BY_ITSELF)) {
            throw new StartupRefused(
                    "%sprovider.%s.issuer-uri is missing: the address of the OpenID Connect provider, such as https://id.example.org/realms/chamber."
                            .formatted(SETTINGS, provider));
        }
    }

    /** The display names by provider id. */
    public Map<String, String> names() {
        return names;
    }

    /** The display name, or the id if the provider is no longer configured. */
    public String name(String id) {
        return names.getOrDefault(id, id);
    }

    MailClaimPolicy trust(String id) {
        return new MailClaimPolicy(addressOf.getOrDefault(id, NO_ADDRESS).issuerUri);
    }

    boolean isEntra(String id) {
        Address address = addressOf.getOrDefault(id, NO_ADDRESS);
        return MailClaimPolicy.isEntra(address.issuerUri) || MailClaimPolicy.isEntra(address.jwkSetUri);
    }

    public void require(String id) {
        if (!names.containsKey(id)) {
            throw new NotFound("problem.not-found");
        }
    }

    @Override
    public List<ProviderLink> offered(String to) {
        return signInLinks("to", to);
    }

    /**
     * Returns a sign-in link for each provider.
     *
     * @param parameter the name of a query parameter that each link carries with the given value
     */
    public List<ProviderLink> signInLinks(String parameter, String value) {
        return names.entrySet().stream()
                .map(it -> new ProviderLink(
                        it.getValue(),
                        UriComponentsBuilder.fromPath("/sign-in/with/" + it.getKey())
                                .queryParam(parameter, "{value}")
                                .encode()
                                .buildAndExpand(value)
                                .toUriString()))
                .toList();
    }

    @Override
    public Optional<ProviderLink> signOutLink(@Nullable String provider) {
        return Optional.ofNullable(provider)
                .filter(names::containsKey)
                .map(it -> new ProviderLink(name(it), "/sign-in/with/" + it + "/leave"));
    }
}

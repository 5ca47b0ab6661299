package org.hito.identity.provider;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.Role;
import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** The configured rules that map an identity provider's claims to roles. An invalid rule prevents startup. */
@Component
class RoleRules {

    private static final Logger LOG = LoggerFactory.getLogger(RoleRules.class);
    private static final String SETTING = "hito.identity.roles";

    /** Used instead of a role to admit users without one, such as council members. */
    private static final String NO_ROLE = "none";

    private static final Bindable<Map<String, Map<String, List<String>>>> SHAPE =
            Bindable.of(ResolvableType.forClassWithGenerics(
                    Map.class,
                    ResolvableType.forClass(String.class),
                    ResolvableType.forClassWithGenerics(
                            Map.class,
                            ResolvableType.forClass(String.class),
                            ResolvableType.forClassWithGenerics(List.class, String.class))));

    private final Map<String, List<RoleRule>> byProvider = new TreeMap<>();
    private final IdentityProviders identityProviders;

    RoleRules(Environment environment, IdentityProviders identityProviders) {
        this.identityProviders = identityProviders;
        read(environment).forEach((provider, roles) -> {
            if (!identityProviders.names().containsKey(provider)) {
                throw new StartupRefused("%s.%s gives roles to people of a provider that is not set up. Set up: %s."
                        .formatted(
                                SETTING,
                                provider,
                                identityProviders.names().isEmpty()
                                        ? "none"
                                        : String.join(
                                                ", ", identityProviders.names().keySet())));
            }
            List<RoleRule> rules = new ArrayList<>();
            roles.forEach((role, texts) ->
                    texts.forEach(text -> rules.add(rule(SETTING + "." + provider + "." + role, role, text.strip()))));
            byProvider.put(provider, rules);
        });
        withoutSingleTenant()
                .forEach(it -> LOG.warn(
                        "The mail-domain and email rules of {}.{} match nobody: set the provider's issuer-uri to the address with your Entra tenant id.",
                        SETTING,
                        it));
    }

    /** Ids of the Entra providers that have a mail address rule but accept more than one tenant. */
    List<String> withoutSingleTenant() {
        return byProvider.keySet().stream()
                .filter(it -> identityProviders.isEntra(it)
                        && !identityProviders.trust(it).isSingleTenant())
                .filter(it -> of(it).anyMatch(RoleRule::usesAddress))
                .toList();
    }

    boolean usesGroups(String provider) {
        return of(provider).anyMatch(it -> it.claim().equals(VerifiedAccount.GROUPS));
    }

    /** Whether a rule admits this user without an existing Hito account. */
    boolean admits(VerifiedAccount account) {
        return matching(account).findAny().isPresent();
    }

    /** Each role with the first rule that gives it. */
    Map<Role, String> roles(VerifiedAccount account) {
        Map<Role, String> given = new EnumMap<>(Role.class);
        matching(account).forEach(it -> {
            if (it.role() != null) {
                given.putIfAbsent(it.role(), account.provider() + ": " + it);
            }
        });
        return given;
    }

    private Stream<RoleRule> matching(VerifiedAccount account) {
        return of(account.provider()).filter(it -> it.matches(account, identityProviders.trust(account.provider())));
    }

    private Stream<RoleRule> of(String provider) {
        return byProvider.getOrDefault(provider, List.of()).stream();
    }

    private static Map<String, Map<String, List<String>>> read(Environment environment) {
        try {
            return Objects.requireNonNullElse(
                    Binder.get(environment).bind(SETTING, SHAPE).orElse(null), Map.of());
        } catch (BindException e) {
            throw new StartupRefused(
                    "%s is given as %s.<provider>.<role>=<claim>=<value>, such as %s.keycloak.director=groups=directors."
                            .formatted(SETTING, SETTING, SETTING),
                    e);
        }
    }

    private static RoleRule rule(String setting, String role, String text) {
        int equals = text.indexOf('=');
        if (equals < 1 || equals == text.length() - 1) {
            throw new StartupRefused(
                    "%s is a claim and its value, such as groups=directors or %s=example.org, and was given as \"%s\"."
                            .formatted(setting, RoleRule.MAIL_DOMAIN, text));
        }
        return new RoleRule(
                role(setting, role),
                text.substring(0, equals).strip(),
                text.substring(equals + 1).strip());
    }

    private static @Nullable Role role(String setting, String name) {
        if (name.equalsIgnoreCase(NO_ROLE)) {
            return null;
        }
        Optional<Role> role = Arrays.stream(Role.values())
                .filter(it -> it.name().equalsIgnoreCase(name))
                .findFirst();
        return role.orElseThrow(() ->
                new StartupRefused("%s names no role. Roles are %s, and %s for people who come in without one."
                        .formatted(
                                setting,
                                Arrays.stream(Role.values())
                                        .map(it -> it.name().toLowerCase(Locale.ROOT))
                                        .collect(Collectors.joining(", ")),
                                NO_ROLE)));
    }
}

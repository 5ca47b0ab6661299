package org.hito.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.identity.Role;
import org.hito.platform.startup.StartupRefused;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

class RoleRulesTest {

    private static final String CLIENT = "spring.security.oauth2.client.";
    private static final String TENANT = "11111111-2222-3333-4444-555555555555";
    private static final String OTHER_TENANT = "66666666-2222-3333-4444-555555555555";
    private static final String CONSUMERS = "9188040d-6c67-4c5b-b112-36a304b66dad";

    private final MockEnvironment settings = new MockEnvironment()
            .withProperty(CLIENT + "registration.google.client-id", "x")
            .withProperty(CLIENT + "registration.google.client-secret", "x")
            .withProperty(CLIENT + "registration.chamber.client-id", "x")
            .withProperty(CLIENT + "registration.chamber.client-secret", "x")
            .withProperty(CLIENT + "provider.chamber.issuer-uri", "https://id.example.org");

    @Test
    void rolesFollowGroupsClaimsAndVerifiedAddresses() {
        settings.withProperty("hito.identity.roles.chamber.director", "groups=directors, groups=heads");
        settings.withProperty("hito.identity.roles.chamber.auditor", "realm_access.roles=auditor");
        settings.withProperty("hito.identity.roles.google.none", "mail-domain=example.org");
        RoleRules rules = new RoleRules(settings, new IdentityProviders(settings));

        assertThat(rules.roles(said("chamber", Map.of("groups", List.of("all", "heads")))))
                .containsExactly(Map.entry(Role.DIRECTOR, "chamber: groups=heads"));
        assertThat(rules.roles(said("chamber", Map.of("realm_access", Map.of("roles", List.of("auditor"))))))
                .containsOnlyKeys(Role.AUDITOR);
        // a group with the same name elsewhere is a different group
        assertThat(rules.admits(said("google", Map.of("groups", List.of("heads")))))
                .isFalse();
        assertThat(rules.admits(said("google", Map.of("email", "ana@Example.org", "email_verified", true))))
                .isTrue();
        assertThat(rules.admits(said("google", Map.of("email", "ana@example.org"))))
                .isFalse();
        assertThat(rules.admits(said("google", Map.of("email", "ana@bad-example.org", "email_verified", true))))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "email=ana@example.org email_verified=true hd=example.org, true",
        "email=ana@example.org email_verified=true, false",
        "email=ana@example.org email_verified=true hd=other.example, false",
        "email=ana@example.org hd=example.org, false",
        "email=ana@other.example email_verified=true hd=example.org, false"
    })
    void googleProvesADomainOnlyWithHd(String claims, boolean admitted) {
        settings.withProperty("hito.identity.roles.google.none", "mail-domain=example.org");

        assertThat(rules().admits(token("google", "https://accounts.google.com", claims)))
                .isEqualTo(admitted);
    }

    @ParameterizedTest
    @CsvSource({
        "email=ana@example.org, true",
        "preferred_username=Ana@Example.org, true",
        "email=ana@example.org idp=https://sts.windows.net/" + TENANT + "/, true",
        "email=ana@other.example, false",
        "email=ana@example.org xms_edov=false, false",
        "email=ana@example.org acct=1, false",
        "email=ana@example.org idp=https://sts.windows.net/" + OTHER_TENANT + "/, false",
        "email=ana@example.org idp=live.com, false",
        "email=ana@example.org acct=1 xms_edov=true, true"
    })
    void aSingleEntraTenantVouchesForItsMembers(String claims, boolean admitted) {
        settings.withProperty(CLIENT + "provider.chamber.issuer-uri", entra(TENANT));
        settings.withProperty("hito.identity.roles.chamber.none", "mail-domain=example.org");

        assertThat(rules().admits(token("chamber", entra(TENANT), claims))).isEqualTo(admitted);
        assertThat(rules().admits(token("chamber", entra(OTHER_TENANT), claims)))
                .isFalse();
        assertThat(rules().withoutSingleTenant()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "issuer-uri, common, " + TENANT,
        "issuer-uri, organizations, " + TENANT,
        "issuer-uri, " + CONSUMERS + ", " + CONSUMERS,
        "jwk-set-uri, common, " + TENANT
    })
    void entraForManyTenantsVouchesForNobodyAndIsReported(String setting, String configured, String tenant) {
        settings.withProperty(CLIENT + "provider.chamber.issuer-uri", "");
        settings.withProperty(CLIENT + "provider.chamber." + setting, entra(configured));
        settings.withProperty("hito.identity.roles.chamber.none", "mail-domain=example.org");

        assertThat(rules().admits(token("chamber", entra(tenant), "email=ana@example.org email_verified=true")))
                .isFalse();
        assertThat(rules().withoutSingleTenant()).containsExactly("chamber");
    }

    @Test
    void aRuleForOneAddressNeedsAVerifiedAddressToo() {
        settings.withProperty("hito.identity.roles.chamber.administrator", "email=ana@example.org");

        assertThat(rules().roles(said("chamber", Map.of("email", "ana@example.org"))))
                .isEmpty();
        assertThat(rules().roles(said("chamber", Map.of("email", "ana@example.org", "email_verified", true))))
                .containsOnlyKeys(Role.ADMINISTRATOR);
    }

    private RoleRules rules() {
        return new RoleRules(settings, new IdentityProviders(settings));
    }

    private static String entra(String tenant) {
        return "https://login.microsoftonline.com/" + tenant + "/v2.0";
    }

    private static VerifiedAccount token(String provider, String issuer, String claims) {
        Map<String, Object> values = new HashMap<>();
        for (String claim : claims.split(" ")) {
            values.put(claim.substring(0, claim.indexOf('=')), claim.substring(claim.indexOf('=') + 1));
        }
        return new VerifiedAccount(provider, issuer, "1", values);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hito.identity.roles.keycloak.director | groups=x | Set up: chamber, google",
                "hito.identity.roles.chamber.boss | groups=x | hito.identity.roles.chamber.boss names no role",
                "hito.identity.roles.chamber.director | directors | was given as \"directors\"",
                "hito.identity.roles.chamber | groups=x | hito.identity.roles.<provider>.<role>",
                CLIENT + "registration.chamber.client-secret | '' | registration.chamber.client-secret is missing",
                CLIENT + "provider.chamber.issuer-uri | '' | provider.chamber.issuer-uri is missing"
            })
    void invalidRoleRuleStopsStartupWithAnExplanation(String setting, String value, String told) {
        settings.withProperty(setting, value);

        assertThatThrownBy(() -> new RoleRules(settings, new IdentityProviders(settings)))
                .isInstanceOf(StartupRefused.class)
                .hasMessageContaining(told);
    }

    private static VerifiedAccount said(String provider, Map<String, Object> claims) {
        return new VerifiedAccount(provider, "https://" + provider, "1", claims);
    }
}

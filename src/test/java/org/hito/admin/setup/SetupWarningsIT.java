package org.hito.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.identity.Role;
import org.hito.identity.provider.ExternalSignIn;
import org.hito.identity.provider.VerifiedAccount;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Tests the warnings that administrators see when the installation's settings have mistakes. The configured sign-in
 * providers are never contacted: the tests supply a token's claims directly.
 */
@HitoTest(
        properties = {
            "hito.backup.foldr=/secret-value",
            "spring.security.oauth2.client.provider.entra.issuer-uri=https://id.example",
            "spring.security.oauth2.client.registration.entra.client-id=hito",
            "spring.security.oauth2.client.registration.entra.client-secret=secret",
            "spring.security.oauth2.client.registration.apps.provider=entra",
            "spring.security.oauth2.client.registration.apps.client-id=apps",
            "spring.security.oauth2.client.registration.apps.client-secret=secret",
            "hito.identity.roles.entra.director=groups=directors",
            "hito.identity.roles.apps.director=roles=Hito.Director"
        })
@OwnContext("starts with mistakes in its settings")
@AtDepth(Depth.THOROUGH)
class SetupWarningsIT {

    private static final Map<String, Object> OVERAGE = Map.of("_claim_names", Map.of("groups", "src1"));

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    ExternalSignIn externalSignIn;

    @Test
    void theAdministratorsStartPageNamesEachMistakeAndLinksToItsFix() {
        assertThat(page("admin", "/"))
                .contains(
                        "El ajuste hito.backup.foldr no existe y no tiene efecto. ¿Quiso decir hito.backup.folder?",
                        "no tienen copia externa",
                        "href=\"/setup-warnings\"");
        assertThat(page("admin", "/setup-warnings?lang=en"))
                .contains("Did you mean hito.backup.folder?", "Set hito.checkpoints.copies to")
                .doesNotContain("secret-value");
        assertThat(kinds()).containsExactly("unknown-setting", "no-checkpoint-copy");
    }

    /** MockMvc trusts no proxy, because it runs without Tomcat. */
    @Test
    void anAdministratorBehindAnUntrustedProxyIsToldWhatToSet() {
        assertThat(Answer.of(
                        mvc, 200, get("/").header("X-Forwarded-Proto", "https").with(as.visitor("admin"))))
                .contains("Hito no confía en su proxy");
        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/api/setup-warnings")
                                .header("X-Forwarded-Proto", "https")
                                .with(as.person("admin"))))
                .contains("untrusted-proxy", "127.0.0.1/32");
        assertThat(kinds()).contains("no-checkpoint-copy").doesNotContain("untrusted-proxy");
    }

    @Test
    void onlyAdministratorsAndAuditorsCanReadSetupWarnings() {
        assertThat(page("auditor", "/setup-warnings")).contains("hito.backup.foldr");
        assertThat(page("director", "/")).doesNotContain("/setup-warnings");
        Answer.of(mvc, 403, get("/setup-warnings").with(as.visitor("director")));
        Answer.of(mvc, 403, get("/api/setup-warnings").with(as.person("director")));
    }

    @Test
    void aGroupOverageLeavesRolesUnchangedAndWarnsUntilTheGroupsReturn() {
        assertThat(signIn("entra", "Marta Gil", Map.of("groups", List.of("directors"))))
                .containsExactly(Role.DIRECTOR);

        assertThat(signIn("entra", "Marta Gil", OVERAGE)).containsExactly(Role.DIRECTOR);
        assertThat(signIn("entra", "Marta Gil", Map.of("hasgroups", true))).containsExactly(Role.DIRECTOR);
        assertThat(page("admin", "/")).contains("Entra no envió los grupos", "no se actualizaron: Marta Gil");

        assertThat(signIn("entra", "Marta Gil", Map.of())).isEmpty();
        assertThat(kinds()).doesNotContain("group-overage");
    }

    @Test
    void aGroupOverageAdmitsNobody() {
        assertThat(externalSignIn.of(account("entra", "Luis Paz", OVERAGE))).isEmpty();
    }

    @Test
    void aGroupOverageDoesNotMatterWhereNoRuleUsesGroups() {
        assertThat(signIn("apps", "Sara Mora", Map.of("roles", List.of("Hito.Director"))))
                .containsExactly(Role.DIRECTOR);

        assertThat(signIn("apps", "Sara Mora", OVERAGE)).isEmpty();
        assertThat(kinds()).doesNotContain("group-overage");
    }

    private Set<Role> signIn(String provider, String name, Map<String, Object> claims) {
        return externalSignIn.of(account(provider, name, claims)).orElseThrow().roles();
    }

    private static VerifiedAccount account(String provider, String name, Map<String, Object> claims) {
        Map<String, Object> all = new HashMap<>(claims);
        all.put("name", name);
        return new VerifiedAccount(provider, "https://id.example", name, all);
    }

    private List<String> kinds() {
        return JsonPath.read(Answer.of(mvc, 200, get("/api/setup-warnings").with(as.person("admin"))), "$[*].kind");
    }

    private String page(String person, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)));
    }
}

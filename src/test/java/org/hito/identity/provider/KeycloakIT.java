package org.hito.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.minutes.MinutesFixture;
import org.hito.council.session.SessionClient;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Tests signing in through a real Keycloak, with its form and the browser's redirects. */
@HitoTest(
        properties = {
            "spring.security.oauth2.client.registration.keycloak.client-id=hito",
            "spring.security.oauth2.client.registration.keycloak.client-secret=hito-secret",
            "spring.security.oauth2.client.registration.other.provider=keycloak",
            "spring.security.oauth2.client.registration.other.client-id=other",
            "spring.security.oauth2.client.registration.other.client-secret=other-secret",
            "hito.identity.roles.keycloak.director=groups=hito-direccion"
        })
@OwnContext("signs in through Keycloak")
@AtDepth(Depth.CI)
class KeycloakIT {

    private static final Map<String, String> LAURA = Map.of("username", "laura", "password", "cuatro hitos");
    private static final Map<String, String> PEDRO = Map.of("username", "pedro", "password", "cuatro hitos");
    private static final String AT_KEYCLOAK = "/login-actions/authenticate";

    private static RealKeycloak keycloak;

    @LocalServerPort
    int port;

    @Autowired
    TestPeople testPeople;

    @Autowired
    People people;

    @Autowired
    ExternalSignIn externalSignIn;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MinutesFixture minutes;

    @Autowired
    SessionClient api;

    @Autowired
    ProviderReauthentication providerReauthentication;

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry settings) throws Exception {
        keycloak = RealKeycloak.start();
        settings.add("spring.security.oauth2.client.provider.keycloak.issuer-uri", keycloak::issuer);
    }

    @BeforeEach
    void awaitKeycloak() throws Exception {
        keycloak.awaitAnswer();
    }

    @AfterAll
    static void stop() throws Exception {
        keycloak.close();
    }

    @Test
    void groupMembershipGrantsAndRevokesARole() throws Exception {
        TwoServersBrowser browser = new TwoServersBrowser(port);

        browser.open("/initiatives").follow("Ingresar con Keycloak").send(AT_KEYCLOAK, LAURA);

        assertThat(browser.path()).isEqualTo("/initiatives");
        assertThat(browser.open("/me").text()).contains("Laura Restrepo", "Dirección");
        PersonView laura = people.findByUsername("laura").orElseThrow();
        assertThat(laura.roles()).containsExactly(Role.DIRECTOR);
        assertThat(auditLogOf(laura))
                .containsSubsequence("identity.person-came", "identity.role-given-by-rule", "identity.signed-in-by");

        // she has no password, and so no other way to sign in
        assertThat(browser.open("/me/accounts")
                        .send("/leave", Map.of("_confirmed", "true"))
                        .status())
                .isEqualTo(409);

        Map<String, Object> account =
                jdbc.queryForMap("SELECT issuer, subject FROM person_account WHERE person = ?", laura.id());
        externalSignIn.of(new VerifiedAccount(
                "keycloak",
                account.get("issuer").toString(),
                account.get("subject").toString(),
                Map.of("name", "Laura Restrepo", "groups", List.of("hito-consejo"))));

        assertThat(people.findByUsername("laura").orElseThrow().roles()).isEmpty();
        assertThat(auditLogOf(laura)).contains("identity.role-taken-by-rule");
        // a user who loses a role is signed out everywhere
        assertThat(browser.open("/me").path()).isEqualTo("/sign-in");
    }

    @Test
    void existingUserMustLinkTheProviderAccountBecauseEmailAloneDoesNotMatch() throws Exception {
        String password = "cuatro hitos en marcha";
        testPeople.withPassword("keycloak-admin", password, Role.ADMINISTRATOR);
        PersonView here = testPeople.withPassword("pedro-z", password, Role.PROFESSIONAL);
        jdbc.update("UPDATE person SET email = 'pedro@camara.example' WHERE id = ?", here.id());
        TwoServersBrowser browser = new TwoServersBrowser(port);

        browser.open("/sign-in").follow("Ingresar con Keycloak").send(AT_KEYCLOAK, PEDRO);

        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.text()).contains("pedro@camara.example", "Person keycloak-admin");
        TwoServersBrowser administrator = new TwoServersBrowser(port);
        administrator.open("/sign-in").send("/sign-in", Map.of("username", "keycloak-admin", "password", password));
        assertThat(administrator.open("/newcomers").text()).contains("Pedro Zapata");

        // the auditor role cannot be combined with another
        administrator.send("/let-in", Map.of("roles", "AUDITOR,DIRECTOR"));
        assertThat(administrator.status()).isEqualTo(422);
        assertThat(administrator.text()).contains("La auditoría no se combina");

        browser.open("/sign-in").send("/sign-in", Map.of("username", "pedro-z", "password", password));
        browser.open("/me/accounts").follow("Conectar mi cuenta de Keycloak");

        assertThat(browser.path()).isEqualTo("/me/accounts");
        assertThat(browser.text()).contains("Su cuenta quedó conectada", "pedro@camara.example");
        assertThat(administrator.open("/newcomers").text()).doesNotContain("Pedro Zapata");

        browser.send("/sign-out", Map.of()).follow("Ingresar con Keycloak");

        assertThat(browser.open("/me").text()).contains("Person pedro-z", "Profesional");

        browser.send("/sign-out", Map.of());
        assertThat(browser.text()).contains("su sesión de Keycloak sigue abierta");
        browser.follow("Cerrar también la sesión de Keycloak")
                .send("/logout-confirm", Map.of("confirmLogout", "Logout"));
        assertThat(browser.path()).isEqualTo("/sign-in");
        assertThat(browser.follow("Ingresar con Keycloak").path()).startsWith("/realms/camara");
    }

    @Test
    void administratorCreatesAnAccountForARejectedProviderUser() throws Exception {
        testPeople.withPassword("keycloak-opener", "cuatro hitos en marcha", Role.ADMINISTRATOR);
        VerifiedAccount account =
                new VerifiedAccount("keycloak", keycloak.issuer(), "sofia", Map.of("name", "Sofía Ángel Ríos"));
        assertThat(externalSignIn.of(account)).isEmpty();

        new TwoServersBrowser(port)
                .open("/sign-in")
                .send("/sign-in", Map.of("username", "keycloak-opener", "password", "cuatro hitos en marcha"))
                .open("/newcomers")
                .send("/let-in", Map.of("roles", "SECRETARY"));

        assertThat(externalSignIn.of(account)).hasValueSatisfying(sofia -> {
            assertThat(sofia.username()).isEqualTo("sofia-angel-rios");
            assertThat(sofia.roles()).containsExactly(Role.SECRETARY);
        });
    }

    @Test
    void tokenIssuedForAnotherClientIsRejected() throws Exception {
        TwoServersBrowser browser = new TwoServersBrowser(port);

        browser.open("/sign-in").follow("Ingresar con Other").send(AT_KEYCLOAK, LAURA);

        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.text()).contains("No se pudo validar la respuesta");
        assertThat(browser.open("/me").path()).isEqualTo("/sign-in");
    }

    @Test
    void unsolicitedCallbackAndUnknownProviderAreRejected() throws Exception {
        TwoServersBrowser browser = new TwoServersBrowser(port);

        assertThat(browser.open("/login/oauth2/code/keycloak?code=x&state=y").status())
                .isEqualTo(400);
        assertThat(browser.open("/sign-in/with/nobody").status()).isEqualTo(404);
    }

    @Test
    void redirectUriUsesTheForwardedHostAndProtocol() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/sign-in/with/keycloak"))
                .header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Host", "hito.example.org")
                .build();

        HttpResponse<Void> answer = HttpClient.newHttpClient().send(request, BodyHandlers.discarding());

        assertThat(URLDecoder.decode(answer.headers().firstValue("Location").orElseThrow(), StandardCharsets.UTF_8))
                .startsWith(keycloak.issuer())
                .contains("redirect_uri=https://hito.example.org/login/oauth2/code/keycloak", "code_challenge=");
    }

    @Test
    void somebodyWithoutAPasswordSignsMinutesAfterAFreshSignIn() throws Exception {
        Map<String, String> credentials = Map.of("username", "marta", "password", "cuatro hitos");
        TwoServersBrowser browser = new TwoServersBrowser(port);
        browser.open("/sign-in").follow("Ingresar con Keycloak").send(AT_KEYCLOAK, credentials);
        UUID marta = people.findByUsername("marta").orElseThrow().id();
        String page = minutes.awaitingSignatureOf(marta);
        String other = minutes.awaitingSignatureOf(marta);
        api.refused(409, marta, post("/api" + page + "/signatures"), "{\"password\":\"x\",\"statement\":\"Firmo\"}");

        assertThat(checkAddress()).as("Entra rejects max_age=0").contains("prompt=login", "max_age=300");
        assertThat(browser.open(page).follow("Confirmar con Keycloak").path())
                .as("Keycloak asks again although its session is open")
                .startsWith("/realms/camara");
        assertThat(browser.send(AT_KEYCLOAK, credentials).path()).isEqualTo(page);
        assertThat(browser.open(other).text()).contains("Confirme su identidad para firmar");
        browser.open(page).send("/signatures", Map.of("statement", "Firmo"));

        assertThat(browser.text()).contains("Su firma quedó registrada", "nuevo ingreso en Keycloak");
        assertThat(jdbc.queryForList("SELECT event FROM audit_entry WHERE actor = ?", String.class, marta))
                .contains("council.minutes-signed")
                .doesNotContain("council.minutes-signature-refused");
    }

    private String checkAddress() throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/sign-in/with/keycloak?fresh=true"));
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    @Test
    void onlyARecentSignInWithTheLinkedAccountProvesAnIdentity() {
        UUID person = testPeople.add("keycloak-signer").id();
        Instant now = Instant.parse("2027-03-12T20:00:00Z");
        VerifiedAccount fresh = signer(Map.of("iat", now, "auth_time", now.minusSeconds(5)));
        externalSignIn.link(person, fresh);

        assertThat(providerReauthentication.problem(person, fresh)).isEmpty();
        assertThat(providerReauthentication.problem(UUID.randomUUID(), fresh)).contains("identity.check.other-account");
        assertThat(providerReauthentication.problem(person, signer(Map.of("iat", now))))
                .contains("identity.check.not-fresh");
        assertThat(providerReauthentication.problem(
                        person, signer(Map.of("iat", now, "auth_time", now.minusSeconds(301)))))
                .contains("identity.check.not-fresh");
    }

    private static VerifiedAccount signer(Map<String, Object> claims) {
        return new VerifiedAccount("keycloak", keycloak.issuer(), "signer", claims);
    }

    private List<String> auditLogOf(PersonView person) {
        return jdbc.queryForList("""
                SELECT e.event FROM audit_entry e JOIN audit_value v USING (stream, seq)
                WHERE stream = 'system' AND v.data::json ->> 'person' = ? ORDER BY seq
                """, String.class, person.id().toString());
    }
}

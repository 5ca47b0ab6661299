package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.options.ColorScheme;
import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.council.minutes.MinutesFixture;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.MockMvc;

/** A user creates a passkey, signs in with it and loses the device, which Chromium simulates. */
@ExtendWith(Browsers.class)
@HitoTest
@AtDepth(Depth.CI)
class PasskeyInBrowserIT {

    private static final String PASSWORD = "cuatro hitos en marcha";
    private static final String WITHOUT_VERIFICATION = """
            () => {
              const get = navigator.credentials.get.bind(navigator.credentials);
              navigator.credentials.get = ({ publicKey }) => get({ publicKey: { ...publicKey, userVerification: 'discouraged' } });
              window.tampered = true;
            }
            """;

    @LocalServerPort
    int port;

    @Autowired
    TestPeople people;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    MinutesFixture minutes;

    @Test
    void passkeyIsRegisteredRequiredAtSignInAndRemovedByAnAdministrator() throws Exception {
        PersonView person = people.withPassword("llave-" + UUID.randomUUID(), PASSWORD, Role.DIRECTOR);
        try (Visitor visitor = withDevice(Screen.DESK)) {
            visitor.signIn(person.username(), PASSWORD);
            visitor.open("/me/passkeys");
            visitor.page.fill("#label", "Mi teléfono");
            visitor.press("form[data-passkey] button");
            visitor.page.waitForSelector(".lines");
            assertThat(visitor.text()).contains("La llave quedó lista", "Mi teléfono", "sin usar");
            visitor.assertNoPageProblems();

            visitor.signOut();
            visitor.signIn(person.username(), PASSWORD);
            visitor.open("/initiatives");
            assertThat(visitor.path()).startsWith("/sign-in/passkey?to=");
            visitor.assertNoPageProblems();
            visitor.press("form[data-passkey] button");
            visitor.page.waitForURL("**/initiatives");

            visitor.signOut();
        }
        try (Visitor thief = withDevice(Screen.PHONE)) {
            thief.signIn(person.username(), PASSWORD);
            thief.press("form[data-passkey] button");
            thief.page.waitForSelector("[data-passkey-trouble]:not([hidden])");
            assertThat(thief.open("/people", 200).path()).startsWith("/sign-in/passkey");

            mvc.perform(delete("/api/people/" + person.id() + "/passkeys").with(as.person("admin")))
                    .andExpect(status().isNoContent());
            thief.signIn(person.username(), PASSWORD);
            assertThat(thief.path()).isEqualTo("/");
        }
    }

    @Test
    void secretaryMustRegisterAPasskeyWhenTheCommunityRequiresIt() throws Exception {
        PersonView secretary = people.withPassword("firma-" + UUID.randomUUID(), PASSWORD, Role.SECRETARY);
        PersonView professional = people.withPassword("obra-" + UUID.randomUUID(), PASSWORD, Role.PROFESSIONAL);
        demand("DEMANDED");
        try (Visitor visitor = withDevice(new Screen("es", ColorScheme.DARK, 390, true))) {
            visitor.signIn(professional.username(), PASSWORD);
            assertThat(visitor.path()).isEqualTo("/");
            visitor.signOut();

            visitor.signIn(secretary.username(), PASSWORD);
            assertThat(visitor.text()).contains("Su rol requiere");
            visitor.assertNoPageProblems();
            visitor.page.fill("#label", "Llave USB");
            visitor.press("form[data-passkey] button");
            visitor.page.waitForURL(url -> url.endsWith(port + "/"));
        } finally {
            demand("OFFERED");
        }
    }

    @Test
    void onlyAPasskeyRegisteredBeforeSignInCanSignMinutes() {
        PersonView secretary = people.withPassword("acta-" + UUID.randomUUID(), PASSWORD, Role.SECRETARY);
        String page = minutes.awaitingSignatureOf(secretary.id());
        try (Visitor visitor = withDevice(Screen.DESK)) {
            visitor.signIn(secretary.username(), PASSWORD);
            visitor.open("/me/passkeys").page.fill("#label", "Mi teléfono");
            visitor.press("form[data-passkey] button");
            visitor.page.waitForSelector(".lines");
            assertThat(visitor.open(page).text()).doesNotContain("Confirmar con mi llave");
            visitor.signOut();
            visitor.signIn(secretary.username(), PASSWORD);
            visitor.press("form[data-passkey] button");
            visitor.page.waitForURL(url -> url.endsWith(port + "/"));

            visitor.open(page).press("#sign a.btn");
            visitor.assertNoPageProblems();
            visitor.press("form[data-passkey] button");
            visitor.page.waitForSelector("#sign .notice");
            visitor.press("#sign form button");

            assertThat(visitor.text())
                    .contains("Su firma quedó registrada", "Identidad confirmada con llave de acceso");
        }
    }

    @Test
    void aTouchSignsInButDoesNotSignMinutes() {
        PersonView secretary = people.withPassword("toque-" + UUID.randomUUID(), PASSWORD, Role.SECRETARY);
        String page = minutes.awaitingSignatureOf(secretary.id());

        try (Visitor visitor = withDevice(Screen.DESK, false)) {
            visitor.signIn(secretary.username(), PASSWORD);
            visitor.open("/me/passkeys").page.fill("#label", "Llave USB");
            visitor.press("form[data-passkey] button");
            visitor.page.waitForSelector(".lines");
            visitor.signOut();
            visitor.signIn(secretary.username(), PASSWORD);
            visitor.press("form[data-passkey] button");
            visitor.page.waitForURL(url -> url.endsWith(port + "/"));

            visitor.open(page).press("#sign a.btn");
            // The server must refuse it, also if the browser does not.
            visitor.page.evaluate(WITHOUT_VERIFICATION);
            visitor.press("form[data-passkey] button");
            visitor.page.waitForFunction("!window.tampered");

            assertThat(visitor.path()).doesNotStartWith(page);
            assertThat(visitor.open(page).text()).contains("Confirmar con mi llave");
        }
    }

    private void demand(String value) throws Exception {
        mvc.perform(put("/api/community/PASSKEYS")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"value\":\"" + value + "\"}")
                        .with(as.person("admin")))
                .andExpect(status().isOk());
    }

    private Visitor withDevice(Screen screen) {
        return withDevice(screen, true);
    }

    /** Browsers support passkeys for host names, but not for IP addresses. */
    private Visitor withDevice(Screen screen, boolean hasPin) {
        Visitor visitor = new Visitor("http://localhost:" + port, screen);
        CDPSession devices = visitor.page.context().newCDPSession(visitor.page);
        devices.send("WebAuthn.enable");
        JsonObject device = new JsonObject();
        device.addProperty("protocol", "ctap2");
        device.addProperty("transport", "internal");
        device.addProperty("hasResidentKey", true);
        device.addProperty("hasUserVerification", hasPin);
        device.addProperty("isUserVerified", hasPin);
        JsonObject options = new JsonObject();
        options.add("options", device);
        devices.send("WebAuthn.addVirtualAuthenticator", options);
        return visitor;
    }
}

package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Tests the default settings behind an HTTPS proxy on the same machine. */
@HitoTest
@AtDepth(Depth.CI)
class BehindProxyIT {

    private static final String PASSWORD = "cuatro hitos en marcha";

    @LocalServerPort
    int port;

    @Autowired
    TestPeople people;

    @Test
    void signInRedirectsToARelativeUrlAndSetsSecureCookies() throws Exception {
        people.withPassword("proxied", PASSWORD, Role.AUDITOR);
        PlainBrowser browser = from("198.51.100.1");

        HttpResponse<String> entered = browser.signIn("proxied", PASSWORD);

        assertThat(entered.statusCode()).isEqualTo(302);
        // the page's own security policy blocks a redirect to another origin, including http://
        assertThat(entered.headers().firstValue("Location")).hasValue("/");
        assertThat(entered.headers().allValues("Set-Cookie"))
                .anyMatch(it -> it.startsWith("SESSION="))
                .allMatch(it -> it.contains("; Secure"));
        assertThat(browser.get("/me").body()).contains("Person proxied");
    }

    /** A passkey must be bound to the host name in the browser's URL, or the browser will not create it. */
    @Test
    void passkeyRelyingPartyIsTheForwardedHost() throws Exception {
        people.withPassword("keyed", PASSWORD, Role.AUDITOR);
        PlainBrowser browser = from("198.51.100.4");
        browser.signIn("keyed", PASSWORD);

        assertThat(browser.get("/me/passkeys").body())
                .contains("&quot;id&quot;:&quot;hito.example.org&quot;")
                .doesNotContain("&quot;id&quot;:&quot;localhost");
    }

    @Test
    void signInIsThrottledPerForwardedClientAddress() throws Exception {
        people.withPassword("guessed", PASSWORD);
        PlainBrowser guesser = from("198.51.100.2");
        for (int i = 0; i < 5; i++) {
            assertThat(guesser.signIn("guessed", "otra cosa " + i).statusCode()).isEqualTo(401);
        }

        assertThat(guesser.signIn("guessed", PASSWORD).statusCode()).isEqualTo(429);
        assertThat(from("198.51.100.3").signIn("guessed", PASSWORD).statusCode())
                .isEqualTo(302);
    }

    private PlainBrowser from(String address) {
        return PlainBrowser.overHttps("http://localhost:" + port, address);
    }
}

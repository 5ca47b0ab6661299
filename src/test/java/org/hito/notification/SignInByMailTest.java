package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import jakarta.servlet.http.Cookie;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.RecordCheck;
import org.hito.council.minutes.MinutesFixture;
import org.hito.identity.AccountMail;
import org.hito.identity.NewCredentials;
import org.hito.identity.password.ForgottenPassword;
import org.hito.identity.provider.ExternalSignIn;
import org.hito.identity.provider.VerifiedAccount;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the mailed links for one-time sign-in and password reset, from requesting the link to arriving at the page that
 * the user wanted.
 */
@MailTest
class SignInByMailTest {

    private static final String PASSWORD = "una puerta bien cerrada";
    private static final String PAGE = "/decisions?q=sede&after=1";
    private static final Pattern LINK = Pattern.compile("/(?:sign-in/link|new-password)\\?token=([\\w-]+)&to=(\\S+)");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    ForgottenPassword forgotten;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    @Autowired
    MinutesFixture minutes;

    @Autowired
    NewCredentials credentials;

    private UUID member;

    @BeforeEach
    void switchOn() {
        set("SIGN_IN_LINKS", "ON");
        member = account(null);
    }

    @AfterEach
    void restoreSettings() {
        set("SIGN_IN_LINKS", "OFF");
        set("PASSKEYS", "OFFERED");
    }

    @Test
    void aLinkSurvivesAScannerWorksOnceAndReturnsToThePage() throws Exception {
        Cookie browser = request(member);
        Matcher link = link(member);

        assertThat(send(get(URI.create(link.group()))).getStatus()).isEqualTo(404);
        assertThat(send(get(URI.create(link.group())).cookie(browser)).getContentAsString())
                .contains("Ingresar como");
        MockHttpServletResponse signedIn = confirm(link, browser);

        assertThat(signedIn.getRedirectedUrl()).isEqualTo(PAGE);
        assertThat(send(get("/me").cookie(signedIn.getCookie("SESSION"))).getContentAsString())
                .contains(member.toString());
        assertThat(confirm(link, browser).getStatus()).isEqualTo(404);
    }

    @Test
    void anotherBrowserCanNeitherUseALinkNorUseItUp() throws Exception {
        Cookie browser = request(member);
        Matcher link = link(member);

        assertThat(confirm(link, request(account(null))).getStatus()).isEqualTo(404);
        assertThat(confirm(link, browser).getRedirectedUrl()).isEqualTo(PAGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expired",
                "switched off",
                "{\"enabled\":false}",
                "{\"roles\":[\"AUDITOR\"]}",
                "{\"email\":\"new@camara.example\"}"
            })
    void linkStopsWorkingAfterExpiryOrAChangeOfSettingOrAccount(String change) throws Exception {
        Cookie browser = request(member);
        Matcher link = link(member);
        switch (change) {
            case "expired" -> clock.advance(Duration.ofMinutes(16));
            case "switched off" -> set("SIGN_IN_LINKS", "OFF");
            default -> administer(200, patch("/api/people/" + member), change);
        }

        assertThat(confirm(link, browser).getStatus()).isEqualTo(404);
    }

    @Test
    void administratorsAuditorsAndProviderOnlyAccountsGetTheSameAnswerAndNoLink() throws Exception {
        jdbc.sql("UPDATE person SET password_hash = NULL WHERE id = ?")
                .param(member)
                .update();

        for (UUID person : List.of(member, account("ADMINISTRATOR"), account("AUDITOR"), UUID.randomUUID())) {
            assertThat(request(person)).isNotNull();
            assertThat(mails(person)).filteredOn(LINK.asPredicate()).isEmpty();
        }
    }

    @Test
    void somebodyWhoHasOnlyUsedAProviderGetsAPasswordOnlyFromAnAdministrator(@Autowired ExternalSignIn provider)
            throws Exception {
        UUID person = addedWithoutPassword();
        forgotten.requestLink(address(person), PAGE, person.toString()).join();
        Matcher earlier = link(person);
        provider.link(person, new VerifiedAccount("chamber", "https://id.example", person.toString(), Map.of()));

        assertThat(send(get(URI.create(earlier.group()))).getStatus()).isEqualTo(404);
        forgotten.requestLink(address(person), PAGE, person.toString()).join();
        assertThat(mails(person)).filteredOn(LINK.asPredicate()).hasSize(1);

        assertThat(resetByLink(person, as.view("admin").id())).isNotNull();
        forgotten.requestLink(address(person), PAGE, person.toString()).join();
        assertThat(mails(person)).filteredOn(LINK.asPredicate()).hasSize(2);
    }

    @Test
    void noLinkGoesToAnAddressThatWasChangedInTheDatabaseUntilItIsCorrected() throws Exception {
        administer(200, patch("/api/people/" + member), "{\"email\":\"true-" + address(member) + "\"}");
        forgeAddress(member);

        forgotten.requestLink(address(member), PAGE, member.toString()).join();
        request(member);
        assertThat(mails(member)).filteredOn(LINK.asPredicate()).isEmpty();

        administer(200, patch("/api/people/" + member), "{\"email\":\"new-" + address(member) + "\"}");
        forgotten.requestLink("new-" + address(member), PAGE, member.toString()).join();
        assertThat(mails(member)).filteredOn(LINK.asPredicate()).hasSize(1);
    }

    @Test
    void noInvitationGoesToAnAddressThatWasChangedInTheDatabase() throws Exception {
        Api api = new Api(mvc, as);
        UUID admin = as.view("admin").id();
        Map<String, String> invited = Map.of("displayName", "Eva Paz", "email", "invited-" + address(member));
        UUID person = UUID.fromString(api.call(201, admin, "POST /api/invitations", invited)
                .get("person")
                .asString());
        forgeAddress(person);

        api.call(409, admin, "POST /api/invitations/" + person + "/again", Map.of());

        api.call(200, admin, "PATCH /api/people/" + person, invited);
        api.call(201, admin, "POST /api/invitations/" + person + "/again", Map.of());
    }

    @Test
    void noMailGoesToAnAddressThatIsKnownToDiffer(
            @Autowired RecordCheck records,
            @Autowired AccountMail accountMail,
            @Autowired TransactionTemplate transaction)
            throws Exception {
        UUID person = addedWithoutPassword();
        String setAddress = "UPDATE person SET email = ? WHERE id = ?";
        jdbc.sql(setAddress).params("other-" + address(person), person).update();
        records.on("/people/" + person);
        transaction.executeWithoutResult(_ -> accountMail.write(person, null, "notification.test.mail", Map.of(), "/"));

        assertThat(mails(person)).isEmpty();

        jdbc.sql(setAddress).params(address(person), person).update();
        records.on("/people/" + person);
        transaction.executeWithoutResult(_ -> accountMail.write(person, null, "notification.test.mail", Map.of(), "/"));
        assertThat(mails(person)).hasSize(1);
    }

    @Test
    void aRevokedInvitationIsNotMailed() {
        Api api = new Api(mvc, as);
        UUID admin = community.person("admin", "ADMINISTRATOR");
        List<UUID> invited = Stream.generate(
                        () -> Map.of("displayName", "Eva Paz", "email", "eva" + System.nanoTime() + "@camara.example"))
                .limit(2)
                .map(it -> UUID.fromString(api.call(201, admin, "POST /api/invitations", it)
                        .get("person")
                        .asString()))
                .toList();

        api.call(201, admin, "POST /api/invitations/" + invited.get(0) + "/again", Map.of());
        api.call(200, admin, "PATCH /api/people/" + invited.get(1), Map.of("enabled", false));
        api.call(200, admin, "PATCH /api/people/" + invited.get(1), Map.of("enabled", true));

        assertThat(invited).map(it -> mails(it).size()).containsExactly(1, 0);
    }

    @Test
    void reopeningAnAccountRevivesNoSignInLink() throws Exception {
        Cookie browser = request(member);
        Matcher link = link(member);

        administer(200, patch("/api/people/" + member), "{\"enabled\":false}");
        administer(200, patch("/api/people/" + member), "{\"enabled\":true}");

        assertThat(confirm(link, browser).getStatus()).isEqualTo(404);
    }

    @Test
    void aLinkDoesNotReplaceARequiredPasskey() throws Exception {
        set("PASSKEYS", "DEMANDED");
        UUID secretary = account("SECRETARY");
        Cookie browser = request(secretary);

        MockHttpServletResponse refused = confirm(link(secretary), browser);

        assertThat(refused.getStatus()).isEqualTo(403);
        assertThat(refused.getCookie("SESSION")).isNull();
    }

    @Test
    void aPasswordResetSignsInAndReturnsToThePage() throws Exception {
        assertThat(send(get("/sign-in").param("to", "/decisions")).getContentAsString())
                .contains("/forgotten-password?to=%2Fdecisions");
        forgotten.requestLink(address(member), PAGE, member.toString()).join();

        MockHttpServletResponse signedIn =
                send(form("/new-password", link(member)).param("password", "otra puerta abierta"));

        assertThat(signedIn.getRedirectedUrl()).isEqualTo(PAGE);
        assertThat(send(get("/me").cookie(signedIn.getCookie("SESSION"))).getStatus())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost/councils, /sign-in?to=%2Fcouncils",
        "http://localhost.example/x, /sign-in",
        "http://localhost//example.org, /sign-in"
    })
    void aFormSentAfterTheSessionExpiredReturnsToItsPageOnThisSiteOnly(String referrer, String signIn)
            throws Exception {
        MockHttpServletRequestBuilder ballot =
                post("/rounds/" + member + "/ballot").with(csrf()).header("Referer", referrer);

        assertThat(send(ballot).getRedirectedUrl()).isEqualTo(signIn);
    }

    @Test
    void aMailedLinkAddsNoPasskeyUntilThePasswordIsConfirmed() throws Exception {
        administer(204, put("/api/people/" + member + "/password"), "{\"password\":\"" + PASSWORD + "\"}");
        Cookie browser = request(member);
        Cookie session = confirm(link(member), browser).getCookie("SESSION");

        assertThat(mayAddPasskey(session)).isFalse();
        assertThat(send(post("/me/passkeys").with(csrf()).cookie(session)).getRedirectedUrl())
                .isEqualTo("/me/passkeys");
        assertThat(send(get("/me/passkeys").cookie(session)).getContentAsString())
                .contains("La llave no se agregó");
        assertThat(confirmPassword(session, "not the password")).contains("La contraseña no es correcta");
        assertThat(mayAddPasskey(session)).isFalse();

        confirmPassword(session, PASSWORD);

        assertThat(mayAddPasskey(session)).isTrue();
        clock.advance(Duration.ofMinutes(6));
        assertThat(mayAddPasskey(session)).isFalse();
    }

    @Test
    void aPasswordThatWasResetByMailSignsAndAddsAPasskeyOnlyAfterADay() throws Exception {
        UUID secretary = account("SECRETARY");
        String signatures = "POST /api" + minutes.awaitingSignatureOf(secretary) + "/signatures";
        Api api = new Api(mvc, as);
        Cookie session = resetByMail(secretary);

        assertThat(mayAddPasskey(session)).isFalse();
        assertThat(confirmPassword(session, PASSWORD)).contains("Espere 24 h");
        api.call(204, secretary, "PUT /api/me/password", Map.of("current", PASSWORD, "password", PASSWORD + "!"));
        Map<String, String> signature = Map.of("password", PASSWORD + "!", "statement", "Firmo el acta");
        clock.advance(Duration.ofHours(23));
        assertThat(api.call(422, secretary, signatures, signature).toString()).contains("Espere 1 h");

        clock.advance(Duration.ofHours(1));

        api.call(200, secretary, signatures, signature);
    }

    @Test
    void onlyAnotherAdministratorsResetLinkLiftsThePasskeyDelay() throws Exception {
        UUID administrator = account("ADMINISTRATOR");
        resetByMail(administrator);

        assertThat(mayAddPasskey(resetByLink(administrator, administrator))).isFalse();
        assertThat(mayAddPasskey(resetByLink(administrator, as.view("admin").id())))
                .isTrue();
    }

    @Test
    void aPasswordThatWasResetByMailCreatesNoRequiredPasskey() throws Exception {
        set("PASSKEYS", "DEMANDED");

        Cookie session = resetByMail(account("SECRETARY"));

        assertThat(send(get("/sign-in/passkey").cookie(session)).getContentAsString())
                .contains("24 horas después")
                .doesNotContain("data-passkey=");
    }

    @Test
    void aNewCredentialIsAnnouncedToItsOwner() {
        community.inTransaction(() -> {
            credentials.announce(member, "identity.passkey.letter", "Mi teléfono", "/me/passkeys");
            credentials.announce(member, "identity.elsewhere.letter", "Keycloak", "/me/accounts");
            return member;
        });

        assertThat(String.join("", mails(member))).contains("llave «Mi teléfono»", "cuenta de Keycloak");
    }

    private Cookie resetByMail(UUID person) throws Exception {
        forgotten.requestLink(address(person), PAGE, person.toString()).join();
        return send(form("/new-password", link(person)).param("password", PASSWORD))
                .getCookie("SESSION");
    }

    private Cookie resetByLink(UUID person, UUID administrator) throws Exception {
        String path = new Api(mvc, as)
                .call(201, administrator, "POST /api/people/" + person + "/password-link", null)
                .get("path")
                .asString();
        return send(post(path).with(csrf()).param("password", PASSWORD)).getCookie("SESSION");
    }

    private boolean mayAddPasskey(Cookie session) throws Exception {
        MockHttpServletResponse page = send(get("/me/passkeys").cookie(session));
        assertThat(page.getStatus()).isEqualTo(200);
        return page.getContentAsString().contains("data-passkey=\"create\"");
    }

    /** Returns the page that follows. */
    private String confirmPassword(Cookie session, String password) throws Exception {
        send(post("/me/password-check")
                .with(csrf())
                .cookie(session)
                .param("current", password)
                .param("to", "/me/passkeys"));
        return send(get("/me/passkeys").cookie(session)).getContentAsString();
    }

    private UUID account(String role) {
        UUID person = community.person("member", role);
        jdbc.sql("UPDATE person SET email = ?, password_hash = 'unused' WHERE id = ?")
                .params(address(person), person)
                .update();
        return person;
    }

    private UUID addedWithoutPassword() throws Exception {
        UUID person = community.person("member", null);
        administer(200, patch("/api/people/" + person), "{\"email\":\"" + address(person) + "\"}");
        return person;
    }

    private void forgeAddress(UUID person) {
        jdbc.sql("UPDATE person SET email = ? WHERE id = ?")
                .params(address(person), person)
                .update();
    }

    private static String address(UUID person) {
        return person + "@camara.example";
    }

    private Cookie request(UUID person) throws Exception {
        MockHttpServletResponse sent = send(post("/sign-in/link")
                .with(csrf())
                .remoteAddress(person.toString())
                .param("username", address(person))
                .param("to", PAGE));
        assertThat(sent.getRedirectedUrl()).startsWith("/sign-in/link?sent=true");
        assertThat(ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.MINUTES))
                .isTrue();
        return sent.getCookie("sign_in_browser");
    }

    private List<String> mails(UUID person) {
        mailJob.run();
        return sender.to(person).stream().map(Mail::plain).toList();
    }

    private Matcher link(UUID person) {
        return mails(person).stream()
                .map(LINK::matcher)
                .filter(Matcher::find)
                .findFirst()
                .orElseThrow();
    }

    private MockHttpServletResponse confirm(Matcher link, Cookie browser) throws Exception {
        return send(form("/sign-in/link/confirm", link).cookie(browser));
    }

    private static MockHttpServletRequestBuilder form(String path, Matcher link) {
        return post(path)
                .with(csrf())
                .param("token", link.group(1))
                .param("to", URLDecoder.decode(link.group(2), StandardCharsets.UTF_8));
    }

    private MockHttpServletResponse send(MockHttpServletRequestBuilder request) throws Exception {
        return mvc.perform(request.accept("text/html")).andReturn().getResponse();
    }

    private void set(String setting, String value) {
        administer(200, put("/api/community/" + setting), "{\"value\":\"" + value + "\"}");
    }

    private void administer(int status, MockHttpServletRequestBuilder request, String json) {
        Answer.of(
                mvc,
                status,
                request.contentType("application/json").content(json).with(as.person("admin")));
    }
}

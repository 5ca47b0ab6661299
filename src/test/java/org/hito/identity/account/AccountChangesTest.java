package org.hito.identity.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.PersonView;
import org.hito.identity.signin.SignIn;
import org.hito.identity.token.CalendarFeedTokens;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/** Tests who may have a mail address, and what closing and reopening an account do. */
@HitoTest
class AccountChangesTest {

    private static final String PASSWORD = "cuatro hitos en marcha";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    SignIn signIn;

    @Autowired
    JdbcClient jdbc;

    private final String mark = UUID.randomUUID().toString();
    private final String mail = mark + "@ejemplo.org";
    private Api api;
    private UUID admin;

    @BeforeEach
    void connect() {
        api = new Api(mvc, as);
        admin = fixture.person("admin", "ADMINISTRATOR");
    }

    @Test
    void nobodyIsGivenTheAddressOfAnother(@Autowired AccountProvisioning provisioning) {
        UUID ana = withAddressAndPassword();
        String upper = mail.toUpperCase(Locale.ROOT);

        assertThat(change(422, fixture.person("luis", null), "email", upper).toString())
                .contains("ana ya tiene una cuenta");
        api.call(422, admin, "POST /api/people", Map.of("username", mark, "displayName", "Luis", "email", upper));
        UUID provided = fixture.inTransaction(() -> provisioning.open(mark, "Eva", mail))
                .id();

        assertThat(api.get(admin, "/api/people/" + provided).toString()).doesNotContain(mail);
        change(200, ana, "email", upper);
        assertThat(signedInByAddress()).contains(ana);
    }

    @Test
    void storedDuplicatesStayEditable() {
        withAddressAndPassword();
        UUID luis = fixture.person("luis", null);
        jdbc.sql("UPDATE person SET email = ? WHERE id = ?").params(mail, luis).update();

        api.call(
                200,
                admin,
                "PATCH /api/people/" + luis,
                Map.of("displayName", "Luis", "email", mail, "enabled", false));
        change(200, luis, "enabled", true);

        assertThat(signedInByAddress()).isPresent();
        api.call(204, admin, "PUT /api/people/" + luis + "/password", Map.of("password", PASSWORD));
        assertThat(signedInByAddress()).isEmpty();
    }

    @Test
    void aWithdrawnInvitationFreesItsAddressAndCannotTakeItBack() {
        UUID first = personOf(invite());
        api.call(204, admin, "DELETE /api/invitations/" + first, null);

        UUID second = personOf(invite());
        api.call(204, admin, "PUT /api/people/" + second + "/password", Map.of("password", PASSWORD));

        assertThat(signedInByAddress()).contains(second);
        api.call(409, admin, "POST /api/invitations/" + first + "/again", Map.of());
        api.call(409, admin, "PUT /api/people/" + first + "/password", Map.of("password", PASSWORD));
        change(422, first, "enabled", true);
        change(200, first, "email", "other-" + mail);
        api.call(201, admin, "POST /api/invitations/" + first + "/again", Map.of());
    }

    @Test
    void reopeningRevivesNoCalendarOrInvitationLink(@Autowired CalendarFeedTokens calendars) {
        JsonNode invitation = invite();
        UUID person = personOf(invitation);
        String secret = fixture.as(person, () -> calendars.create(Locale.ENGLISH));
        assertThat(calendars.holder(secret)).isPresent();

        change(200, person, "enabled", false);
        change(200, person, "enabled", true);

        assertThat(calendars.holder(secret)).isEmpty();
        Answer.of(mvc, 404, get(invitation.get("path").asString()));
    }

    @Test
    void theUpgradeRemovesAPasswordThatAProvidersUserGotByMail(
            @Autowired UnsafeCredentials step, @Autowired PasswordChange passwords, @Autowired MovableClock clock) {
        UUID eva = fixture.person("eva", null);
        UUID ana = withAddressAndPassword();
        for (UUID person : List.of(eva, ana)) {
            // The account is joined afterwards with an earlier time, because such a link no longer works.
            Instant joined = clock.instant().minusSeconds(60);
            passwords.byLink(
                    fixture.as(admin, () -> passwords.mailedLink(person)).token(), PASSWORD);
            jdbc.sql("""
                            INSERT INTO person_account (id, person, provider, issuer, subject, label, joined_at)
                            VALUES (gen_random_uuid(), ?, 'keycloak', 'issuer', ?, 'Cuenta', ?)
                            """)
                    .params(person, person.toString(), Timestamp.from(joined))
                    .update();
        }

        run(step);

        assertThat(jdbc.sql("SELECT id FROM person WHERE id IN (?, ?) AND password_hash IS NOT NULL")
                        .params(eva, ana)
                        .query(UUID.class)
                        .list())
                .containsExactly(ana);
    }

    @Test
    void theUpgradeRemovesOnlyACalendarLinkThatIsOlderThanAClosing(
            @Autowired UnsafeCredentials step, @Autowired CalendarFeedTokens calendars, @Autowired MovableClock clock) {
        Map<UUID, String> secrets = new LinkedHashMap<>();
        for (UUID person : List.of(fixture.person("eva", null), fixture.person("ana", null))) {
            change(200, person, "enabled", false);
            change(200, person, "enabled", true);
            clock.advance(Duration.ofSeconds(1));
            secrets.put(person, fixture.as(person, () -> calendars.create(Locale.ENGLISH)));
        }
        jdbc.sql("UPDATE calendar_address SET created_at = created_at - interval '1 day' WHERE person = ?")
                .param(secrets.keySet().iterator().next())
                .update();

        run(step);

        assertThat(secrets.values()).map(it -> calendars.holder(it).isPresent()).containsExactly(false, true);
    }

    private void run(UnsafeCredentials step) {
        fixture.as(
                admin,
                () -> fixture.inTransaction(() -> {
                    step.find().forEach(it -> it.change().run());
                    return step;
                }));
    }

    @Test
    void closingADirectorsAccountNamesHerInitiativesFirst() {
        Stage stage = fixture.registered();
        String reference = referenceOf(stage);
        String page = "/people/" + stage.director();
        var close = post(page).param("displayName", "Diana").param("roles", "DIRECTOR");

        String question = Answer.of(mvc, 200, close.with(as.visitor(admin)));

        assertThat(question).contains("deja de dirigir", reference);
        api.get(stage.director(), "/api/initiatives/" + stage.initiative());
        String warning = question.replaceFirst("(?s).*name=\"_warned\"[^>]*value=\"([^\"]*)\".*", "$1");
        Answer.of(mvc, 302, close.param("_warned", HtmlUtils.htmlUnescape(warning)));
        api.call(401, stage.director(), "GET /api/me", null);
    }

    @Test
    void theApiNamesTheInitiativesThatLoseTheirDirector() {
        Stage stage = fixture.registered();

        assertThat(change(200, stage.director(), "enabled", false)
                        .path("warnings")
                        .toString())
                .contains("DIRECTOR_LEAVES", referenceOf(stage));
    }

    private String referenceOf(Stage stage) {
        return jdbc.sql("SELECT reference FROM initiative WHERE id = ?")
                .param(stage.initiative())
                .query(String.class)
                .single();
    }

    private UUID withAddressAndPassword() {
        UUID ana = fixture.person("ana", null);
        change(200, ana, "email", mail);
        api.call(204, admin, "PUT /api/people/" + ana + "/password", Map.of("password", PASSWORD));
        return ana;
    }

    private JsonNode invite() {
        return api.call(201, admin, "POST /api/invitations", Map.of("displayName", "Eva Paz", "email", mail));
    }

    private static UUID personOf(JsonNode invitation) {
        return UUID.fromString(invitation.get("person").asString());
    }

    private JsonNode change(int status, UUID person, String field, Object value) {
        return api.call(status, admin, "PATCH /api/people/" + person, Map.of(field, value));
    }

    private Optional<UUID> signedInByAddress() {
        return signIn.byPassword(mail, PASSWORD, mark).map(PersonView::id);
    }
}

package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.testing.As.withToken;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.AccountMail;
import org.hito.identity.TokenScope;
import org.hito.identity.token.TokenTerms;
import org.hito.identity.token.Tokens;
import org.hito.testing.As;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

@MailTest
class TokenMailTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Tokens tokens;

    @Autowired
    TokenExpiryNotification expiry;

    @Autowired
    AccountMail accountMail;

    @Autowired
    MailJob mailJob;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    Clock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    CreationFixture fixture;

    @Test
    void ownersAreWarnedOnceButNotOfThrowAwayTokens() throws Exception {
        UUID owner = withAddress("PROFESSIONAL");
        Tokens.CreatedToken named = token(owner, "Tablero", 25, 5);
        Tokens.CreatedToken inUse = token(owner, null, 25, 5);
        tokens.holder(inUse.token());
        Tokens.CreatedToken throwAway = token(owner, null, 25, 5);
        Tokens.CreatedToken later = token(owner, "Anual", 25, 8);

        for (int run = 0; run < 2; run++) {
            expiry.warn();
            mailJob.run();
        }

        assertThat(sender.to(owner))
                .singleElement()
                .satisfies(mail -> assertThat(mail.plain())
                        .contains("Tablero", inUse.id().toString())
                        .doesNotContain(throwAway.id().toString(), later.id().toString()));
        assertThat(notices(owner)).contains("Tablero");
        mvc.perform(delete("/api/tokens/" + named.id()).with(as.person(owner))).andExpect(status().isNoContent());
        assertThat(notices(owner)).doesNotContain("Tablero");
    }

    @Test
    void administratorsAreWarnedForAServiceAccount() throws Exception {
        UUID administrator = withAddress("ADMINISTRATOR");
        String created = mvc.perform(post("/api/service-accounts")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"name\":\"Contabilidad\"}")
                        .with(as.person(administrator)))
                .andReturn()
                .getResponse()
                .getContentAsString();
        UUID account = UUID.fromString(JsonPath.read(created, "$.id"));
        token(account, "Gastos", 25, 5);

        expiry.warn();
        mailJob.run();

        assertThat(sender.to(administrator)).anyMatch(it -> it.plain().contains("/service-accounts/" + account));
        assertThat(notices(administrator)).contains("Gastos", "Contabilidad");
        jdbc.update("UPDATE person SET email = NULL WHERE id = ?", administrator);
    }

    @Test
    void noTokenReadsAPasswordLinkFromAWaitingMail() throws Exception {
        UUID owner = withAddress("PROFESSIONAL");
        fixture.inTransaction(() -> {
            accountMail.write(owner, null, "notification.token", Map.of(), "/new-password?token=secret");
            return true;
        });

        for (TokenScope scope : List.of(TokenScope.READ, TokenScope.WRITE)) {
            mvc.perform(get("/api/me/mails").with(withToken(as.token(owner, scope))))
                    .andExpect(jsonPath("$.items[0].state").value("WAITING"))
                    .andExpect(jsonPath("$.items[0].text").value(""));
        }
        mailJob.run();
        assertThat(sender.to(owner)).anyMatch(it -> it.plain().contains("token=secret"));
    }

    private UUID withAddress(String role) {
        UUID person = fixture.person("token", role);
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(person), person);
        return person;
    }

    private Tokens.CreatedToken token(UUID owner, String name, int daysOld, int daysLeft) {
        Instant expiresAt = clock.instant().plus(Duration.ofDays(daysLeft));
        Tokens.CreatedToken createdToken =
                tokens.create(owner, new TokenTerms(owner, name, TokenScope.READ, expiresAt, null));
        jdbc.update(
                "UPDATE access_token SET created_at = created_at - make_interval(days => ?) WHERE id = ?",
                daysOld,
                createdToken.id());
        return createdToken;
    }

    private String notices(UUID person) throws Exception {
        return mvc.perform(get("/api/notices").with(as.person(person)))
                .andReturn()
                .getResponse()
                .getContentAsString();
    }
}

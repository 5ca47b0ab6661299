package org.hito.identity.password;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.account.PasswordChange;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class AdministratorResetTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    People people;

    @Autowired
    PasswordChange passwords;

    @Autowired
    DataSource database;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    @Value("${hito.data-dir}")
    Path data;

    @Test
    void resetRemovesPasskeysIsListedForAuditorsAndItsLinkExpiresAfterAnHour() {
        UUID admin = fixture.person("solo", "ADMINISTRATOR");
        jdbc.sql("""
                        INSERT INTO passkey (id, person, label, credential, public_key, signatures, verified, transports, backup_eligible, backed_up, made_at)
                        VALUES (gen_random_uuid(), ?, 'Perdida', 'a', 'b', 0, true, '{}', false, false, past_change())
                        """).param(admin).update();

        AdministratorReset.Reset reset = new AdministratorReset(data, database)
                .reset(people.find(admin).orElseThrow().username(), "hito");

        assertThat(reset.removedPasskeys()).isOne();
        Api api = new Api(mvc, as);
        assertThat(api.page(fixture.person("auditor", "AUDITOR"), "/inbox"))
                .contains("se restableció desde el servidor");
        assertThat(api.page(fixture.person("director", "DIRECTOR"), "/inbox")).doesNotContain("se restableció");
        String token = reset.path().substring(reset.path().indexOf('=') + 1);
        assertThat(passwords.ofLink(token)).map(PersonView::id).contains(admin);
        clock.advance(Duration.ofMinutes(61));
        assertThat(passwords.ofLink(token)).isEmpty();
    }
}

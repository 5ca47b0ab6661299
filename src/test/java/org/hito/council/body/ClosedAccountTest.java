package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.notification.MailTest;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that a member whose account is closed keeps her seat, and that everybody concerned sees it. */
@MailTest
class ClosedAccountTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private SubmittedMilestone council;
    private UUID admin;
    private String body;

    @BeforeEach
    void submit() {
        api = new Api(mvc, as);
        council = fixture.council(3);
        admin = fixture.person("admin", "ADMINISTRATOR");
        body = "/bodies/" + council.body();
    }

    @Test
    void theSeatsStayAndAreMarkedUntilTheyAreVacated() {
        closeAccount(1);
        closeAccount(2);

        String round = "/rounds/" + fixture.last(council).id();
        assertThat(api.page(council.chair(), body))
                .contains("3 de 3 puestos ocupados", "2 titulares tienen la cuenta cerrada");
        assertThat(api.page(council.chair(), round)).contains("Cuenta cerrada: no puede votar");
        assertThat(api.get(admin, "/api" + body).findValuesAsString("accountClosed"))
                .containsExactly("false", "true", "true");
        assertThat(api.get(council.chair(), "/api" + round).findValuesAsString("accountClosed"))
                .containsExactly("false", "true", "true");
        assertThat(api.page(admin, "/people/" + council.members().get(1))).contains(link(1));
        assertThat(api.page(admin, body))
                .contains("id=\"seat-" + council.seats().get(1));
        assertThat(api.page(council.chair(), "/")).contains(link(1), link(2));

        api.call(200, admin, "DELETE /api" + body + "/seats/" + council.seats().get(1) + "/holder", null);

        assertThat(api.page(council.chair(), "/")).contains(link(2)).doesNotContain(link(1));
    }

    @Test
    void administratorsAreToldOfTheChairsClosedAccount() {
        closeAccount(0);

        assertThat(api.page(admin, "/")).contains(link(0));
        assertThat(api.page(council.members().get(1), "/")).doesNotContain(link(0));
    }

    private void closeAccount(int seat) {
        api.call(200, admin, "PATCH /api/people/" + council.members().get(seat), Map.of("enabled", false));
    }

    private String link(int seat) {
        return body + "#seat-" + council.seats().get(seat);
    }
}

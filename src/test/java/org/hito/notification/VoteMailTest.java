package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Tests what the mails about a vote tell a member. */
@MailTest
class VoteMailTest {

    @Autowired
    Mailbox mailbox;

    @Test
    void theMailNamesTheQuestionTheAmountAndTheSubmission(@Autowired NotificationFixture fixture) {
        NotificationFixture.Council council = fixture.council(3);
        fixture.as(
                council.director(),
                () -> fixture.inTransaction(() ->
                        fixture.call(council, "Feria", "Ir a la feria.\nOtro detalle\nCuesta 5.000 COP.", List.of())));

        assertThat(mailbox.to(NotificationFixture.address(council.members().get(1))))
                .anySatisfy(it -> assertThat(it).contains("Ir a la feria. Cuesta 5.000 COP.", "primera vez"));
    }

    @Test
    void aVoteThatASessionStopsIsMailedToItsVoters(
            @Autowired CouncilFixture councils, @Autowired SessionClient sessions) {
        CouncilFixture.SubmittedMilestone council = councils.council(3);
        UUID member = council.members().get(1);
        mailbox.create(member);

        sessions.convened(councils.secretary(council), council.body());

        assertThat(mailbox.to(NotificationFixture.address(member)))
                .anySatisfy(it -> assertThat(it).contains("solo cuentan si la sesión no trata el asunto"));
    }

    @Test
    void aRecallAndTheResubmissionAreMailed(
            @Autowired CreationFixture creationFixture, @Autowired MockMvc mvc, @Autowired As as) {
        CreationFixture.Stage stage = creationFixture.registered();
        UUID chair = creationFixture.chair(stage);
        mailbox.create(chair);
        creationFixture.completeAllSteps(stage);

        new Api(mvc, as)
                .call(
                        200,
                        stage.director(),
                        "POST /api/rounds/" + creationFixture.openRound(stage).id() + "/recall",
                        Map.of("grounds", "Falta un anexo"));
        assertThat(mailbox.to(NotificationFixture.address(chair)))
                .anySatisfy(it -> assertThat(it).contains("Ya no es necesario votar"));

        creationFixture.workUntil(stage, "submit-milestone");
        creationFixture.workOn(stage, "submit-milestone", data -> data.put("request", "Aprobar con el anexo."));
        assertThat(mailbox.to(NotificationFixture.address(chair)))
                .anySatisfy(it -> assertThat(it).contains("Aprobar con el anexo.", "Se presenta de nuevo"));
    }
}

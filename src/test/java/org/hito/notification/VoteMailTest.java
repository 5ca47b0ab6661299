package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationScene;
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
    void theMailNamesTheQuestionTheAmountAndTheSubmission(@Autowired NotificationScene scene) {
        NotificationScene.Council council = scene.council(3);
        scene.as(
                council.director(),
                () -> scene.inTransaction(() ->
                        scene.call(council, "Feria", "Ir a la feria.\nOtro detalle\nCuesta 5.000 COP.", List.of())));

        assertThat(mailbox.to(NotificationScene.address(council.members().get(1))))
                .anySatisfy(it -> assertThat(it).contains("Ir a la feria. Cuesta 5.000 COP.", "primera vez"));
    }

    @Test
    void aRecallAndTheResubmissionAreMailed(@Autowired CreationScene scene, @Autowired MockMvc mvc, @Autowired As as) {
        CreationScene.Stage stage = scene.registered();
        UUID chair = scene.chair(stage);
        mailbox.create(chair);
        scene.workUntilNothingWaits(stage);

        new Api(mvc, as)
                .call(
                        200,
                        stage.director(),
                        "POST /api/rounds/" + scene.openRound(stage).id() + "/recall",
                        Map.of("grounds", "Falta un anexo"));
        assertThat(mailbox.to(NotificationScene.address(chair)))
                .anySatisfy(it -> assertThat(it).contains("Ya no es necesario votar"));

        scene.workUntil(stage, "submit-milestone");
        scene.workOn(stage, "submit-milestone", data -> data.put("request", "Aprobar con el anexo."));
        assertThat(mailbox.to(NotificationScene.address(chair)))
                .anySatisfy(it -> assertThat(it).contains("Aprobar con el anexo.", "Se presenta de nuevo"));
    }
}

package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemDocument;
import org.hito.testing.CouncilCommands;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The mail about a vote on a request says what was approved, to those who may read it. */
@MailTest
class RequestMailTest {

    @Autowired
    NotificationScene scene;

    @Autowired
    CouncilCommands councils;

    @Autowired
    Mailbox mailbox;

    @Test
    void theMailsNameTheAmountExceptToARecusedMember() {
        NotificationScene.Council council = scene.council(4);
        ItemDocument paper =
                new ItemDocument("Solicitud", "/requests/" + UUID.randomUUID() + "/papers/1", "0".repeat(64));
        NotificationScene.Before vote = scene.as(
                council.director(),
                () -> scene.inTransaction(
                        () -> scene.call(council, "Viaje", "¿Se aprueba?\n• Valor: 25.000.000", List.of(paper))));
        UUID recused = council.members().get(3);
        scene.run(recused, () -> councils.recuse(scene.round(vote).id(), "Viajo yo"));

        for (int member = 0; member < 3 && scene.round(vote).open(); member++) {
            scene.approve(vote, member);
        }

        assertThat(mailbox.to(NotificationScene.address(council.members().get(0))))
                .anySatisfy(it -> assertThat(it).containsIgnoringCase("aprobad").contains("Valor: 25.000.000"));
        assertThat(mailbox.to(NotificationScene.address(recused)))
                .isNotEmpty()
                .noneMatch(it -> it.contains("25.000.000"));
    }
}

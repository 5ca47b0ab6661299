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
    NotificationFixture fixture;

    @Autowired
    CouncilCommands councils;

    @Autowired
    Mailbox mailbox;

    @Test
    void theMailsNameTheAmountExceptToARecusedMember() {
        NotificationFixture.Council council = fixture.council(4);
        ItemDocument paper =
                new ItemDocument("Solicitud", "/requests/" + UUID.randomUUID() + "/papers/1", "0".repeat(64));
        NotificationFixture.SubmittedMilestone vote = fixture.as(
                council.director(),
                () -> fixture.inTransaction(
                        () -> fixture.call(council, "Viaje", "¿Se aprueba?\n• Valor: 25.000.000", List.of(paper))));
        UUID recused = council.members().get(3);
        fixture.run(recused, () -> councils.recuse(fixture.round(vote).id(), "Viajo yo"));

        for (int member = 0; member < 3 && fixture.round(vote).open(); member++) {
            fixture.approve(vote, member);
        }

        assertThat(mailbox.to(NotificationFixture.address(council.members().get(0))))
                .anySatisfy(it -> assertThat(it).containsIgnoringCase("aprobad").contains("Valor: 25.000.000"));
        assertThat(mailbox.to(NotificationFixture.address(recused)))
                .isNotEmpty()
                .noneMatch(it -> it.contains("25.000.000"));
    }
}

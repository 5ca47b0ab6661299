package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.council.round.CouncilFixture;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.identity.People;
import org.hito.notification.Mail;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.notification.NotificationSettings;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/**
 * Checks in a phone browser that a council member gets from the invitation mail of a session to a cast vote in three
 * taps. It has its own Spring context, because it delivers mail and moves the clock.
 */
@ExtendWith(Browsers.class)
@MailTest
@AtDepth(Depth.THOROUGH)
class InvitationToVoteIT {

    @LocalServerPort
    int port;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    Mailbox mailbox;

    @Autowired
    NotificationSettings settings;

    @Autowired
    MovableClock clock;

    @Autowired
    People people;

    @Autowired
    As as;

    @Test
    void aSignedInMemberVotesInThreeTapsFromTheInvitation() {
        CouncilFixture.SubmittedMilestone council = fixture.council(5);
        UUID member = council.members().get(1);
        UUID secretary = fixture.secretary(council);
        mailbox.create(member);
        String session = client.convened(secretary, council.body());
        Mail invitation = mailbox.of(member).stream()
                .filter(it -> it.calendar() != null)
                .findFirst()
                .orElseThrow();
        assertThat(invitation.plain()).contains("Orden del día:\r\n1. ", client.id(session) + "/pack.pdf");
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1", "2", "3", "4"));
        client.ok(secretary, post(session + "/items/1/open"), "{}");

        try (Visitor phone = Visitor.withSession(
                port, Screen.PHONE, as.session(people.find(member).orElseThrow().username()))) {
            String origin = phone.open("/me").page.url().replaceFirst("/me.*", "");
            phone.page.navigate("about:blank");
            phone.page.setContent(invitation.html().replace(settings.publicUrl(), origin));
            assertThat(phone.page.locator("a[href$='/pack.pdf']").isVisible()).isTrue();

            phone.page.getByText("Ver la sesión").click();
            phone.page.locator("input[name=vote][value=APPROVE]").check();
            phone.press("form.ballot button.btn-primary");

            assertThat(fixture.last(council)
                            .seatFor(member)
                            .orElseThrow()
                            .counted()
                            .vote())
                    .isEqualTo(Vote.APPROVE);
            phone.assertNoPageProblems();
        }
    }
}

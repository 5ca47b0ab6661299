package org.hito.council.minutes.draft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.MinutesFixture;
import org.hito.council.minutes.MinutesFixture.Council;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.platform.MovableClock;
import org.hito.testing.Community;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@MailTest
class CommentPeriodMailTest {

    @Autowired
    MinutesFixture fixture;

    @Autowired
    Community community;

    @Autowired
    Commands commands;

    @Autowired
    Mailbox mailbox;

    @Autowired
    MovableClock clock;

    @Test
    void theChairIsRemindedOnceWhenTheCommentPeriodHasEnded() {
        Council council = fixture.council();
        mailbox.create(council.chair());
        UUID minutes = fixture.held(council);
        LocalDate until = LocalDate.ofInstant(clock.instant(), TestClock.ZONE).plusDays(3);
        community.run(
                council.secretary(),
                () -> commands.run(
                        ShareDraft.class, Target.of(minutes), new CommentPeriodRequest(until.toString(), null)));
        mailbox.sendReminders();
        int before = mailbox.of(council.chair()).size();

        clock.advance(Duration.ofDays(4));
        mailbox.sendReminders();
        mailbox.sendReminders();

        assertThat(mailbox.of(council.chair()))
                .hasSize(before + 1)
                .last()
                .satisfies(it -> assertThat(it.plain()).contains("/minutes/" + minutes));
    }
}

package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.UUID;
import org.hito.command.Confirmation;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.RestoredCopy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that an installation restored from a backup sends no mail and no audit log checkpoint until an administrator
 * confirms that it is the live one. {@code WebhooksTest} covers webhooks.
 */
@MailTest
@RecordApplicationEvents
@AtDepth(Depth.CI)
class MessageHoldTest {

    private static final String BANNER = "id=\"message-hold\"";
    private static final String BUTTON = "action=\"/backups/go-live\"";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    MessageHold hold;

    private UUID admin;
    private RestoredCopy copy;

    @BeforeEach
    void restore(@Autowired ApplicationContext context) {
        admin = community.person("admin", "ADMINISTRATOR");
        copy = new RestoredCopy(context);
    }

    @AfterEach
    void goLive() {
        copy.close();
    }

    @Test
    void mailWaitsUntilAnAdministratorConfirms(@Autowired Mailbox mailbox) {
        String address = "invited-" + UUID.randomUUID() + "@test.example";
        Answer.of(
                mvc,
                302,
                post("/invitations")
                        .param("displayName", "Ana")
                        .param("email", address)
                        .param("roles", "PROFESSIONAL")
                        .with(as.visitor(admin)));
        assertThat(mailbox.to(address)).isEmpty();
        Answer.of(mvc, 409, post("/api/mail-queue/test").with(as.person(admin)));

        Answer.of(mvc, 403, post("/api/backups/go-live").with(as.person(community.person("auditor", "AUDITOR"))));
        Answer.of(mvc, 204, post("/api/backups/go-live").with(as.person(admin)));

        assertThat(mailbox.to(address)).hasSize(1);
        Answer.of(mvc, 409, post("/api/backups/go-live").with(as.person(admin)));
        hold.afterSingletonsInstantiated();
        assertThat(hold.isActive()).as("after a restart").isFalse();
    }

    @Test
    void checkpointsAreMadeButNotSentUntilAnotherInstanceConfirms(
            @Autowired CheckpointScheduler clock, @Autowired Checkpoints checkpoints, ApplicationEvents events) {
        int before = checkpoints.files().size();
        clock.next();
        hold.followOtherInstances();
        clock.next();
        assertThat(checkpoints.files()).hasSizeGreaterThan(before);
        assertThat(events.stream(CheckpointMade.class)).isEmpty();

        copy.record(true);
        hold.followOtherInstances();
        clock.next();

        assertThat(events.stream(CheckpointMade.class)).hasSize(1);
    }

    @Test
    void everyPageExplainsTheHoldAndOnlyAdministratorsGetTheButton(@Autowired JdbcClient jdbc) {
        UUID director = community.person("director", "DIRECTOR");
        assertThat(Answer.of(mvc, 200, get("/sign-in"))).contains(BANNER).doesNotContain(BUTTON);
        assertThat(Answer.of(mvc, 200, get("/").with(as.visitor(director))))
                .contains(BANNER)
                .doesNotContain(BUTTON);
        assertThat(Answer.of(mvc, 200, get("/me").with(as.visitor(admin)))).contains(BANNER, BUTTON);
        assertThat(Answer.of(mvc, 200, get("/api/setup-warnings").with(as.person(admin))))
                .contains("messages-held");

        assertThat(Answer.of(
                        mvc,
                        200,
                        post("/backups/go-live")
                                .param(Confirmation.PARAMETER, "false")
                                .with(as.visitor(admin))))
                .contains("destinatarios reales");
        assertThat(hold.isActive()).isTrue();
        Answer.of(mvc, 302, post("/backups/go-live").with(as.visitor(admin)));

        assertThat(Answer.of(mvc, 200, get("/").with(as.visitor(admin)))).doesNotContain(BANNER);
        assertThat(jdbc.sql("SELECT event FROM audit_entry WHERE stream = 'system' AND actor = ?")
                        .param(admin)
                        .query(String.class)
                        .list())
                .containsOnlyOnce("audit.went-live");
    }
}

package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import org.hito.platform.sql.Savepoints;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@MailTest
class OutboxTest {

    @Autowired
    Outbox outbox;

    @Autowired
    IncidentNotification incidentNotification;

    @Autowired
    Savepoints savepoints;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcClient jdbc;

    @Test
    void aStepThatIsRolledBackSendsNoMail() {
        transaction.executeWithoutResult(status -> {
            putAndFail("first");
            outbox.putForEveryone(incidentNotification, "second", Map.of());
            putAndFail("third");
            outbox.putForEveryone(incidentNotification, "fourth", Map.of());
        });

        assertThat(jdbc.sql("SELECT subject FROM notification_outbox")
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder("second", "fourth");
    }

    private void putAndFail(String subject) {
        assertThatIllegalStateException()
                .isThrownBy(() -> savepoints.run(() -> {
                    outbox.putForEveryone(incidentNotification, subject, Map.of());
                    throw new IllegalStateException();
                }));
    }
}

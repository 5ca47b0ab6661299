package org.hito.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.Checkpoints;
import org.hito.audit.RecordAlarms;
import org.hito.audit.record.SearchIndexCheck;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that the start page shows only the last few resolved tampering alarms, until the user dismisses them. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class SolvedAlarmsIT {

    @Autowired
    People people;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Clock clock;

    @Autowired
    Community community;

    @Autowired
    AuditLog auditLog;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void latestThreeSolvedAlarmsAreShownUntilEachUserDismissesThem() {
        Instant now = clock.instant();
        List<AuditLogAlarm> found = new ArrayList<>(IntStream.range(0, 5)
                .mapToObj(it -> alarm(it, now.minus(Duration.ofDays(9L - it))))
                .toList());
        found.add(alarm(9, null));
        Checkpoints checkpoints = mock(Checkpoints.class);
        when(checkpoints.alarms()).thenReturn(found);
        SolvedAlarms alarms =
                new SolvedAlarms(checkpoints, mock(SearchIndexCheck.class), people, jdbc, mock(RecordAlarms.class));
        UUID auditor = community.person("auditor", "AUDITOR");

        community.run(auditor, () -> {
            assertThat(alarms.latest()).extracting(AuditLogAlarm::seq).containsExactly(4L, 3L, 2L);
            transaction.executeWithoutResult(status -> new DismissSolvedAlarms(alarms, auditLog).execute(None.NONE));
            assertThat(alarms.latest()).isEmpty();
            assertThat(alarms.all()).hasSize(5);
        });
        community.run(
                community.person("admin", "ADMINISTRATOR"),
                () -> assertThat(alarms.latest()).hasSize(3));
        found.add(alarm(7, now.plus(Duration.ofDays(1))));
        community.run(
                auditor,
                () -> assertThat(alarms.latest()).extracting(AuditLogAlarm::seq).containsExactly(7L));
    }

    /** Dismissals were stored in a table before the audit log recorded them. Those rows still count. */
    @Test
    void alarmsDismissedInAnEarlierVersionRemainDismissed() {
        Instant now = clock.instant();
        Checkpoints checkpoints = mock(Checkpoints.class);
        when(checkpoints.alarms())
                .thenReturn(List.of(alarm(1, now.minus(Duration.ofDays(2))), alarm(2, now.plus(Duration.ofDays(1)))));
        SolvedAlarms alarms =
                new SolvedAlarms(checkpoints, mock(SearchIndexCheck.class), people, jdbc, mock(RecordAlarms.class));
        UUID auditor = community.person("auditor", "AUDITOR");
        jdbc.sql("INSERT INTO upkeep_alarms_put_away (person, until) VALUES (?, ?)")
                .params(auditor, java.sql.Timestamp.from(now))
                .update();
        transaction.executeWithoutResult(status -> alarms.entries().forEach(auditLog::record));

        community.run(
                auditor,
                () -> assertThat(alarms.latest()).extracting(AuditLogAlarm::seq).containsExactly(2L));
    }

    @Test
    void onlyAuditorsAndAdministratorsCanListAlarms() {
        for (String reader : List.of("auditor", "admin")) {
            Answer.of(mvc, 200, get("/audit/alarms").with(as.visitor(reader)));
            Answer.of(mvc, 200, get("/api/audit/alarms").with(as.person(reader)));
            Answer.of(mvc, 200, get("/api/audit/alarms?state=STANDING").with(as.person(reader)));
        }
        Answer.of(mvc, 403, get("/audit/alarms").with(as.visitor("director")));
        Answer.of(mvc, 403, post("/api/audit/alarms/put-away").with(as.person("director")));
    }

    private static AuditLogAlarm alarm(long seq, Instant solved) {
        return new AuditLogAlarm("system", seq, Flaw.CHECKPOINT_DIFFERS, Instant.EPOCH, true, solved, null);
    }
}

package org.hito.admin.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.workflow.history.HistoryCheck;
import org.hito.workflow.history.HistoryMismatch;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that process history reads the same after it has been archived from the engine's tables, years later. */
@DemoTest
@AtDepth(Depth.CI)
class StepHistoryCompactorIT {

    private static final String SECRET_OF_PAGE = "name=\"(_?csrf|_key)\" (value|content)=\"[^\"]*\"";

    @Autowired
    StepHistoryCompactor steps;

    @Autowired
    HistoryCheck history;

    @Autowired
    Commands commands;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Test
    void compactedHistoryReadsTheSameTodayAndAsOfEarlierDates() {
        Instant now = clock.instant();
        clock.moveTo(now);
        List<Instant> days = Depth.sample(List.of(30, 200, 500, 900), 2).stream()
                .map(it -> now.minus(Duration.ofDays(it)))
                .toList();
        List<String> rows = rows(days);
        Map<String, String> answers = answers();
        String trail = auditLog(now);
        assertThat(ended()).isPositive();

        clock.moveTo(now.plus(Duration.ofDays(731)));
        UUID admin = as.view("admin").id();
        UUID hold = community.as(
                admin,
                () -> commands.run(SetRetentionHold.class, Target.NONE, new SetRetentionHold.NewHold(null, "Caso 12"))
                        .id());
        steps.compact();
        assertThat(count("engine_kept_process"))
                .as("while a case holds everything")
                .isZero();
        community.as(admin, () -> {
            commands.run(LiftRetentionHold.class, Target.of(hold), new LiftRetentionHold.Lifting("Terminó"));
            return hold;
        });
        transaction.executeWithoutResult(status -> {
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('engine.ended'))::text")
                    .query(String.class)
                    .single();
            CompletableFuture.runAsync(steps::compact).join();
        });
        assertThat(count("engine_kept_process"))
                .as("while another copy does it")
                .isZero();
        steps.compact();
        clock.moveTo(now);

        assertThat(ended()).isZero();
        assertThat(count("engine_kept_step")).isGreaterThan(100);
        assertThat(rows(days)).isEqualTo(rows);
        assertThat(answers()).isEqualTo(answers);
        assertThat(auditLog(now)).isEqualTo(trail);
        archivedStepsAreStillComparedWithTheAuditLog();
        String retention = Answer.of(mvc, 200, get("/api/retention").with(as.person("admin")));
        assertThat(JsonPath.<List<Integer>>read(retention, "$.stored[?(@.kind == 'STEPS')].gone.number"))
                .containsExactly(Math.toIntExact(count("engine_kept_process")));
        assertThat(JsonPath.<List<Integer>>read(retention, "$.stored[*].bytes"))
                .isNotEmpty()
                .allMatch(it -> it > 0);
        assertThat(Answer.of(mvc, 200, get("/retention").with(as.visitor("admin"))))
                .contains(
                        "Se compactan 730 días después de terminar el proceso",
                        "Última depuración: " + count("engine_kept_process"));
    }

    private void archivedStepsAreStillComparedWithTheAuditLog() {
        assertThat(history.all()).isEmpty();
        String shift =
                "UPDATE engine_kept_step SET gone = gone + ? * interval '1 day' WHERE id = (SELECT id FROM engine_kept_step ORDER BY id LIMIT 1)";
        jdbc.sql(shift).param(1).update();
        assertThat(history.all()).extracting(HistoryMismatch::field).containsExactly("ended");
        jdbc.sql(shift).param(-1).update();
    }

    /** Returns digests of the engine views, for today and as of each given day. */
    private List<String> rows(List<Instant> days) {
        List<String> told = new ArrayList<>();
        for (String view : List.of("engine_process", "engine_step")) {
            told.add(digest(view));
            for (Instant day : days) {
                told.add(transaction.execute(status -> {
                    jdbc.sql("SELECT set_config('hito.at', ?, true)")
                            .param(day.toString())
                            .query(String.class)
                            .single();
                    return digest("hito_past." + view);
                }));
            }
        }
        return told;
    }

    private String digest(String view) {
        return jdbc.sql("SELECT count(*) || ' ' || md5(string_agg(it::text, '\n' ORDER BY it::text)) FROM " + view
                        + " it")
                .query(String.class)
                .single();
    }

    /** Returns the diagrams and step times, both current and as of a past date. */
    private Map<String, String> answers() {
        Map<String, String> answers = new LinkedHashMap<>();
        LocalDate today = calendar.today();
        List<String> initiatives = jdbc.sql("SELECT id::text FROM initiative WHERE demo ORDER BY name")
                .query(String.class)
                .list();
        for (String initiative : Depth.sample(initiatives, 3)) {
            String diagram = "/initiatives/" + initiative + "/diagram";
            answers.put(diagram, read(diagram));
            answers.put(diagram + "/times", read(diagram + "/times"));
            answers.put(diagram + " then", read(diagram + "?at=" + today.minusDays(40)));
        }
        for (String process : Depth.sample(
                List.of("initiative-lifecycle", "phase-mobilisation", "council-approval", "project-gate"), 2)) {
            for (String page : List.of("/audit/times", "/audit/times/cases", "/audit/times.csv")) {
                answers.put(page + process, read(page + "?model=" + process));
            }
        }
        return answers;
    }

    private String read(String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor("auditor"))).replaceAll(SECRET_OF_PAGE, "");
    }

    /** Returns a digest of the audit entries before that time, including their values. */
    private String auditLog(Instant until) {
        return jdbc.sql("""
                        SELECT count(*) || ' ' || md5(string_agg(encode(e.hash, 'hex') || coalesce(v.data, ''), '' ORDER BY e.stream, e.seq))
                        FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq) WHERE e.at < ?
                        """).param(Timestamp.from(until)).query(String.class).single();
    }

    private long ended() {
        return count("act_hi_procinst WHERE end_time_ IS NOT NULL");
    }

    private long count(String rows) {
        return jdbc.sql("SELECT count(*) FROM " + rows).query(Long.class).single();
    }
}

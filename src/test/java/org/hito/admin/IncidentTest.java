package org.hito.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that when a Camunda job fails its last retry, the administrators and the users waiting for it are informed,
 * and that an administrator can retry it.
 */
@HitoTest
@AtDepth(Depth.CI)
class IncidentTest {

    private static final int TRIES = 5;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    JobRunner jobRunner;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void failedJobIsShownAsAnIncidentAndCanBeRetried() {
        SubmittedMilestone council = fixture.council(3);
        String round = "/rounds/" + fixture.last(council).id();
        String job = jobRunner
                .timer(council.item().toString(), "BoundaryEvent_RoundDeadline")
                .getId();
        clock.moveTo(fixture.last(council).deadline().plusSeconds(1));
        String sound = jdbc.queryForObject("SELECT handler_cfg_ FROM act_ru_job WHERE id_ = ?", String.class, job);
        jdbc.update("UPDATE act_ru_job SET handler_cfg_ = 'Nowhere' WHERE id_ = ?", job);
        for (int i = 0; i < TRIES; i++) {
            assertThat(homeWithoutMenu()).as("after " + i + " tries").doesNotContain("href=\"/incidents\"");
            assertThat(jobRunner.run(job)).isFalse();
        }

        assertThat(homeWithoutMenu()).contains("href=\"/incidents\"");
        assertThat(page("admin", "/incidents")).contains("Plazo vencido", "/incidents/" + job + "/retry");
        assertThat(page("auditor", "/incidents")).contains("Plazo vencido").doesNotContain("/retry");
        assertThat(Answer.of(mvc, 403, get("/incidents").with(as.visitor("director"))))
                .doesNotContain("Plazo vencido");
        String stuck = "Un paso automático de este asunto falló";
        assertThat(Answer.of(mvc, 200, get(round).with(as.visitor(council.chair()))))
                .contains(stuck);

        jdbc.update("UPDATE act_ru_job SET handler_cfg_ = ? WHERE id_ = ?", sound, job);
        Answer.of(mvc, 422, post("/api/incidents/" + job + "/retry").with(as.person("admin")), "{}");
        Answer.of(
                mvc,
                302,
                post("/incidents/" + job + "/retry")
                        .param("grounds", "Ya responde")
                        .with(as.visitor("admin")));

        assertThat(Answer.of(mvc, 200, get(round).with(as.visitor(council.chair()))))
                .doesNotContain(stuck);
        assertThat(homeWithoutMenu()).doesNotContain("href=\"/incidents\"");
        assertThat(jobRunner.run(job)).isTrue();
        assertThat(fixture.last(council).number()).isEqualTo(2);
        Answer.of(
                mvc,
                404,
                post("/api/incidents/" + job + "/retry").with(as.person("admin")),
                "{\"grounds\":\"Otra vez\"}");
    }

    private String page(String person, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)));
    }

    private String homeWithoutMenu() {
        String home = page("admin", "/");
        return home.substring(home.indexOf("<main"));
    }
}

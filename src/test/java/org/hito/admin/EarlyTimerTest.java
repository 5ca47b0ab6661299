package org.hito.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.camunda.bpm.engine.runtime.Job;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.platform.MovableClock;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Checks that a Camunda timer that fires too early does not close a council vote, and is rescheduled to the vote's real
 * deadline.
 */
@HitoTest
class EarlyTimerTest {

    private static final String DEADLINE = "BoundaryEvent_RoundDeadline";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    JobRunner jobRunner;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void aTimerThatComesFiveHoursEarlyClosesNothingAndComesAgain() {
        SubmittedMilestone council = fixture.council(3);
        Instant deadline = fixture.last(council).deadline();
        Job timer = jobRunner.timer(council.item().toString(), DEADLINE);
        jdbc.update("UPDATE act_ru_job SET duedate_ = duedate_ - interval '5 hours' WHERE id_ = ?", timer.getId());
        clock.moveTo(deadline.minus(Duration.ofHours(4)));

        assertThat(jobRunner.run(timer.getId())).isFalse();

        assertThat(fixture.last(council).open()).isTrue();
        Job waiting = jobRunner.timer(council.item().toString(), DEADLINE);
        assertThat(waiting.getDuedate().toInstant()).isEqualTo(deadline);
        assertThat(waiting.getRetries()).as("no try was spent").isEqualTo(timer.getRetries());

        clock.moveTo(deadline.plusSeconds(1));
        assertThat(jobRunner.run(timer.getId())).isTrue();
        assertThat(fixture.last(council).number())
                .as("lapsed, and called again")
                .isEqualTo(2);
    }
}

package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.council.round.CouncilFixture.ballot;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditStream;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.CompleteTask;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.json.JsonMapper;

/** Checks that concurrent changes to one round are serialised, atomic and never applied twice. */
@HitoTest
class RoundRaceTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    CastBallot castBallot;

    @Autowired
    CouncilCommands councils;

    @Autowired
    CompleteTask completeTask;

    @Autowired
    MyTasks myTasks;

    @Autowired
    AuditLogVerifier verifier;

    @Autowired
    JsonMapper json;

    @RepeatedTest(3)
    void nineBallotsAtOnceCloseTheRoundOnce() {
        SubmittedMilestone council = fixture.council(9);
        UUID round = fixture.last(council).id();
        List<Throwable> refused = race(council.members().stream()
                .<Runnable>map(member ->
                        () -> fixture.run(member, () -> castBallot.execute(round, ballot(Vote.APPROVE))))
                .toList());
        assertThat(refused).hasSize(4).allMatch(StateConflict.class::isInstance);
        closedOnceWithFive(council);
    }

    @RepeatedTest(3)
    void nineTasksCompletedAtOnceCloseTheRoundOnce() {
        SubmittedMilestone council = fixture.council(9);
        List<Throwable> refused = race(council.members().stream()
                .<Runnable>map(member -> () -> fixture.run(
                        member,
                        () -> completeTask.execute(
                                taskOf(council), json.createObjectNode().put("vote", "APPROVE"))))
                .toList());
        assertThat(refused).hasSize(4).allMatch(StateConflict.class::isInstance);
        closedOnceWithFive(council);
    }

    @RepeatedTest(3)
    void aVoteConcurrentWithClosingIsCountedOrLeftOut() {
        SubmittedMilestone council = fixture.council(5);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.vote(council, 2, Vote.REJECT);
        UUID round = fixture.last(council).id();
        List<Throwable> refused = race(List.of(
                () -> fixture.vote(council, 3, Vote.APPROVE),
                () -> fixture.run(council.chair(), () -> councils.close(round, null))));
        Round first = fixture.rounds(council).get(0);
        assertThat(first.open()).isFalse();
        if (first.end().outcome() == null) {
            assertThat(first.tally().cast()).isEqualTo(2);
        } else {
            assertThat(refused).isEmpty();
            assertThat(first.tally().cast()).isEqualTo(3);
            assertThat(first.end().outcome()).isEqualTo(Outcome.APPROVED);
        }
        whole(council);
    }

    @RepeatedTest(3)
    void aVoteAndARecusalOfOneSeatEndInTheRecusal() {
        SubmittedMilestone council = fixture.council(5);
        UUID member = council.members().get(4);
        UUID round = fixture.last(council).id();
        List<Throwable> refused = race(List.of(
                () -> fixture.vote(council, 4, Vote.REJECT),
                () -> fixture.run(member, () -> councils.recuse(round, "Impedimento"))));
        assertThat(refused).hasSizeLessThan(2).hasOnlyElementsOfType(NotAllowed.class);
        RollSeat seat = fixture.last(council).roll().get(4);
        assertThat(seat.recused()).isTrue();
        assertThat(seat.voted()).isFalse();
        assertThat(fixture.openTasks(council)).isEqualTo(4);
        whole(council);
    }

    @RepeatedTest(3)
    void concurrentVotesOfHolderAndSubstituteStoreOneBallot() {
        SubmittedMilestone council = fixture.council(5, Rules.withSubstitutes(), List.of());
        UUID substitute = fixture.person("suplente", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(4), substitute, LocalDate.of(2024, 1, 1), null));
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        UUID round = fixture.last(council).id();
        List<Throwable> refused = race(List.of(
                () -> fixture.vote(council, 4, Vote.REJECT),
                () -> fixture.run(substitute, () -> castBallot.execute(round, ballot(Vote.APPROVE)))));
        assertThat(refused).hasSize(1).allMatch(StateConflict.class::isInstance);
        assertThat(fixture.last(council).tally().cast()).isEqualTo(1);
        assertThat(fixture.openTasks(council)).isEqualTo(4);
        whole(council);
    }

    @RepeatedTest(3)
    void concurrentBallotsRecusalAndRulingCloseTheRoundOnce() {
        SubmittedMilestone council = fixture.council(9);
        UUID round = fixture.last(council).id();
        UUID claim = fixture.as(
                council.members().get(1),
                () -> councils.claim(round, council.seats().get(8), "Su empresa se beneficia"));
        List<Runnable> writers = new ArrayList<>();
        for (int member = 0; member < 7; member++) {
            int voter = member;
            writers.add(() ->
                    fixture.run(council.members().get(voter), () -> castBallot.execute(round, ballot(Vote.APPROVE))));
        }
        writers.add(() -> fixture.run(council.members().get(7), () -> councils.recuse(round, "Impedimento")));
        writers.add(() -> fixture.run(council.chair(), () -> councils.rule(round, claim, true, "Así es")));
        assertThat(race(writers)).hasSizeLessThan(writers.size()).hasOnlyElementsOfType(StateConflict.class);
        Round closed = fixture.last(council);
        assertThat(closed.number()).isEqualTo(1);
        assertThat(closed.end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(closed.tally().settled()).isTrue();
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
        assertThat(fixture.openTasks(council)).isZero();
        assertThat(fixture.auditEvents(council)).containsOnlyOnce("council.round-closed");
        whole(council);
    }

    @RepeatedTest(3)
    void twoBallotsOfOneSeatLeaveOneAndCompleteItsTaskOnce() {
        SubmittedMilestone council = fixture.council(5);
        List<Throwable> refused = race(
                List.of(() -> fixture.vote(council, 4, Vote.REJECT), () -> fixture.vote(council, 4, Vote.APPROVE)));
        assertThat(refused).isEmpty();
        assertThat(fixture.last(council).tally().cast()).isEqualTo(1);
        assertThat(fixture.openTasks(council)).isEqualTo(4);
        assertThat(fixture.auditEvents(council)).contains("council.ballot-cast", "council.ballot-changed");
        whole(council);
    }

    private void closedOnceWithFive(SubmittedMilestone council) {
        Round round = fixture.last(council);
        assertThat(round.end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(round.tally().cast()).isEqualTo(5);
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
        assertThat(fixture.openTasks(council)).isZero();
        assertThat(fixture.auditEvents(council)).containsOnlyOnce("council.round-closed");
        whole(council);
    }

    private void whole(SubmittedMilestone council) {
        assertThat(verifier.verify(AuditStream.initiative(council.initiative())).problems())
                .isEmpty();
    }

    private String taskOf(SubmittedMilestone council) {
        return myTasks.page(council.initiative(), MyTasks.Scope.BOTH, null, 5).items().stream()
                .findFirst()
                .orElseThrow(() -> new StateConflict("problem.task-done"))
                .id();
    }

    /** Starts all writers at once and returns the exceptions of those that lost. */
    private static List<Throwable> race(List<Runnable> writers) {
        ExecutorService pool = Executors.newFixedThreadPool(writers.size());
        try {
            CyclicBarrier barrier = new CyclicBarrier(writers.size());
            List<Future<?>> running = new ArrayList<>();
            for (Runnable writer : writers) {
                running.add(pool.submit(() -> {
                    barrier.await(30, TimeUnit.SECONDS);
                    writer.run();
                    return null;
                }));
            }
            List<Throwable> refused = new ArrayList<>();
            for (Future<?> run : running) {
                try {
                    run.get(60, TimeUnit.SECONDS);
                } catch (java.util.concurrent.ExecutionException lost) {
                    refused.add(lost.getCause());
                }
            }
            return refused;
        } catch (InterruptedException | java.util.concurrent.TimeoutException e) {
            throw new IllegalStateException(e);
        } finally {
            pool.shutdownNow();
        }
    }
}

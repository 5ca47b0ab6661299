package org.hito.demo;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.demo.DemoStory.StoryBallot;
import org.hito.workflow.task.TaskOperations;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Casts the demo's written council votes. */
@Component
@Profile("demo")
class DemoVotes {

    static final String TASK = "vote-on-milestone";

    private final DemoActionRunner runner;
    private final TaskOperations tasks;
    private final RoundList rounds;
    private final CastBallot ballots;

    DemoVotes(DemoActionRunner runner, TaskOperations tasks, RoundList rounds, CastBallot ballots) {
        this.runner = runner;
        this.tasks = tasks;
        this.rounds = rounds;
        this.ballots = ballots;
    }

    /** Returns the open round on an initiative or one of its projects, if any. */
    Optional<Round> open(UUID initiative, @Nullable UUID project) {
        return tasks.openIn(initiative).stream()
                .filter(it -> it.kebab().equals(TASK) && Objects.equals(it.project(), project))
                .findFirst()
                .flatMap(it -> rounds.last(UUID.fromString(it.businessKey())));
    }

    /** Casts a ballot. Returns false if an earlier ballot already settled and closed the round. */
    boolean cast(UUID initiative, @Nullable UUID project, StoryBallot storyBallot) {
        Optional<Round> round = open(initiative, project);
        round.ifPresent(
                it -> runner.run(storyBallot.by(), () -> ballots.execute(it.id(), storyBallot.ballotContent())));
        return round.isPresent();
    }
}

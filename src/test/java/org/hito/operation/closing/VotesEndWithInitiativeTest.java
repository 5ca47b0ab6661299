package org.hito.operation.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RoundList;
import org.hito.council.round.matter.PutToVote;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.HitoTest;
import org.hito.testing.Upgrades;
import org.hito.workflow.task.TaskOperations;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that open votes on an initiative are ended, however the initiative ends. */
@HitoTest
class VotesEndWithInitiativeTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    PutToVote putToVote;

    @Autowired
    ApplicationContext application;

    @Autowired
    RoundList rounds;

    @Autowired
    TaskOperations tasks;

    @Autowired
    JdbcClient jdbc;

    @Test
    void aRejectedMilestoneEndsOtherVotesToo() {
        Stage stage = fixture.registered();
        UUID item = asked(stage);
        fixture.completeAllSteps(stage);

        fixture.council(stage, Vote.REJECT);

        over(stage, item);
    }

    @Test
    void openVotesOfAClosedInitiativeAreEndedByTheUpgrade() {
        Stage stage = fixture.registered();
        UUID item = asked(stage);
        jdbc.sql("UPDATE initiative SET status = 'CLOSED' WHERE id = ?")
                .param(stage.initiative())
                .update();

        Upgrades.repeat(application, OrphanedVoteCleanup.class);

        over(stage, item);
    }

    private UUID asked(Stage stage) {
        UUID body = fixture.initiative(stage).body();
        UUID item = fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> putToVote.execute(new Question(
                        body,
                        MatterType.MOTION,
                        stage.initiative(),
                        null,
                        1,
                        "Cambiar de sede",
                        "¿Se cambia?",
                        List.of(),
                        List.of(),
                        stage.director()))));
        assertThat(votes(stage, item)).isPositive();
        return item;
    }

    private void over(Stage stage, UUID item) {
        assertThat(votes(stage, item)).isZero();
        assertThat(rounds.last(item).orElseThrow().end().by()).isEqualTo(EndedBy.WITHDRAWN);
    }

    private long votes(Stage stage, UUID item) {
        return tasks.openIn(stage.initiative()).stream()
                .filter(it -> it.businessKey().equals(item.toString()))
                .count();
    }
}

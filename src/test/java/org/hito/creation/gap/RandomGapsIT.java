package org.hito.creation.gap;

import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.MessageSource;
import org.springframework.test.web.servlet.MockMvc;

/** Plays {@link GapHistory} on the standard models. Every fourth seed is in phase III. */
@HitoTest
@AtDepth(Depth.CI)
class RandomGapsIT {

    @Autowired
    CreationFixture creation;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    MessageSource messages;

    @ParameterizedTest
    @MethodSource("org.hito.creation.gap.GapHistory#seeds")
    void theJustificationFollowsTheGaps(int seed) {
        Stage stage = creation.registered();
        Phase phase = seed % 4 == 2 ? Phase.STRUCTURING : Phase.MOBILISATION;
        if (phase == Phase.STRUCTURING) {
            creation.workUntil(stage, GapRules.ACTORS);
            creation.work(stage, GapRules::everyKind);
            while (creation.initiative(stage).phase() != phase) {
                creation.completeAllSteps(stage);
                creation.council(stage, Vote.APPROVE);
            }
        }
        PhaseClient client = new PhaseClient(
                new Api(mvc, as), stage.director(), stage.initiative(), phase, creation.upload(stage), clock);

        new GapHistory(client, messages, seed).play();
    }
}

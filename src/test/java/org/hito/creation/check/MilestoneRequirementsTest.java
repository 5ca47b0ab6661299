package org.hito.creation.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.hito.creation.check.Requirement.State.MET;
import static org.hito.creation.check.Requirement.State.MISSING;
import static org.hito.creation.check.Requirement.State.UNANSWERED;

import java.util.List;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.testing.HitoTest;
import org.hito.workflow.engine.Models;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@HitoTest
class MilestoneRequirementsTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    MilestoneRequirements requirements;

    @Autowired
    Models models;

    @Autowired
    PlatformTransactionManager transactions;

    @Test
    void everythingIsUnansweredOnTheFirstDay() {
        Stage stage = fixture.registered();

        assertThat(of(stage, Phase.MOBILISATION))
                .extracting(Requirement::state, Requirement::step)
                .containsExactly(tuple(UNANSWERED, "identify-actors"), tuple(UNANSWERED, "assess-environment"));
        assertThat(of(stage, Phase.STRATEGY)).isEmpty();
        assertThat(of(stage, Phase.STRUCTURING)).hasSize(8).allMatch(it -> it.state() == UNANSWERED);
        assertThat(of(stage, Phase.IMPLEMENTATION))
                .extracting(Requirement::state)
                .containsExactly(UNANSWERED);
    }

    @Test
    void aCompletedStepCountsBeforeTheCheckRuns() {
        Stage stage = fixture.registered();
        fixture.workUntil(stage, "assess-environment");
        fixture.work(stage, it -> it.put("politicalWill", "LOW"));

        assertThat(of(stage, Phase.MOBILISATION))
                .extracting(Requirement::state, Requirement::step)
                .containsExactly(tuple(UNANSWERED, "identify-actors"), tuple(MISSING, "assess-environment"));
    }

    @Test
    void theGapsOfAnApprovedPhaseLeadToNoStep() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);

        assertThat(of(stage, Phase.MOBILISATION)).extracting(Requirement::state).endsWith(MET);
        assertThat(of(stage, Phase.STRUCTURING))
                .filteredOn(it -> it.state() == MISSING)
                .extracting(Requirement::step, Requirement::url)
                .containsExactly(tuple(null, null), tuple(null, "/initiatives/" + stage.initiative() + "/actors"));
    }

    private List<Requirement> of(Stage stage, Phase phase) {
        TransactionTemplate readOnly = new TransactionTemplate(transactions);
        readOnly.setReadOnly(true);
        String definition = models.latestId(PhaseModels.process(phase)).orElseThrow();
        return readOnly.execute(it -> requirements.of(fixture.initiative(stage), phase, definition));
    }
}

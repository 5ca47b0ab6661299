package org.hito.creation.phase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.briefing.brief.Brief;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.brief.Briefs;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.Target;
import org.hito.council.rule.Vote;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that when a condition lapses, its milestone is voted on again, the phase continues, and the next submission waits. */
@HitoTest
class ReopeningTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    Initiatives initiatives;

    @Autowired
    FrozenDossiers frozen;

    @Autowired
    Commands commands;

    @Autowired
    RuntimeService runtime;

    @Autowired
    ManagementService management;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Briefs briefs;

    @Autowired
    BriefTexts texts;

    @Test
    void theMilestoneIsVotedOnAgainWhileThePhaseGoesOnAndTheNextSubmissionWaits() {
        Stage stage = lapsed();
        assertThat(milestone(stage).status()).isEqualTo(MilestoneStatus.SUBMITTED);
        assertThat(milestone(stage).round()).isEqualTo(2);
        assertThat(fixture.initiative(stage).phase()).isEqualTo(Phase.STRATEGY);
        assertThat(frozen.find(stage.initiative(), Phase.MOBILISATION, 2)).isPresent();
        fixture.work(stage);
        assertThatThrownBy(() -> submit(stage)).isInstanceOf(StateConflict.class);

        fixture.council(stage, Vote.RETURN);
        assertThat(milestone(stage).status()).isEqualTo(MilestoneStatus.RETURNED);
        assertThat(fixture.openSteps(stage)).contains("answer-lapse");
        assertThatThrownBy(() -> submit(stage)).isInstanceOf(StateConflict.class);

        fixture.workOn(stage, "answer-lapse");
        assertThat(milestone(stage).round()).isEqualTo(3);
        assertThat(jdbc.sql("""
                                SELECT count(*) FROM council_item n JOIN council_item o ON o.id = n.supersedes
                                WHERE o.initiative = ? AND o.submission = 1 AND n.submission IN (2, 3)
                                """).param(stage.initiative()).query(Integer.class).single())
                .as("both votes point at the approval that they are about")
                .isEqualTo(2);
        fixture.council(stage, Vote.APPROVE);
        assertThat(milestone(stage).status()).isEqualTo(MilestoneStatus.APPROVED);
        assertThat(processes(stage)).isZero();

        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        assertThat(fixture.initiative(stage).phase()).isEqualTo(Phase.STRUCTURING);
        assertThat(fixture.auditEvents(stage)).contains("council.condition-lapsed", "initiative.milestone-reopened");
    }

    @Test
    void theBriefOfTheNewVoteShowsTheConditionAsLapsed() {
        Stage stage = lapsed();

        Brief brief = fixture.as(
                fixture.chair(stage),
                () -> briefs.of(fixture.openRound(stage).item().id()));

        assertThat(brief.followUp().stream().flatMap(it -> it.lines().stream()))
                .filteredOn(it -> it.text().equals("Firmar el convenio"))
                .singleElement()
                .satisfies(it -> assertThat(it.label()).isEqualTo(texts.get("status.LAPSED")));
    }

    @Test
    void anUnchangedMilestoneComesBackWithTheSameChecksAndGaps() {
        Stage stage = lapsed();
        List<Brief.Section> first = checks(
                stage,
                frozen.find(stage.initiative(), Phase.MOBILISATION, 1)
                        .orElseThrow()
                        .item());

        assertThat(first).hasSize(2);
        assertThat(checks(stage, fixture.openRound(stage).item().id())).isEqualTo(first);
        assertThat(fixture.openRound(stage).text())
                .contains("su justificación está en el expediente")
                .doesNotContain("no encontraron faltantes");

        fixture.council(stage, Vote.RETURN);
        fixture.workOn(stage, "answer-lapse");
        assertThat(checks(stage, fixture.openRound(stage).item().id())).isEqualTo(first);
    }

    @Test
    void aPhaseWithoutChecksDoesNotClaimThatTheyFoundNoGaps() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.completeAllSteps(stage);

        assertThat(frozen.find(stage.initiative(), Phase.STRATEGY, 1)
                        .orElseThrow()
                        .content())
                .contains("\"checks\":[]");
        assertThat(fixture.openRound(stage).text()).doesNotContain("faltantes");
    }

    private List<Brief.Section> checks(Stage stage, UUID item) {
        List<String> titles = List.of(texts.get("brief.gaps"), texts.get("brief.counted"));
        return fixture.as(fixture.chair(stage), () -> briefs.of(item)).summary().stream()
                .filter(it -> titles.contains(it.title()))
                .toList();
    }

    @Test
    void aRejectionClosesTheInitiativeAndEndsItsProcessesAndTasks() {
        Stage stage = lapsed();

        fixture.council(stage, Vote.REJECT);

        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.CLOSED);
        assertThat(fixture.openSteps(stage)).isEmpty();
        assertThat(processes(stage)).isZero();
        assertThat(runtime.createProcessInstanceQuery()
                        .processInstanceBusinessKey(stage.initiative().toString())
                        .count())
                .isZero();
    }

    @Test
    void withdrawingTheInitiativeEndsTheNewVote() {
        Stage stage = lapsed();

        fixture.as(stage.director(), () -> {
            commands.run(
                    WithdrawInitiative.class,
                    Target.of(stage.initiative()),
                    ReasonAndDateRequest.of("Las empresas siguen por su cuenta", null));
            return stage;
        });

        assertThat(processes(stage)).isZero();
        assertThat(fixture.openSteps(stage)).isEmpty();
    }

    private Stage lapsed() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE_WITH_CONDITIONS);
        String condition = jdbc.sql(
                        "SELECT c.id::text FROM council_condition c JOIN council_item i ON i.id = c.item WHERE i.initiative = ?")
                .param(stage.initiative())
                .query(String.class)
                .single();
        String instance = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(condition)
                .singleResult()
                .getId();
        management.executeJob(management.createJobQuery().processInstanceId(instance).timers().list().stream()
                .filter(it -> management
                        .createJobDefinitionQuery()
                        .jobDefinitionId(it.getJobDefinitionId())
                        .singleResult()
                        .getActivityId()
                        .equals("BoundaryEvent_DueDatePassed"))
                .findFirst()
                .orElseThrow()
                .getId());
        return stage;
    }

    private Milestone milestone(Stage stage) {
        return fixture.initiative(stage).milestone(Phase.MOBILISATION);
    }

    private void submit(Stage stage) {
        transaction.executeWithoutResult(status -> initiatives.change(stage.initiative(), it -> {
            it.submit(Phase.STRATEGY);
            return it;
        }));
    }

    /** Counts the running processes for the initiative's conditions and for what they reopened. */
    private long processes(Stage stage) {
        return jdbc.sql("""
                        SELECT c.id::text FROM council_condition c JOIN council_item i ON i.id = c.item WHERE i.initiative = ?
                        """).param(stage.initiative()).query(String.class).list().stream()
                .mapToLong(it -> runtime.createProcessInstanceQuery()
                        .processInstanceBusinessKey(it)
                        .count())
                .sum();
    }
}

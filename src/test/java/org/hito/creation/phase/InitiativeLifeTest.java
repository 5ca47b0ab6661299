package org.hito.creation.phase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.runtime.Job;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.Target;
import org.hito.council.round.Round;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.creation.dossier.DossierVerifier;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.pending.InAppNotifications;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** An initiative from registration to operation, through its use cases on the running engine. */
@HitoTest
class InitiativeLifeTest {

    @Autowired
    RecordCheck records;

    @Autowired
    DossierVerifier dossierVerifier;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Commands commands;

    @Autowired
    FrozenDossiers frozen;

    @Autowired
    Dossiers dossiers;

    @Autowired
    InAppNotifications inAppNotifications;

    @Autowired
    ManagementService management;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MyTasks tasks;

    @Autowired
    Processes processes;

    @Autowired
    Models models;

    @Test
    void registeringOpensTheFirstStepOfTheMobilisation() {
        Stage stage = fixture.registered();
        assertThat(fixture.openSteps(stage)).containsExactly("formulate-hypothesis");
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.IN_CREATION);
        assertThat(fixture.initiative(stage).phase()).isEqualTo(Phase.MOBILISATION);
    }

    @Test
    void fourApprovedMilestonesAndTheLaunchLeadToOperation() {
        Stage stage = fixture.registered();
        for (Phase phase : Phase.values()) {
            if (phase == Phase.IMPLEMENTATION) {
                assertThat(fixture.openSteps(stage)).contains("record-launch").doesNotContain("promote-initiative");
                assertThat(fixture.initiative(stage).phase()).isEqualTo(Phase.STRUCTURING);
                fixture.workOn(stage, "record-launch");
            }
            assertThat(fixture.initiative(stage).phase()).isEqualTo(phase);
            fixture.completeAllSteps(stage);
            assertThat(milestone(stage, phase)).isEqualTo(MilestoneStatus.SUBMITTED);
            fixture.council(stage, phase == Phase.STRATEGY ? Vote.APPROVE_WITH_CONDITIONS : Vote.APPROVE);
        }
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.OPERATING);
        assertThat(fixture.initiative(stage).phase()).isNull();
        assertThat(milestone(stage, Phase.STRATEGY)).isEqualTo(MilestoneStatus.APPROVED_WITH_CONDITIONS);
        assertThat(fixture.auditEvents(stage)).contains("initiative.launched", "initiative.operating");
        assertThat(frozen.of(stage.initiative())).hasSize(4).allMatch(dossierVerifier::intact);

        act(
                stage,
                () -> commands.run(
                        HoldInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Cambia la administración", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.ON_HOLD);
        act(
                stage,
                () -> commands.run(
                        ResumeInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Sigue la nueva administración", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.OPERATING);
        act(
                stage,
                () -> commands.run(
                        WithdrawInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Las empresas siguen por su cuenta", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.CLOSED);
    }

    @Test
    void aReturnedMilestoneComesBackWithRemarksAndIsApprovedInRoundTwo() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);
        assertThat(milestone(stage, Phase.MOBILISATION)).isEqualTo(MilestoneStatus.RETURNED);
        assertThat(fixture.initiative(stage).milestone(Phase.MOBILISATION).decided())
                .isNotNull();
        assertThat(fixture.auditEvents(stage)).doesNotContain("initiative.phase-left");
        assertThat(fixture.openSteps(stage)).containsExactly("answer-remarks");

        fixture.work(stage, data -> {
            assertThat(data.path("remarks")).isNotEmpty();
            reopen(data, "identify-actors", "record-commitments");
        });
        assertThat(fixture.openSteps(stage)).containsExactly("rework-step", "rework-step");
        assertThat(fixture.as(
                        stage.director(),
                        () -> tasks.page(stage.initiative(), MyTasks.Scope.BOTH, null, 10).items().stream()
                                .map(MyTasks.TaskView::name)
                                .toList()))
                .containsExactlyInAnyOrder("Identificar los actores clave", "Registrar los compromisos");
        fixture.completeAllSteps(stage);
        assertThat(fixture.initiative(stage).milestone(Phase.MOBILISATION)).satisfies(it -> {
            assertThat(it.round()).isEqualTo(2);
            assertThat(it.decided()).as("before the second decision").isNull();
        });
        assertThat(frozen.find(stage.initiative(), Phase.MOBILISATION, 2)
                        .orElseThrow()
                        .content())
                .contains("Por estas razones");
        assertThat(dossiers.of(stage.initiative(), Phase.MOBILISATION))
                .filteredOn(it -> it.entry().form().equals("identify-actors"))
                .singleElement()
                .satisfies(it -> assertThat(it.earlier()).hasSize(1));

        fixture.council(stage, Vote.APPROVE);
        assertThat(milestone(stage, Phase.MOBILISATION)).isEqualTo(MilestoneStatus.APPROVED);
        assertThat(fixture.openSteps(stage)).containsExactly("describe-background");
    }

    @Test
    void aDiagramMarksOnlyTheFlowThatAGatewayTook() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        ProcessNode phase = processes
                .tree("initiative-lifecycle", stage.initiative().toString())
                .get(0)
                .children()
                .get(0);
        assertThat(phase.finishedElements()).contains("UserTask_JustifyGaps", "UserTask_SubmitMilestone");
        assertThat(models.flowsWalked(phase))
                .filteredOn(it -> it.startsWith("Flow_ChecksMet") || it.startsWith("Flow_Round"))
                .containsExactlyInAnyOrder("Flow_Round_First", "Flow_ChecksMet_No");
    }

    @Test
    void aReturnMayBeAnsweredWithoutReopeningAStep() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);
        fixture.work(stage, data -> reopen(data));
        assertThat(fixture.openSteps(stage)).doesNotContain("rework-step");
        fixture.completeAllSteps(stage);
        assertThat(fixture.initiative(stage).milestone(Phase.MOBILISATION).round())
                .isEqualTo(2);
    }

    @Test
    void aRejectedMilestoneClosesTheInitiative() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.REJECT);
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.CLOSED);
        assertThat(milestone(stage, Phase.MOBILISATION)).isEqualTo(MilestoneStatus.REJECTED);
        assertThat(fixture.openSteps(stage)).isEmpty();
        assertThat(fixture.auditEvents(stage))
                .containsSubsequence(
                        "council.round-closed",
                        "initiative.milestone-decided",
                        "initiative.phase-left",
                        "initiative.closed");
    }

    @Test
    void anActivityThatIsNotValidatedGoesBackToItsCharacterisation() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, "validate-activity");
        fixture.work(
                stage, data -> data.put("activityValidated", "NO").put("whatToChange", "Hay que mirar otra actividad"));
        assertThat(fixture.openSteps(stage)).containsExactly("characterise-cluster");

        fixture.workUntil(stage, "validate-activity");
        fixture.work(stage, data -> assertThat(data.has("whatToChange")).isFalse());
        assertThat(fixture.openSteps(stage))
                .as("the earlier no is not proposed again")
                .containsExactly("map-cluster");
    }

    @Test
    void tasksCannotBeCompletedOnHoldUntilTheDirectorResumes() {
        Stage stage = fixture.registered();
        act(
                stage,
                () -> commands.run(
                        HoldInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Se espera la decisión de un socio", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.ON_HOLD);
        assertThatThrownBy(() -> fixture.work(stage)).isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> act(
                        stage,
                        () -> commands.run(
                                HoldInitiative.class,
                                Target.of(stage.initiative()),
                                ReasonAndDateRequest.of("Otra vez", null))))
                .isInstanceOf(StateConflict.class);
        act(
                stage,
                () -> commands.run(
                        ResumeInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("El socio decidió", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.IN_CREATION);
        assertThat(fixture.work(stage)).isEqualTo("formulate-hypothesis");
        assertThat(fixture.auditEvents(stage)).contains("initiative.held", "initiative.resumed");
    }

    @Test
    void aHoldEndsOnItsDayAndOpenVotesGetTheTimeBack() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        Round before = fixture.openRound(stage);
        Instant now = clock.instant();
        LocalDate until = LocalDate.ofInstant(now.plus(Duration.ofDays(30)), TestClock.ZONE);
        act(
                stage,
                () -> commands.run(
                        HoldInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Vacaciones colectivas", until.toString())));
        fitsItsHistory(stage);

        clock.moveTo(now.plus(Duration.ofDays(31)));
        Job timer = management
                .createJobQuery()
                .activityId("CatchEvent_HoldOver")
                .duedateLowerThan(Date.from(clock.instant()))
                .list()
                .stream()
                .findFirst()
                .orElseThrow();
        management.executeJob(timer.getId());

        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.IN_CREATION);
        assertThat(fixture.openRound(stage).deadline())
                .isAfter(before.deadline().plus(Duration.ofDays(30)));
        fitsItsHistory(stage);
        fixture.council(stage, Vote.APPROVE);
        assertThat(milestone(stage, Phase.MOBILISATION)).isEqualTo(MilestoneStatus.APPROVED);
    }

    @Test
    void aClosedInitiativeDisplacesNoOpenOneFromAShortList(@Autowired InitiativeList list) {
        Stage closed = Stream.of(fixture.registered(), fixture.registered())
                .min(Comparator.comparing(it -> fixture.initiative(it).name()))
                .orElseThrow();
        act(
                closed,
                () -> commands.run(
                        WithdrawInitiative.class,
                        Target.of(closed.initiative()),
                        ReasonAndDateRequest.of("Los socios se retiraron", null)));
        UUID auditor = fixture.person("auditor", "AUDITOR");
        List<InitiativeList.Row> all = fixture.as(auditor, () -> list.first(1000));
        List<InitiativeList.Row> open =
                all.stream().filter(it -> it.status().open()).toList();

        assertThat(all).extracting(InitiativeList.Row::id).contains(closed.initiative());
        assertThat(fixture.as(auditor, () -> list.first(open.size()))).isEqualTo(open);
    }

    @Test
    void withdrawingClosesTheInitiativeItsTasksAndItsRounds() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        Round round = fixture.openRound(stage);
        act(
                stage,
                () -> commands.run(
                        WithdrawInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Los socios se retiraron", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.CLOSED);
        assertThat(jdbc.sql("SELECT status FROM council_round WHERE id = ?")
                        .param(round.id())
                        .query(String.class)
                        .single())
                .isEqualTo(RoundStatus.WITHDRAWN.name());
        assertThat(fixture.auditEvents(stage))
                .containsSubsequence("initiative.withdrawn", "initiative.phase-left", "initiative.closed");
        assertThat(openTasks(stage)).isZero();
        fitsItsHistory(stage);
    }

    private void fitsItsHistory(Stage stage) {
        assertThat(records.in(
                        Set.of(AuditStream.initiative(stage.initiative())),
                        Set.of("initiative", "milestone", "question", "resolution", "consultation")))
                .isEmpty();
    }

    @Test
    void anInitiativeOnHoldCanBeWithdrawn() {
        Stage stage = fixture.registered();
        act(
                stage,
                () -> commands.run(
                        HoldInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("Se espera a un socio", null)));
        act(
                stage,
                () -> commands.run(
                        WithdrawInitiative.class,
                        Target.of(stage.initiative()),
                        ReasonAndDateRequest.of("El socio no llegó", null)));
        assertThat(fixture.initiative(stage).status()).isEqualTo(InitiativeStatus.CLOSED);
        assertThat(openTasks(stage)).isZero();
    }

    @Test
    void anOverduePhaseNotifiesDirectorAndChairOnceAndBlocksNoTask() {
        Stage stage = fixture.registered();
        Job reminder = reminder(stage);
        management.executeJob(reminder.getId());
        assertThat(notices(stage, stage.director())).isEqualTo(1);
        assertThat(notices(stage, fixture.chair(stage))).isEqualTo(1);
        assertThat(fixture.auditEvents(stage)).contains("initiative.delayed");
        assertThat(fixture.work(stage)).isEqualTo("formulate-hypothesis");
    }

    @Test
    void replanningMovesTheReminderAndStaysOnRecord() {
        Stage stage = fixture.registered();
        LocalDate later = TestClock.today().plusMonths(4);
        act(
                stage,
                () -> commands.run(
                        ReplanMilestone.class,
                        Target.of(stage.initiative()),
                        new ReplanMilestoneRequest(
                                Phase.MOBILISATION.name(), later.toString(), "Faltan reuniones", true, null)));
        assertThat(fixture.initiative(stage).milestone(Phase.MOBILISATION).planned())
                .isEqualTo(later);
        assertThat(reminder(stage).getDuedate().toInstant())
                .isAfter(later.atStartOfDay().toInstant(ZoneOffset.UTC));
        assertThat(fixture.auditEvents(stage)).contains("initiative.replanned");
    }

    @Test
    void aSubmittedDossierKeepsItsHashAndRefusesAnyChange() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        FrozenDossier dossier = frozen.of(stage.initiative()).get(0);
        assertThat(dossierVerifier.intact(dossier)).isTrue();
        assertThat(dossier.content()).contains("formulate-hypothesis", "justify-gaps", "ENVIRONMENT", "evidence");
        assertThat(fixture.openRound(stage).item().parties()).isNotEmpty();
        assertThat(fixture.openRound(stage).item().papers())
                .singleElement()
                .satisfies(it -> assertThat(it.sha256()).isEqualTo(dossier.sha256()));
        assertThat(fixture.openRound(stage).text().lines().count()).isLessThanOrEqualTo(10);
        assertThatThrownBy(() -> jdbc.sql("UPDATE creation_dossier SET content = '{}' WHERE id = ?")
                        .param(dossier.id())
                        .update())
                .isInstanceOf(DataAccessException.class);
        fixture.council(stage, Vote.RETURN);
        fixture.work(stage, data -> reopen(data, "formulate-hypothesis"));
        fixture.work(stage);
        assertThat(frozen.of(stage.initiative()).get(0).sha256()).isEqualTo(dossier.sha256());
    }

    @Test
    void theDecisionOfAMilestoneIsTheCouncilsOutcome() {
        for (Outcome outcome : Outcome.values()) {
            assertThat(MilestoneStatus.values()).extracting(Enum::name).contains(outcome.name());
        }
    }

    private static void reopen(ObjectNode data, String... forms) {
        ArrayNode chosen = data.putArray("reopen");
        List.of(forms).forEach(chosen::add);
    }

    private MilestoneStatus milestone(Stage stage, Phase phase) {
        return fixture.initiative(stage).milestone(phase).status();
    }

    private void act(Stage stage, Runnable act) {
        fixture.as(stage.director(), () -> {
            act.run();
            return stage;
        });
    }

    private Job reminder(Stage stage) {
        String instance = jdbc.sql("""
                        SELECT e.id_ FROM act_ru_execution e JOIN act_re_procdef d ON d.id_ = e.proc_def_id_
                        WHERE e.business_key_ = ? AND d.key_ = 'phase-mobilisation'
                        """)
                .param(stage.initiative().toString())
                .query(String.class)
                .single();
        return management
                .createJobQuery()
                .processInstanceId(instance)
                .activityId("StartEvent_PlannedDatePassed")
                .singleResult();
    }

    private long notices(Stage stage, java.util.UUID person) {
        return fixture.as(
                person,
                () -> inAppNotifications.mine(100).stream()
                        .filter(it -> stage.initiative().equals(it.initiative()))
                        .count());
    }

    private int openTasks(Stage stage) {
        return jdbc.sql("SELECT count(*) FROM inbox_task WHERE initiative = ? AND state = 'OPEN'")
                .param(stage.initiative())
                .query(Integer.class)
                .single();
    }
}

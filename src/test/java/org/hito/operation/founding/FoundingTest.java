package org.hito.operation.founding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.body.FirmPost;
import org.hito.council.body.Seat;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.phase.HoldInitiative;
import org.hito.creation.phase.ResumeInitiative;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.identity.account.PeopleRegister;
import org.hito.initiative.Phase;
import org.hito.initiative.team.DirectorHandover;
import org.hito.organisation.merge.MergeOrganisations;
import org.hito.organisation.merge.MergeRequest;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.Upgrades;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that the advisory council, the director's appointment and the working groups are set up as an initiative's
 * approved design describes them. Anything missing is pointed out before the last approval (milestone IV), but blocks
 * nothing.
 */
@HitoTest
class FoundingTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    HandleTask handle;

    @Autowired
    CompleteTask complete;

    @Autowired
    Bodies bodies;

    @Autowired
    FoundingProgress progress;

    @Autowired
    ApplicationContext application;

    @Autowired
    DirectorHandover handover;

    @Autowired
    Commands commands;

    @Autowired
    AdvisersDraft draft;

    @Autowired
    ReadFoundings read;

    @Autowired
    PendingActionCollector pendingActionCollector;

    @Autowired
    PeopleRegister people;

    @Autowired
    Community community;

    @Autowired
    JdbcClient jdbc;

    @Test
    void foundingTasksCreateTheDesignedAdvisoryCouncilDirectorPostAndGroups() {
        Stage stage = formalised();
        assertThat(fixture.openSteps(stage))
                .containsExactlyInAnyOrder("record-launch", "name-advisers", "appoint-director", "propose-groups");
        community.addParticipant(stage.initiative(), "Taller Uno", ActorKind.FIRM);
        String firm = draft.of(stage.initiative()).firms().entrySet().stream()
                .filter(it -> it.getValue().equals("Taller Uno"))
                .map(it -> it.getKey().toString())
                .findFirst()
                .orElseThrow();
        UUID adviser = fixture.person("adviser-" + UUID.randomUUID(), null);

        assertThatThrownBy(() -> does(stage, "name-advisers", data -> {
                    first(data).put("firm", firm).put("holder", adviser.toString());
                    second(data).put("holder", adviser.toString());
                }))
                .isInstanceOf(FormInvalid.class);
        assertThatThrownBy(() -> fixture.workOn(
                        stage,
                        "name-advisers",
                        data -> first(data)
                                .put("firm", firm)
                                .put("holder", adviser.toString())
                                .remove("post")))
                .isInstanceOfSatisfying(
                        FormInvalid.class,
                        it -> assertThat(it.fieldErrors()).containsExactly(FieldError.of("seats[0].post", "required")));
        does(stage, "name-advisers", data -> first(data).put("firm", firm).put("holder", adviser.toString()));

        UUID council = fixture.initiative(stage).advisoryBody();
        assertThat(bodies.seats(council))
                .filteredOn(it -> it.heldBy(adviser))
                .singleElement()
                .extracting(Seat::post)
                .isEqualTo(FirmPost.PRESIDENT);
        does(stage, "appoint-director", data -> {});
        does(stage, "propose-groups", data -> {});
        assertThat(progress.missing(stage.initiative())).containsExactly("founding.missing.SOME_ADVISERS");
        assertThat(fixture.openSteps(stage)).containsExactly("record-launch");

        fixture.as(stage.director(), () -> {
            commands.run(ReopenFounding.class, Target.of(stage.initiative()).with("thing", Founded.ADVISERS));
            return stage;
        });
        assertThat(fixture.openSteps(stage)).contains("name-advisers");
        assertThatThrownBy(() -> fixture.as(stage.director(), () -> {
                    commands.run(
                            ReopenFounding.class, Target.of(stage.initiative()).with("thing", Founded.ADVISERS));
                    return stage;
                }))
                .isInstanceOf(StateConflict.class);

        fixture.as(stage.director(), () -> {
            commands.run(
                    HoldInitiative.class,
                    Target.of(stage.initiative()),
                    ReasonAndDateRequest.of("Falta quien pague", null));
            return stage;
        });
        UUID successor = fixture.person("successor-" + UUID.randomUUID(), "DIRECTOR");
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    handover.nameSuccessor(stage.initiative(), successor, "Cambia de trabajo");
                    return successor;
                }));
        Stage next = new Stage(successor, stage.initiative(), stage.client());
        assertThat(progress.missing(stage.initiative())).contains("founding.missing.DIRECTION");
        assertThat(fixture.openSteps(next))
                .as("what opened meanwhile rests too")
                .isEmpty();
        fixture.as(successor, () -> {
            commands.run(
                    ResumeInitiative.class,
                    Target.of(stage.initiative()),
                    ReasonAndDateRequest.of("Ya hay quien pague", null));
            return successor;
        });
        assertThat(fixture.openSteps(next)).contains("appoint-director", "name-advisers");
    }

    @Test
    void foundingGapsAreJustifiedBeforeTheLastMilestone() {
        Stage stage = formalised();
        fixture.workOn(stage, "record-launch");
        for (String step : List.of(
                "promote-initiative",
                "prioritise-activities",
                "schedule-activities",
                "plan-communication",
                "link-beneficiaries")) {
            fixture.workOn(stage, step);
        }

        does(stage, "justify-gaps", data -> assertThat(data.path("gaps")).hasSize(3));

        fixture.workOn(stage, "submit-milestone");
        fixture.council(stage, Vote.APPROVE);
        assertThat(fixture.openSteps(stage)).contains("plan-year", "name-advisers");
    }

    @Test
    void existingInitiativeGetsItsFoundingTasksOnce() {
        Stage stage = formalised();
        for (String step : List.of("name-advisers", "appoint-director", "propose-groups")) {
            fixture.workOn(stage, step);
        }
        jdbc.sql("DELETE FROM operation_appointment WHERE initiative = ?")
                .param(stage.initiative())
                .update();
        jdbc.sql("DELETE FROM operation_founding WHERE initiative = ?")
                .param(stage.initiative())
                .update();

        Upgrades.repeat(application, FoundingBackfill.class);
        Upgrades.repeat(application, FoundingBackfill.class);

        assertThat(fixture.openSteps(stage))
                .as("groups are there already")
                .containsExactlyInAnyOrder("record-launch", "name-advisers", "appoint-director");
    }

    @Test
    void adviserWithoutAnAccountIsReportedAndCreatingItReopensTheTask() {
        String holder = "Ana " + UUID.randomUUID().toString().replaceAll("[^a-f]", "");
        Stage stage = formalised((designed, data) -> {
            community.addParticipant(designed.initiative(), "Taller Ana", ActorKind.FIRM);
            first(data, "advisorySeats").put("firm", "Taller Ana").put("holder", holder);
        });
        does(stage, "name-advisers", data -> {});
        UUID administrator = fixture.person("administrator-" + UUID.randomUUID(), "ADMINISTRATOR");

        assertThat(awaited(administrator)).anyMatch(it -> it.args().containsValue(holder));
        assertThat(awaited(stage.director()))
                .filteredOn(it -> it.args().containsValue(holder))
                .isEmpty();
        assertThat(fixture.as(stage.director(), () -> read.of(stage.initiative()))
                        .things())
                .anyMatch(it -> it.told().contains(holder));

        fixture.as(
                administrator,
                () -> people.add(new PeopleRegister.NewPerson(
                        "adviser-" + UUID.randomUUID().toString().substring(0, 8), holder, null, Set.of())));

        assertThat(fixture.openSteps(stage)).contains("name-advisers");
        assertThat(awaited(administrator))
                .filteredOn(it -> it.args().containsValue(holder))
                .isEmpty();
    }

    @Test
    void proposedAdvisersAreAcceptedAfterTwoOfTheirFirmsWereMerged() {
        String holder = "Berta Repetida";
        fixture.as(
                fixture.person("administrator-" + UUID.randomUUID(), "ADMINISTRATOR"),
                () -> people.add(new PeopleRegister.NewPerson("berta", holder, null, Set.of())));
        Stage stage = formalised((designed, data) -> {
            List.of("Taller Berta", "Hilos del Sur")
                    .forEach(it -> community.addParticipant(designed.initiative(), it, ActorKind.FIRM));
            first(data, "advisorySeats").put("firm", "Taller Berta");
            ((ObjectNode) data.at("/advisorySeats/1"))
                    .put("firm", "Hilos del Sur")
                    .put("holder", holder);
        });
        List<AdvisersDraft.Place> places = draft.of(stage.initiative()).places();
        fixture.as(
                stage.director(),
                () -> commands.run(
                        MergeOrganisations.class,
                        Target.of(places.get(0).firm()),
                        new MergeRequest(places.get(1).firm().toString(), null, null, "Son la misma", null)));

        does(
                stage,
                "name-advisers",
                data -> assertThat(second(data).path("holder").asString()).isEqualTo("LATER"));

        assertThat(fixture.openSteps(stage)).doesNotContain("name-advisers");
    }

    private List<PendingAction> awaited(UUID person) {
        return fixture.as(person, pendingActionCollector::mine);
    }

    private Stage formalised() {
        return formalised((stage, data) -> {});
    }

    /** @param design adds optional answers to the organisation design form */
    private Stage formalised(BiConsumer<Stage, ObjectNode> design) {
        Stage stage = fixture.registered();
        for (Phase phase : List.of(Phase.MOBILISATION, Phase.STRATEGY, Phase.STRUCTURING)) {
            assertThat(fixture.initiative(stage).phase()).isEqualTo(phase);
            if (phase == Phase.STRUCTURING) {
                fixture.workUntil(stage, "design-organisation");
                fixture.workOn(stage, "design-organisation", data -> design.accept(stage, data));
            }
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        return stage;
    }

    /** The director submits the form's initial data with this change. */
    private void does(Stage stage, String step, Consumer<ObjectNode> change) {
        String task = fixture.open(stage).stream()
                .filter(it -> it.definition().equals(step))
                .findFirst()
                .orElseThrow()
                .id();
        fixture.as(stage.director(), () -> {
            TaskForms.PreparedForm preparedForm = handle.form(task);
            change.accept(preparedForm.data());
            complete.execute(task, stage.client().answer(preparedForm.schema(), preparedForm.data()));
            return task;
        });
    }

    private static ObjectNode first(ObjectNode data) {
        return first(data, "seats");
    }

    private static ObjectNode first(ObjectNode data, String list) {
        return (ObjectNode) data.path(list).get(0);
    }

    private static ObjectNode second(ObjectNode data) {
        return (ObjectNode) data.path("seats").get(1);
    }
}

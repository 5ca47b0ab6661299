package org.hito.creation.phase;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.creation.registration.RegisterInitiativeCommand;
import org.hito.form.SchemaClient;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeBodyRecords;
import org.hito.initiative.Initiatives;
import org.hito.initiative.document.UploadDocument;
import org.hito.testing.Community;
import org.hito.testing.Pdfs;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.ObjectNode;

/** A test fixture: a director with a team and a promoter council, who act through the real use cases. */
@TestComponent
public class CreationFixture {

    /** One initiative under test. */
    public record Stage(UUID director, UUID initiative, SchemaClient client) {}

    private static final byte[] PDF = Pdfs.blank();

    private final Community community;
    private final JdbcClient jdbc;
    private final Bodies bodies;
    private final RoundList rounds;
    private final CastBallot castBallot;
    private final FormCommands commands;
    private final Initiatives initiatives;
    private final UploadDocument upload;
    private final MyTasks tasks;
    private final HandleTask handle;
    private final CompleteTask complete;
    private final AuditLog auditLog;
    private @Nullable UUID council;

    CreationFixture(
            Community community,
            JdbcClient jdbc,
            Bodies bodies,
            RoundList rounds,
            CastBallot castBallot,
            FormCommands commands,
            Initiatives initiatives,
            UploadDocument upload,
            MyTasks tasks,
            HandleTask handle,
            CompleteTask complete,
            AuditLog auditLog) {
        this.community = community;
        this.jdbc = jdbc;
        this.bodies = bodies;
        this.rounds = rounds;
        this.castBallot = castBallot;
        this.commands = commands;
        this.initiatives = initiatives;
        this.upload = upload;
        this.tasks = tasks;
        this.handle = handle;
        this.complete = complete;
        this.auditLog = auditLog;
    }

    /** A director has just registered an initiative. */
    public Stage registered() {
        return registered(data -> {});
    }

    /** @param change modifies the answers of the registration */
    public Stage registered(Consumer<ObjectNode> change) {
        UUID council = council();
        UUID director = person("director", "DIRECTOR");
        person("professional", "PROFESSIONAL");
        person("secretary", "SECRETARY");
        UUID initiative = as(director, () -> {
            TaskForms.PreparedForm preparedForm =
                    inTransaction(() -> commands.form(RegisterInitiativeCommand.class, null));
            ObjectNode data = new SchemaClient("").answer(preparedForm.schema(), preparedForm.initial());
            data.put("name", "Iniciativa " + UUID.randomUUID());
            change.accept(data);
            return commands.submit(RegisterInitiativeCommand.class, (UUID) null, data)
                    .id();
        });
        as(director, () -> inTransaction(() -> decidedBy(council, initiative)));
        return new Stage(director, initiative, new SchemaClient(upload(director, initiative)));
    }

    private Initiative decidedBy(UUID council, UUID initiative) {
        UUID before = initiatives.get(initiative).body();
        Initiative now = initiatives.change(initiative, it -> {
            it.decidedBy(council);
            return it;
        });
        if (!council.equals(before)) {
            auditLog.record(InitiativeBodyRecords.withBodies(
                    AuditEntry.of(AuditStream.initiative(initiative), "council.body-named")
                            .with("body", council.toString())
                            .with("name", "Consejo Promotor")
                            .with("bodyKind", BodyKind.PROMOTER_COUNCIL.name()),
                    now));
        }
        return now;
    }

    /** Uploads a file that no form refers to yet. */
    public String upload(Stage stage) {
        return upload(stage.director(), stage.initiative());
    }

    private String upload(UUID director, UUID initiative) {
        return as(
                director,
                () -> upload.execute(initiative, "evidencia.pdf", PDF).id().toString());
    }

    /** Makes the initiatives use an existing council. */
    public CreationFixture withCouncil(UUID promoters) {
        council = promoters;
        return this;
    }

    /**
     * Uses one council for all initiatives, regardless of other councils. By default an initiative would use the first by
     * name.
     */
    private synchronized UUID council() {
        if (council == null) {
            council = community
                    .council(BodyKind.PROMOTER_COUNCIL, "Consejo Promotor", 3, CouncilRule.SIMPLE)
                    .body();
        }
        return council;
    }

    /** Creates an advisory council for the initiative and returns its only member. */
    public UUID adviser(Stage stage) {
        return advisers(stage, 1).get(0);
    }

    /** Creates an advisory council for the initiative and returns its members, each from a different firm. */
    public List<UUID> advisers(Stage stage, int count) {
        return community.advisers(stage.initiative(), count).members();
    }

    public Initiative initiative(Stage stage) {
        return initiatives.get(stage.initiative());
    }

    /** Returns the director's open steps, by their kebab-case names. */
    public List<String> openSteps(Stage stage) {
        return open(stage).stream().map(MyTasks.TaskView::definition).toList();
    }

    public List<MyTasks.TaskView> open(Stage stage) {
        return as(
                stage.director(),
                () -> tasks.page(stage.initiative(), MyTasks.Scope.BOTH, null, 50)
                        .items());
    }

    /** The director completes the open step, using a client that knows only the schema. Returns the step's name. */
    public String work(Stage stage) {
        return work(stage, data -> {});
    }

    public String work(Stage stage, Consumer<ObjectNode> change) {
        return work(stage, open(stage).get(0), change);
    }

    /** The director completes the named open step. */
    public void workOn(Stage stage, String step) {
        workOn(stage, step, data -> {});
    }

    /** @param change modifies the answers of the client that knows only the schema */
    public void workOn(Stage stage, String step, Consumer<ObjectNode> change) {
        MyTasks.TaskView task = open(stage).stream()
                .filter(it -> it.definition().equals(step))
                .findFirst()
                .orElseThrow();
        work(stage, task, change);
    }

    public String work(Stage stage, MyTasks.TaskView task, Consumer<ObjectNode> change) {
        as(stage.director(), () -> {
            TaskForms.PreparedForm preparedForm = handle.form(task.id());
            ObjectNode data = stage.client().answer(preparedForm.schema(), preparedForm.data());
            change.accept(data);
            complete.execute(task.id(), data);
            return task;
        });
        return task.definition();
    }

    /** The director completes all steps before the given one, which stays open. */
    public void workUntil(Stage stage, String step) {
        for (int i = 0; i < 60 && !openSteps(stage).contains(step); i++) {
            assertThat(openSteps(stage)).isNotEmpty();
            work(stage);
        }
        assertThat(openSteps(stage)).contains(step);
    }

    /** The director completes steps until none is open. */
    public void completeAllSteps(Stage stage) {
        for (int i = 0; i < 60 && !openSteps(stage).isEmpty(); i++) {
            work(stage);
        }
        assertThat(openSteps(stage)).isEmpty();
    }

    public Round openRound(Stage stage) {
        return as(
                stage.director(),
                () -> rounds.page(new RoundList.Filter(stage.initiative(), null, RoundStatus.OPEN), null, 5)
                        .items()
                        .get(0));
    }

    /** Members cast the same vote until the round is settled. */
    public void council(Stage stage, Vote vote) {
        councilWithout(null, stage, vote);
    }

    public void councilWithout(@Nullable UUID recused, Stage stage, Vote vote) {
        Round round = openRound(stage);
        UUID body = round.item().body();
        for (Seat seat : bodies.seats(body)) {
            if (seat.holder() != null && !seat.holder().equals(recused) && stillOpen(stage, round)) {
                as(seat.holder(), () -> {
                    castBallot.execute(round.id(), Community.ballot(vote));
                    return vote;
                });
            }
        }
        assertThat(stillOpen(stage, round)).isFalse();
    }

    private boolean stillOpen(Stage stage, Round round) {
        return as(
                stage.director(),
                () -> rounds.of(round).stream().anyMatch(it -> it.id().equals(round.id()) && it.open()));
    }

    public UUID chair(Stage stage) {
        UUID body = initiative(stage).body();
        return bodies.seats(body).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .map(Seat::holder)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the person with that role in the initiative. */
    public UUID member(Stage stage, String role) {
        return jdbc.sql("SELECT person FROM initiative_member WHERE initiative = ? AND role = ?")
                .params(stage.initiative(), role)
                .query(UUID.class)
                .single();
    }

    public List<String> auditEvents(Stage stage) {
        return jdbc.sql("SELECT event FROM audit_entry WHERE stream = ? ORDER BY seq")
                .param("initiative:" + stage.initiative())
                .query(String.class)
                .list();
    }

    public <T> T inTransaction(Supplier<T> work) {
        return community.inTransaction(work);
    }

    public <T> T as(UUID person, Supplier<T> work) {
        return community.as(person, work);
    }

    public UUID person(String name, String role) {
        return community.person(name, role);
    }
}

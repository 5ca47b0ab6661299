package org.hito.council.round;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.body.BodyKind;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.testing.Community;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A test fixture: people, a body with any number of seats, an initiative, and a matter whose process has started. */
@TestComponent
@Import(SessionClient.class)
public class CouncilFixture {

    private static final String SUMMARY = "Resumen para el consejo";

    private final Community community;
    private final JdbcClient jdbc;
    private final OpenItem openItem;
    private final Processes processes;
    private final Initiatives initiatives;
    private final RoundTable rounds;
    private final CastBallot castBallot;
    private final ApplicationEventPublisher events;
    private final AuditLog auditLog;

    public CouncilFixture(
            Community community,
            JdbcClient jdbc,
            OpenItem openItem,
            Processes processes,
            Initiatives initiatives,
            RoundTable rounds,
            CastBallot castBallot,
            ApplicationEventPublisher events,
            AuditLog auditLog) {
        this.community = community;
        this.jdbc = jdbc;
        this.openItem = openItem;
        this.processes = processes;
        this.initiatives = initiatives;
        this.rounds = rounds;
        this.castBallot = castBallot;
        this.events = events;
        this.auditLog = auditLog;
    }

    /** @param members the first is the chair */
    public record SubmittedMilestone(
            UUID item, UUID body, UUID initiative, UUID director, UUID admin, List<UUID> members, List<UUID> seats) {
        public UUID chair() {
            return members.get(0);
        }
    }

    public SubmittedMilestone council(int members) {
        return council(members, CouncilRule.SIMPLE, List.of());
    }

    public SubmittedMilestone council(int members, CouncilRule rule, List<String> parties) {
        Community.Council council =
                community.council(BodyKind.PROMOTER_COUNCIL, "Consejo " + UUID.randomUUID(), members, rule);
        UUID body = council.body();
        UUID director = person("director", "DIRECTOR");
        LocalDate planned = LocalDate.of(2030, 1, 31);
        UUID item = as(
                director,
                () -> community.inTransaction(() -> {
                    UUID initiative = initiatives
                            .register(
                                    new Registration(
                                            "Iniciativa de prueba",
                                            "2710",
                                            "Motores",
                                            "Antioquia",
                                            List.of(planned, planned, planned, planned),
                                            body,
                                            null,
                                            null,
                                            false),
                                    director)
                            .id();
                    initiatives.change(initiative, it -> it.enter(Phase.MOBILISATION));
                    return ask(body, initiative, director, 1, parties);
                }));
        UUID initiative = rounds.item(item).orElseThrow().initiative();
        return new SubmittedMilestone(
                item, body, initiative, director, council.admin(), council.members(), council.seats());
    }

    /** Resubmits a returned milestone to the same body. */
    public SubmittedMilestone resubmit(SubmittedMilestone first) {
        UUID item = as(
                first.director(),
                () -> community.inTransaction(
                        () -> ask(first.body(), first.initiative(), first.director(), 2, List.of())));
        return new SubmittedMilestone(
                item,
                first.body(),
                first.initiative(),
                first.director(),
                first.admin(),
                first.members(),
                first.seats());
    }

    /** Submits a milestone of another initiative to the same body. */
    public SubmittedMilestone submitForAnotherInitiative(SubmittedMilestone first) {
        LocalDate planned = LocalDate.of(2030, 1, 31);
        UUID item = as(
                first.director(),
                () -> community.inTransaction(() -> {
                    UUID initiative = initiatives
                            .register(
                                    new Registration(
                                            "Otra iniciativa de prueba",
                                            "2710",
                                            "Motores",
                                            "Antioquia",
                                            List.of(planned, planned, planned, planned),
                                            first.body(),
                                            null,
                                            null,
                                            false),
                                    first.director())
                            .id();
                    initiatives.change(initiative, it -> it.enter(Phase.MOBILISATION));
                    return ask(first.body(), initiative, first.director(), 1, List.of());
                }));
        return new SubmittedMilestone(
                item,
                first.body(),
                rounds.item(item).orElseThrow().initiative(),
                first.director(),
                first.admin(),
                first.members(),
                first.seats());
    }

    /** Adds a secretary, who handles the initiative's correspondence and therefore the sessions of its body. */
    public UUID secretary(SubmittedMilestone submitted) {
        UUID secretary = person("secretary", "SECRETARY");
        return as(
                submitted.director(),
                () -> community.inTransaction(() -> {
                    jdbc.sql(
                                    "INSERT INTO initiative_member (initiative, person, role, since) VALUES (?, ?, 'SECRETARY', past_change())")
                            .params(submitted.initiative(), secretary)
                            .update();
                    auditLog.record(AuditEntry.of(
                                    AuditStream.initiative(submitted.initiative()), "initiative.team-joined")
                            .with("person", secretary.toString())
                            .with("role", "SECRETARY")
                            .with("team", team(submitted.initiative()))
                            .with(
                                    "teamSince",
                                    jdbc.sql(
                                                    "SELECT since FROM initiative_member WHERE initiative = ? ORDER BY role, person")
                                            .param(submitted.initiative())
                                            .query((row, n) -> row.getTimestamp(1)
                                                    .toInstant()
                                                    .toString())
                                            .list()));
                    return secretary;
                }));
    }

    private List<Map<String, String>> team(UUID initiative) {
        return jdbc.sql("SELECT person, role FROM initiative_member WHERE initiative = ? ORDER BY role, person")
                .param(initiative)
                .query((row, n) -> Map.of("person", row.getString("person"), "role", row.getString("role")))
                .list();
    }

    private UUID ask(UUID body, UUID initiative, UUID director, int submission, List<String> parties) {
        return ask(body, initiative, director, Phase.MOBILISATION, submission, parties, SUMMARY);
    }

    private UUID ask(
            UUID body, UUID initiative, UUID director, Phase phase, int submission, List<String> parties, String text) {
        UUID opened = openItem.execute(new Question(
                body,
                MatterType.MILESTONE,
                initiative,
                phase,
                initiative,
                submission,
                "M1 Actores movilizados",
                text,
                List.of(new ItemDocument("Expediente", "/initiatives", "00")),
                parties,
                director,
                null,
                null,
                false,
                false));
        processes.start("council-approval", opened.toString(), Map.of("initiativeId", initiative.toString()));
        return opened;
    }

    /** Submits the milestone of another phase of the same initiative. */
    public UUID submitMilestone(SubmittedMilestone council, Phase phase) {
        return submitMilestone(council, phase, SUMMARY);
    }

    public UUID submitMilestone(SubmittedMilestone council, Phase phase, String text) {
        return as(
                council.director(),
                () -> community.inTransaction(() ->
                        ask(council.body(), council.initiative(), council.director(), phase, 1, List.of(), text)));
    }

    /** Opens a strategic matter in the body, unrelated to any initiative. */
    public UUID strategic(SubmittedMilestone council, String title) {
        return free(council, MatterType.MOTION, null, title);
    }

    /** Opens a matter in which the body decides on a project of the initiative. */
    public UUID project(SubmittedMilestone council, String title) {
        return free(council, MatterType.PROJECT, council.initiative(), title);
    }

    private UUID free(SubmittedMilestone council, MatterType type, @Nullable UUID initiative, String title) {
        return as(
                council.director(),
                () -> community.inTransaction(() -> {
                    UUID opened = openItem.execute(new Question(
                            council.body(),
                            type,
                            initiative,
                            null,
                            1,
                            title,
                            "Se pide decidir sobre «" + title + "».",
                            List.of(),
                            List.of(),
                            council.director()));
                    processes.start(
                            "council-approval",
                            opened.toString(),
                            initiative == null ? Map.of() : Map.of("initiativeId", initiative.toString()));
                    return opened;
                }));
    }

    public UUID person(String name, String role) {
        return community.person(name, role);
    }

    public void status(UUID initiative, InitiativeStatus status) {
        jdbc.sql("UPDATE initiative SET status = ? WHERE id = ?")
                .params(status.name(), initiative)
                .update();
    }

    public <T> T as(UUID person, Supplier<T> work) {
        return community.as(person, work);
    }

    public void run(UUID person, Runnable work) {
        community.run(person, work);
    }

    public Round last(SubmittedMilestone submitted) {
        return rounds.last(submitted.item()).orElseThrow();
    }

    public Round last(UUID item) {
        return rounds.last(item).orElseThrow();
    }

    public List<Round> rounds(SubmittedMilestone submitted) {
        return rounds.of(submitted.item());
    }

    public void cast(UUID round, Vote vote) {
        castBallot.execute(round, ballot(vote));
    }

    public void vote(SubmittedMilestone submitted, int member, Vote vote) {
        run(
                submitted.members().get(member),
                () -> castBallot.execute(last(submitted).id(), ballot(vote)));
    }

    public static BallotContent ballot(Vote vote) {
        return Community.ballot(vote);
    }

    public void publishEvent(Object event) {
        community.inTransaction(() -> {
            events.publishEvent(event);
            return event;
        });
    }

    public List<Instant> taskDueDates(SubmittedMilestone submitted) {
        return jdbc.sql("SELECT due FROM inbox_task WHERE business_key = ? AND state = 'OPEN'")
                .param(submitted.item().toString())
                .query((row, n) -> row.getTimestamp(1).toInstant())
                .list();
    }

    /** Returns the ids of the process elements that have a token. */
    public List<String> tokens(SubmittedMilestone submitted) {
        return processes
                .node("council-approval", submitted.item().toString())
                .orElseThrow()
                .activeElements();
    }

    public String state(SubmittedMilestone submitted) {
        return processes
                .node("council-approval", submitted.item().toString())
                .orElseThrow()
                .state();
    }

    public int openTasks(SubmittedMilestone submitted) {
        return jdbc.sql("SELECT count(*) FROM inbox_task WHERE business_key = ? AND state = 'OPEN'")
                .param(submitted.item().toString())
                .query(Integer.class)
                .single();
    }

    /** Returns the kind of acting user and the {@code causedBy} value of every entry with that event. */
    public List<String> actingUsers(SubmittedMilestone submitted, String event) {
        return jdbc.sql("""
                        SELECT e.actor_kind || ' ' || coalesce(v.data::jsonb ->> 'causedBy', 'null')
                        FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.stream = ? AND e.event = ? AND (e.actor IS NULL) = (e.actor_kind = 'PROCESS') ORDER BY e.seq
                        """)
                .params("initiative:" + submitted.initiative(), event)
                .query(String.class)
                .list();
    }

    public List<String> auditEvents(SubmittedMilestone submitted) {
        return jdbc.sql("SELECT event FROM audit_entry WHERE stream = ? AND event LIKE 'council.%' ORDER BY seq")
                .param("initiative:" + submitted.initiative())
                .query(String.class)
                .list();
    }
}

package org.hito.council.minutes;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.body.BodyKind;
import org.hito.council.body.Position;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemKind;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.Session;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.proceedings.SessionClosed;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;

/** A test fixture: a council of seven with a secretary, its matters, and the record of the session that voted on them. */
@TestComponent
public class MinutesFixture {

    static final Instant BEGIN = Instant.parse("2027-03-12T20:00:00Z");
    static final String PASSWORD = "correct horse battery";

    /** Uses the minimum bcrypt cost. Each signature checks the password, and a real hash takes a fifth of a second. */
    private static final String HASH = new BCryptPasswordEncoder(4).encode(PASSWORD);

    private final Community community;
    private final JdbcClient jdbc;
    private final OpenItem openItem;
    private final Processes processes;
    private final Initiatives initiatives;
    private final RoundList rounds;
    private final CastBallot castBallot;
    private final StubSessionReader records;
    private final ApplicationEventPublisher events;
    private final CouncilCommands councils;
    private final Commands commands;

    MinutesFixture(
            Community community,
            JdbcClient jdbc,
            OpenItem openItem,
            Processes processes,
            Initiatives initiatives,
            RoundList rounds,
            CastBallot castBallot,
            StubSessionReader records,
            ApplicationEventPublisher events,
            CouncilCommands councils,
            Commands commands) {
        this.community = community;
        this.jdbc = jdbc;
        this.openItem = openItem;
        this.processes = processes;
        this.initiatives = initiatives;
        this.rounds = rounds;
        this.castBallot = castBallot;
        this.records = records;
        this.events = events;
        this.councils = councils;
        this.commands = commands;
    }

    /** @param members the first is the chair */
    public record Council(UUID body, UUID secretary, UUID director, List<UUID> members, List<UUID> seats) {
        public UUID chair() {
            return members.get(0);
        }
    }

    public Council council() {
        return council(CouncilRule.SIMPLE);
    }

    Council council(CouncilRule rule) {
        Community.Council made =
                community.council(BodyKind.PROMOTER_COUNCIL, "Consejo Promotor " + UUID.randomUUID(), 7, rule);
        UUID secretary = person("Señora Peña", "SECRETARY");
        password(secretary);
        password(made.members().get(0));
        return new Council(made.body(), secretary, person("Director Núñez", "DIRECTOR"), made.members(), made.seats());
    }

    UUID person(String name, @Nullable String role) {
        UUID person = community.person("person", role);
        jdbc.sql("UPDATE person SET display_name = ? WHERE id = ?")
                .params(name, person)
                .update();
        return person;
    }

    private void password(UUID person) {
        jdbc.sql("UPDATE person SET password_hash = ? WHERE id = ?")
                .params(HASH, person)
                .update();
    }

    /** The director of a new initiative submits a milestone to the council. */
    Round ask(Council council, String title) {
        return ask(council, title, "Se pide aprobar «" + title + "».\nParticipan 24 empresas.", List.of());
    }

    Round ask(Council council, String title, String text, List<ItemDocument> documents) {
        LocalDate planned = LocalDate.of(2030, 1, 31);
        UUID item = community.as(
                council.director,
                () -> community.inTransaction(() -> {
                    UUID initiative = initiatives
                            .register(
                                    new Registration(
                                            "Iniciativa de " + title,
                                            "2710",
                                            "Motores",
                                            "Antioquia",
                                            List.of(planned, planned, planned, planned),
                                            council.body,
                                            null,
                                            null,
                                            false),
                                    council.director)
                            .id();
                    initiatives.change(initiative, it -> it.enter(Phase.MOBILISATION));
                    UUID asked = openItem.execute(new Question(
                            council.body,
                            documents.stream().anyMatch(it -> it.href().startsWith("/requests/"))
                                    ? MatterType.REQUEST
                                    : MatterType.MILESTONE,
                            initiative,
                            Phase.MOBILISATION,
                            initiative,
                            1,
                            title,
                            text,
                            documents,
                            List.of("Entidad 3"),
                            council.director,
                            null,
                            null,
                            false,
                            false));
                    processes.start(
                            "council-approval", asked.toString(), Map.of("initiativeId", initiative.toString()));
                    return asked;
                }));
        return rounds.last(item).orElseThrow();
    }

    void recuse(Council council, int member, Round round, String grounds) {
        community.run(council.members.get(member), () -> councils.recuse(round.id(), grounds));
    }

    void vote(Council council, Round round, Vote vote, int... members) {
        for (int member : members) {
            community.run(council.members.get(member), () -> castBallot.execute(round.id(), Community.ballot(vote)));
        }
    }

    /** @param present 0 for an agenda item that was not discussed */
    AgendaPoint point(int number, Round round, AgendaStatus status, int present, int needed) {
        return new AgendaPoint(
                number,
                round.item().id(),
                round.item().title(),
                ItemKind.MILESTONE,
                round.item().initiative(),
                false,
                status,
                status == AgendaStatus.DECIDED ? round.id() : null,
                present,
                needed,
                null,
                List.of());
    }

    Session session(Council council, List<AgendaPoint> agenda) {
        List<SessionSeat> attendance = new ArrayList<>();
        for (int i = 0; i < council.seats.size(); i++) {
            attendance.add(seat(council, i));
        }
        Session session = new Session(
                UUID.randomUUID(),
                council.body,
                council.secretary,
                SessionMode.MIXED,
                "Salón Botero, calle 53 núm. 45-77",
                "Por correo a cada miembro, con cinco días hábiles de antelación",
                false,
                council.secretary,
                BEGIN.minus(Duration.ofDays(8)),
                BEGIN,
                120,
                SessionStatus.CLOSED,
                BEGIN.plus(Duration.ofMinutes(4)),
                BEGIN.plus(Duration.ofMinutes(96)),
                council.secretary,
                null,
                attendance,
                agenda,
                List.of(new SessionRemark(
                        council.members.get(1),
                        BEGIN.plus(Duration.ofMinutes(50)),
                        "Pido que conste mi apoyo.",
                        null,
                        null)),
                0);
        records.put(session);
        return session;
    }

    /** The fourth member sends a substitute, the fifth is late, the sixth attends remotely, and the last is absent. */
    private SessionSeat seat(Council council, int i) {
        UUID holder = council.members.get(i);
        AttendanceMode mode = switch (i) {
            case 3 -> AttendanceMode.SUBSTITUTE;
            case 5 -> AttendanceMode.REMOTE;
            case 6 -> AttendanceMode.ABSENT;
            default -> AttendanceMode.IN_PERSON;
        };
        boolean absent = mode == AttendanceMode.ABSENT;
        return new SessionSeat(
                council.seats.get(i),
                i,
                i == 0 ? Position.CHAIR : Position.MEMBER,
                "Entidad " + (i + 1),
                holder,
                null,
                mode,
                absent ? null : mode == AttendanceMode.SUBSTITUTE ? person("Suplente Gómez", null) : holder,
                absent ? null : BEGIN.plus(Duration.ofMinutes(i == 4 ? 42 : 2)),
                i == 1 ? BEGIN.plus(Duration.ofMinutes(80)) : null,
                List.of());
    }

    /** Closes the session, which drafts its minutes. */
    UUID close(Council council, Session session) {
        return community.as(
                council.secretary,
                () -> community.inTransaction(() -> {
                    events.publishEvent(new SessionClosed(session.id(), session.body(), session.ended()));
                    return ofSession(session.id());
                }));
    }

    UUID ofSession(UUID session) {
        return jdbc.sql("SELECT id FROM council_minutes WHERE session = ?")
                .param(session)
                .query(UUID.class)
                .single();
    }

    /** Creates and closes a session with an empty agenda. */
    public UUID held(Council council) {
        return close(council, session(council, List.of()));
    }

    /** The page of approved minutes that wait for this person's signature as secretary. */
    public String awaitingSignatureOf(UUID secretary) {
        Council usual = council();
        UUID minutes = held(new Council(usual.body, secretary, usual.director, usual.members, usual.seats));
        community.run(usual.chair(), () -> commands.run(ApproveMinutes.class, Target.of(minutes)));
        return "/minutes/" + minutes;
    }
}

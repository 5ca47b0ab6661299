package org.hito.testing;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.body.BodyKind;
import org.hito.council.body.FirmPost;
import org.hito.council.body.Position;
import org.hito.council.body.Sector;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** A test fixture that creates people and councils for a test, and runs code as one of those people. */
@TestComponent
public class Community {

    private static final LocalDate LONG_AGO = LocalDate.of(2020, 1, 1);

    private final JdbcClient jdbc;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;
    private final ParticipantRegister register;
    private final AuditLog auditLog;
    private final Clock clock;
    private final CouncilCommands councils;

    Community(
            JdbcClient jdbc,
            CurrentUser currentUser,
            TransactionTemplate transaction,
            ParticipantRegister register,
            AuditLog auditLog,
            Clock clock,
            CouncilCommands councils) {
        this.jdbc = jdbc;
        this.currentUser = currentUser;
        this.transaction = transaction;
        this.register = register;
        this.auditLog = auditLog;
        this.clock = clock;
        this.councils = councils;
    }

    /** @param members the first is the chair */
    public record Council(UUID body, UUID admin, List<UUID> members, List<UUID> seats) {}

    /** Creates a body with this many filled seats, for the institutions {@code Entidad 1}, {@code Entidad 2} and so on. */
    public Council council(BodyKind kind, String name, int members, CouncilRule rule) {
        return council(kind, name, members, rule, null);
    }

    /** Creates an initiative's advisory council, in which each member manages a different firm. */
    public Council advisers(UUID initiative, int members) {
        for (int i = 0; i < members; i++) {
            addParticipant(initiative, "Empresa asesora " + (i + 1), ActorKind.FIRM);
        }
        return council(
                BodyKind.ADVISORY_COUNCIL,
                "Consejo Asesor " + UUID.randomUUID(),
                members,
                CouncilRule.SIMPLE,
                initiative);
    }

    private Council council(BodyKind kind, String name, int members, CouncilRule rule, @Nullable UUID initiative) {
        UUID admin = person("admin", "ADMINISTRATOR");
        UUID body = as(admin, () -> councils.addBody(kind, name, rule, initiative));
        List<UUID> people = new ArrayList<>();
        List<UUID> seats = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            Position position = i == 0 ? Position.CHAIR : Position.MEMBER;
            String institution = (kind == BodyKind.ADVISORY_COUNCIL ? "Empresa asesora " : "Entidad ") + (i + 1);
            UUID holder = person("member" + i, null);
            UUID seat = as(admin, () -> councils.addSeat(body, position, institution, Sector.PUBLIC));
            run(
                    admin,
                    () -> councils.giveSeat(
                            seat, holder, LONG_AGO, kind == BodyKind.ADVISORY_COUNCIL ? FirmPost.MANAGER : null));
            people.add(holder);
            seats.add(seat);
        }
        return new Council(body, admin, people, seats);
    }

    /** Creates a person whose username is the name followed by the id. */
    public UUID person(String name, @Nullable String role) {
        UUID id = UUID.randomUUID();
        jdbc.sql(
                        "INSERT INTO person (id, username, display_name, enabled, created_at, version) VALUES (?, ?, ?, true, ?, 0)")
                .params(id, name + "-" + id, name, Timestamp.from(clock.instant()))
                .update();
        if (role != null) {
            transaction.executeWithoutResult(status -> {
                jdbc.sql("INSERT INTO person_role (person, role) VALUES (?, ?)")
                        .params(id, role)
                        .update();
                // a role without an audit entry would be reported as tampering
                auditLog.record(AuditEntry.of(AuditStream.SYSTEM, "identity.role-given")
                        .with("person", id.toString())
                        .with("name", name)
                        .with("role", role));
            });
        }
        return id;
    }

    /** Adds an organisation of that kind to an initiative. */
    public void addParticipant(UUID initiative, String name, ActorKind kind) {
        run(
                person("teller", null),
                () -> inTransaction(() -> {
                    register.register(initiative, List.of(OrganisationFacts.named(name, kind)));
                    return name;
                }));
    }

    public <T> T as(UUID person, Supplier<T> work) {
        return currentUser.as(ActingUser.person(person), work);
    }

    public void run(UUID person, Runnable work) {
        as(person, () -> {
            work.run();
            return person;
        });
    }

    public <T> T inTransaction(Supplier<T> work) {
        return transaction.execute(status -> work.get());
    }

    /** Returns a ballot with all the fields that its vote requires. */
    public static BallotContent ballot(Vote vote) {
        return new BallotContent(
                vote,
                vote == Vote.APPROVE ? null : "Por estas razones",
                vote == Vote.APPROVE_WITH_CONDITIONS
                        ? List.of(new Condition("Firmar el convenio", LocalDate.of(2031, 5, 1)))
                        : List.of());
    }
}

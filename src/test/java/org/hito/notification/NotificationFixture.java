package org.hito.notification;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.council.body.BodyKind;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.testing.Community;
import org.hito.workflow.engine.Processes;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A test fixture for notifications: a council whose members have mail addresses, with an open vote. */
@TestComponent
public class NotificationFixture {

    private final Community community;
    private final JdbcClient jdbc;
    private final OpenItem openItem;
    private final Processes processes;
    private final Initiatives initiatives;
    private final RoundList rounds;
    private final CastBallot castBallot;

    NotificationFixture(
            Community community,
            JdbcClient jdbc,
            OpenItem openItem,
            Processes processes,
            Initiatives initiatives,
            RoundList rounds,
            CastBallot castBallot) {
        this.community = community;
        this.jdbc = jdbc;
        this.openItem = openItem;
        this.processes = processes;
        this.initiatives = initiatives;
        this.rounds = rounds;
        this.castBallot = castBallot;
    }

    /** @param members the first is the chair */
    record Council(UUID body, UUID director, UUID professional, List<UUID> members) {}

    record SubmittedMilestone(Council council, UUID initiative, UUID item) {}

    Council council(int members) {
        Community.Council made = community.council(
                BodyKind.PROMOTER_COUNCIL, "Consejo " + UUID.randomUUID(), members, CouncilRule.SIMPLE);
        made.members().forEach(it -> addressed(it, "member"));
        return new Council(
                made.body(), person("director", "DIRECTOR"), person("professional", "PROFESSIONAL"), made.members());
    }

    /** The director submits a milestone to the council. The round opens in the same transaction. */
    SubmittedMilestone submitMilestone(Council council, String title) {
        return as(council.director, () -> community.inTransaction(() -> call(council, title)));
    }

    /** Starts an initiative, which opens its first tasks. */
    UUID startInitiative(Council council) {
        return as(
                council.director,
                () -> community.inTransaction(() -> {
                    UUID initiative = registered(council);
                    String key = initiative.toString();
                    processes.start("initiative-lifecycle", key, Map.of("initiativeId", key));
                    return initiative;
                }));
    }

    private UUID registered(Council council) {
        LocalDate planned = LocalDate.of(2030, 1, 31);
        return initiatives
                .register(
                        new Registration(
                                "Iniciativa de prueba",
                                "2710",
                                "Motores",
                                "Antioquia",
                                List.of(planned, planned, planned, planned),
                                council.body,
                                council.professional,
                                null,
                                false),
                        council.director)
                .id();
    }

    SubmittedMilestone call(Council council, String title) {
        return call(council, title, "Resumen para el consejo", List.of());
    }

    SubmittedMilestone call(Council council, String title, String text, List<ItemDocument> documents) {
        UUID initiative = registered(council);
        initiatives.change(initiative, it -> it.enter(Phase.MOBILISATION));
        UUID item = openItem.execute(new Question(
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
                List.of(),
                council.director,
                null,
                null,
                false,
                false));
        processes.start("council-approval", item.toString(), Map.of("initiativeId", initiative.toString()));
        return new SubmittedMilestone(council, initiative, item);
    }

    Round round(SubmittedMilestone submitted) {
        return rounds.last(submitted.item).orElseThrow();
    }

    void approve(SubmittedMilestone submitted, int member) {
        as(submitted.council.members.get(member), () -> {
            castBallot.execute(round(submitted).id(), Community.ballot(Vote.APPROVE));
            return member;
        });
    }

    UUID person(String name, String role) {
        return addressed(community.person(name, role), name);
    }

    private UUID addressed(UUID person, String name) {
        jdbc.sql("UPDATE person SET email = ?, display_name = ? WHERE id = ?")
                .params(address(person), name + " Ñandú", person)
                .update();
        return person;
    }

    <T> T inTransaction(Supplier<T> work) {
        return community.inTransaction(work);
    }

    static String address(UUID person) {
        return person + "@test.example";
    }

    void run(UUID person, Runnable work) {
        community.run(person, work);
    }

    <T> T as(UUID person, Supplier<T> work) {
        return community.as(person, work);
    }
}

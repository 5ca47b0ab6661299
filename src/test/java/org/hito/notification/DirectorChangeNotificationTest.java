package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.assurance.finding.FindingReassigned;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.People;
import org.hito.initiative.team.DirectorChangeKind;
import org.hito.initiative.team.DirectorHandover;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Checks that the previous and the new person are notified by mail when an initiative's director changes or an audit
 * finding is reassigned. A change of director is mailed even to the person who made it.
 */
@MailTest
class DirectorChangeNotificationTest {

    @Autowired
    CreationFixture creation;

    @Autowired
    DirectorHandover handover;

    @Autowired
    People people;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationEventPublisher events;

    @Test
    void directorAndActingDirectorAreNotifiedWithTheEndDate() {
        Stage stage = creation.registered();
        UUID other = creation.person("reemplazo", "PROFESSIONAL");
        for (UUID person : List.of(stage.director(), other)) {
            jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(person), person);
        }
        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    handover.nameActingDirector(stage.initiative(), other, LocalDate.of(2190, 3, 12), "Una licencia");
                    return true;
                }));

        mailJob.run();

        for (UUID person : List.of(stage.director(), other)) {
            assertThat(sender.to(person))
                    .filteredOn(it -> it.kind().equals("DIRECTION"))
                    .singleElement()
                    .satisfies(it -> assertThat(it.plain())
                            .contains("reemplaza a", "12 mar 2190", "/initiatives/" + stage.initiative()));
        }
    }

    @ParameterizedTest
    @CsvSource({"SUCCESSOR, false, sucede a", "SUCCESSOR, true, sucede a", "STAND_IN, false, reemplaza a"})
    void directorAndActingDirectorAreNotifiedOfTheNextChange(
            DirectorChangeKind kind, boolean standInStays, String verb) {
        Stage stage = creation.registered();
        UUID standIn = creation.person("reemplazo", "PROFESSIONAL");
        UUID next = standInStays ? standIn : creation.person("siguiente", "PROFESSIONAL");
        List<UUID> all = List.of(stage.director(), standIn, next);
        for (UUID person : all) {
            jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(person), person);
        }
        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    handover.nameActingDirector(stage.initiative(), standIn, LocalDate.of(2190, 3, 12), "Una licencia");
                    return true;
                }));
        mailJob.run();

        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    if (kind == DirectorChangeKind.SUCCESSOR) {
                        handover.nameSuccessor(stage.initiative(), next, "Una renuncia");
                    } else {
                        handover.nameActingDirector(
                                stage.initiative(), next, LocalDate.of(2190, 4, 12), "Otra licencia");
                    }
                    return true;
                }));
        mailJob.run();

        String sentence = name(next) + " " + verb + " " + name(stage.director());
        for (UUID person : all) {
            assertThat(sender.to(person))
                    .filteredOn(it -> it.kind().equals("DIRECTION"))
                    .anySatisfy(it -> assertThat(it.plain()).containsIgnoringWhitespaces(sentence));
        }
    }

    private String name(UUID person) {
        return people.find(person).orElseThrow().displayName();
    }

    @Test
    void previousOwnerIsNotifiedWhenAFindingIsReassigned() {
        UUID before = creation.person("antes", "PROFESSIONAL");
        UUID now = creation.person("ahora", "PROFESSIONAL");
        for (UUID person : List.of(before, now)) {
            jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(person), person);
        }
        UUID finding = UUID.randomUUID();
        creation.as(
                creation.person("auditora", "AUDITOR"),
                () -> creation.inTransaction(() -> {
                    events.publishEvent(new FindingReassigned(finding, "Falta un recibo", before, now, true));
                    return true;
                }));

        mailJob.run();

        assertThat(sender.to(before))
                .filteredOn(it -> it.kind().equals("FINDING"))
                .singleElement()
                .satisfies(it -> assertThat(it.plain()).contains("Falta un recibo", "/findings/" + finding));
        assertThat(sender.to(now)).filteredOn(it -> it.kind().equals("FINDING")).isEmpty();
    }
}

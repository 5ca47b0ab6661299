package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.assurance.finding.FindingHandedOn;
import org.hito.creation.phase.CreationScene;
import org.hito.creation.phase.CreationScene.Stage;
import org.hito.initiative.PassDirection;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;

/** Whoever had something and whoever has it now are told by mail: of an initiative both, also the one of them who did it. */
@MailTest
class DirectionToldTest {

    @Autowired
    CreationScene creation;

    @Autowired
    PassDirection direction;

    @Autowired
    TestDoor door;

    @Autowired
    MailRounds rounds;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationEventPublisher events;

    @Test
    void both_are_told_until_when() {
        Stage stage = creation.registered();
        UUID other = creation.person("reemplazo", "PROFESSIONAL");
        for (UUID person : List.of(stage.director(), other)) {
            jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationScene.address(person), person);
        }
        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    direction.standIn(stage.initiative(), other, LocalDate.of(2190, 3, 12), "Una licencia");
                    return true;
                }));

        rounds.round();

        for (UUID person : List.of(stage.director(), other)) {
            assertThat(door.to(person))
                    .filteredOn(it -> it.kind().equals("DIRECTION"))
                    .singleElement()
                    .satisfies(it -> assertThat(it.plain())
                            .contains("reemplaza a", "12 mar 2190", "/initiatives/" + stage.initiative()));
        }
    }

    @Test
    void whoever_answered_a_finding_is_told_that_somebody_else_does() {
        UUID before = creation.person("antes", "PROFESSIONAL");
        UUID now = creation.person("ahora", "PROFESSIONAL");
        for (UUID person : List.of(before, now)) {
            jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationScene.address(person), person);
        }
        UUID finding = UUID.randomUUID();
        creation.as(
                creation.person("auditora", "AUDITOR"),
                () -> creation.inTransaction(() -> {
                    events.publishEvent(new FindingHandedOn(finding, "Falta un recibo", before, now, true));
                    return true;
                }));

        rounds.round();

        assertThat(door.to(before))
                .filteredOn(it -> it.kind().equals("FINDING"))
                .singleElement()
                .satisfies(it -> assertThat(it.plain()).contains("Falta un recibo", "/findings/" + finding));
        assertThat(door.to(now)).noneMatch(it -> it.kind().equals("FINDING"));
    }
}

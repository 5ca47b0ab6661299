package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.engine.ModelIncidents;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@MailTest
class IncidentMailTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    ModelIncidents incidents;

    @Autowired
    Mailbox mailbox;

    @Autowired
    MailJob job;

    @Autowired
    ManagementService management;

    @Test
    void anAdministratorGetsOneMailForEachIncident() {
        UUID administrator = fixture.person("admin", "ADMINISTRATOR");
        mailbox.create(administrator);
        Stage stage = fixture.registered();

        incidents.reportTask(fixture.open(stage).get(0).id(), ModelFailure.notShown("formulate-hypothesis"));

        assertThat(mailbox.of(administrator)).hasSize(1);
        job.runTimedWork();
        assertThat(mailbox.of(administrator))
                .singleElement()
                .satisfies(it -> assertThat(it.plain())
                        .contains(
                                "Formular la hipótesis",
                                fixture.initiative(stage).name(),
                                "/incidents"));

        management.setJobRetries(management.createJobQuery().list().get(0).getId(), 0);
        job.runTimedWork();

        assertThat(mailbox.of(administrator))
                .as("also for a job, which gets stuck without an event")
                .hasSize(2);
    }
}

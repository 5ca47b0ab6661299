package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.ReminderSent;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;

@MailTest
class ReminderMailTest {

    @Autowired
    CreationFixture creation;

    @Autowired
    TaskOperations tasks;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationEventPublisher events;

    @Test
    void aHolderOutsideTheTeamGetsTheTaskAndItsRemindersWhileItIsOpen() {
        CreationFixture.Stage stage = creation.registered();
        UUID lawyer = creation.person("abogada", null);
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(lawyer), lawyer);
        TaskRow task = tasks.openIn(stage.initiative()).get(0);
        String path = "/tasks/" + task.id();
        ReminderSent reminder = new ReminderSent(
                task.processDefinition(),
                "ServiceTask_NotifyDelay",
                stage.initiative(),
                task.id(),
                Set.of(lawyer),
                path);

        publish(new TaskOpened(
                task.id(),
                task.process(),
                task.processInstance(),
                task.element(),
                stage.initiative(),
                null,
                List.of("named@" + lawyer)));
        publish(reminder);
        creation.work(stage);
        publish(reminder);

        assertThat(sender.to(lawyer)).extracting(Mail::kind).containsExactly("TASK", "REMINDER");
        assertThat(sender.to(lawyer).get(1).plain())
                .contains("Avisar del retraso", creation.initiative(stage).name(), path);
    }

    private void publish(Object event) {
        creation.inTransaction(() -> {
            events.publishEvent(event);
            return event;
        });
        mailJob.run();
    }
}

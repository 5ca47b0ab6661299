package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.progress.StepsClient;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.workflow.task.routing.HandOverTask;
import org.hito.workflow.teamwork.ColleaguesAddressed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/** Mail about to-dos and mentions goes only to people who are on the team when it is written. */
@MailTest
class TeamworkMailTest {

    @Autowired
    CreationFixture creation;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationEventPublisher events;

    @Autowired
    HandOverTask handOver;

    @Test
    void aTaskThatIsHandedOverIsMailedToItsNewAssignee() {
        CreationFixture.Stage stage = creation.registered();
        UUID professional = creation.member(stage, "PROFESSIONAL");
        String task = creation.open(stage).get(0).id();
        mailJob.run();
        jdbc.update(
                "UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(professional), professional);

        creation.as(stage.director(), () -> {
            handOver.execute(task, handOver.colleagues(task).get(0).username());
            return true;
        });
        mailJob.run();

        assertThat(sender.to(professional))
                .filteredOn(it -> it.plain().contains("Se le asignó"))
                .singleElement()
                .satisfies(it -> assertThat(it.plain()).contains("/tasks/" + task));
    }

    @Test
    void aMailAboutARequestIsInTheRecipientsLanguage(@Autowired NotificationPreferences preferences) {
        CreationFixture.Stage stage = creation.registered();
        UUID reader = stage.director();
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(reader), reader);
        creation.as(reader, () -> {
            preferences.choose("en", Map.of());
            return true;
        });
        Supplier<String> text = () -> "in-" + LocaleContextHolder.getLocale().getLanguage();

        MailRenderer.withLocale(
                NotificationPreference.SPANISH,
                () -> creation.inTransaction(() -> {
                    events.publishEvent(new ColleaguesAddressed(
                            "request.ended", stage.initiative(), Set.of(reader), "", text, "/requests/1", text));
                    return true;
                }));
        mailJob.run();

        assertThat(sender.to(reader))
                .anySatisfy(it -> assertThat(it.plain()).contains("ended: in-en", "requested: in-en"));
    }

    @Test
    void aReminderOfAStepIsMailedOnceInTheColleaguesLanguage(
            @Autowired MockMvc mvc,
            @Autowired As as,
            @Autowired CommunityCalendar calendar,
            @Autowired NotificationPreferences preferences) {
        CreationFixture.Stage stage = creation.registered();
        UUID colleague = creation.member(stage, "PROFESSIONAL");
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(colleague), colleague);
        creation.as(colleague, () -> {
            preferences.choose("en", Map.of());
            return true;
        });
        StepsClient team = new StepsClient(new Api(mvc, as), stage);
        team.assign(204, stage.director(), "assess-environment", colleague, calendar.today());
        String remind = "POST " + team.path("assess-environment") + "/remind";

        team.api().call(204, stage.director(), remind, null);
        team.api().call(409, stage.director(), remind, null);
        mailJob.run();

        assertThat(sender.to(colleague))
                .filteredOn(it -> it.plain().contains("reminds you"))
                .singleElement()
                .satisfies(it -> assertThat(it.plain()).contains("“Assess the environment”", "/todos/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"todo.assigned", "todo.completed", "todo.step-written", "comment.mentioned"})
    void teamworkMailIsSentOnlyToTeamMembers(String event) {
        CreationFixture.Stage stage = creation.registered();
        UUID outsider = creation.person("externa", "PROFESSIONAL");
        Set<UUID> both = Set.of(stage.director(), outsider);
        both.forEach(
                it -> jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(it), it));

        creation.inTransaction(() -> {
            events.publishEvent(new ColleaguesAddressed(
                    event, stage.initiative(), both, "Ana Ruiz", () -> "Cotizar", "/todos/1", () -> ""));
            return true;
        });
        mailJob.run();

        assertThat(sender.to(stage.director()))
                .filteredOn(it -> it.kind().equals("TEAMWORK"))
                .singleElement()
                .satisfies(it -> assertThat(it.plain()).contains("Ana Ruiz", "Cotizar", "/todos/1"));
        assertThat(sender.to(outsider))
                .filteredOn(it -> it.kind().equals("TEAMWORK"))
                .isEmpty();
    }
}

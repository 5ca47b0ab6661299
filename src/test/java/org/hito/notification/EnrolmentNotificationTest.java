package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Checks that a firm's proposer is notified once of the decision and its reason, in the task list and by mail, and that the
 * director is notified of the proposal.
 */
@MailTest
class EnrolmentNotificationTest {

    private static final AtomicInteger NEXT = new AtomicInteger(620_100_000);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    Team team;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    NotificationPreferences notificationPreferences;

    @Autowired
    JdbcTemplate jdbc;

    private Stage stage;
    private UUID professional;

    @BeforeEach
    void begin() {
        stage = creation.registered();
        professional = team.of(stage.initiative()).stream()
                .filter(it -> it.role() == TeamRole.PROFESSIONAL)
                .findFirst()
                .orElseThrow()
                .person();
        for (UUID person : List.of(stage.director(), professional)) {
            jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(person), person);
        }
        jdbc.update("DELETE FROM notification_outbox");
        jdbc.update("DELETE FROM notification_mail");
        jdbc.update("DELETE FROM inbox_notice_dismissed");
        jdbc.update("DELETE FROM inbox_notice");
        sender.gone.clear();
        reads("es");
    }

    @Test
    void directorIsNotifiedOfTheTaskAndProposerOnceOfTheRejectionWithItsReason() {
        String firm = proposed(professional);
        mailJob.run();
        assertThat(sender.to(stage.director()))
                .singleElement()
                .satisfies(
                        it -> assertThat(it.subject()).startsWith("Tarea para usted: Decidir la vinculación: Firma "));

        decide("\"decision\":\"DECLINE\",\"grounds\":\"La cadena ya está cubierta.\"");
        mailJob.run();
        mailJob.run();

        assertThat(sender.to(professional)).extracting(Mail::subject).containsExactly("No se vincula: " + firm);
        Mail mail = sender.to(professional).get(0);
        assertThat(mail.kind()).isEqualTo("ENROLMENT");
        assertThat(mail.plain())
                .contains(
                        "La cadena ya está cubierta.",
                        "/initiatives/" + stage.initiative() + "/enrolments",
                        "no aprobó la vinculación");
        assertThat(notices(professional))
                .singleElement()
                .asString()
                .contains(firm, "no se vincula", "La cadena ya está cubierta.");
        assertThat(notices(stage.director())).isEmpty();
    }

    @Test
    void acceptanceIsMailedInTheProposersLanguage() {
        reads("en");
        String firm = proposed(professional);
        decide("\"decision\":\"ENROL\"");
        mailJob.run();

        assertThat(sender.to(professional)).extracting(Mail::subject).containsExactly("Enrolled: " + firm);
        assertThat(sender.to(professional).get(0).plain()).contains("The director has enrolled", "View enrolments");
        assertThat(notices(professional)).hasSize(1);
    }

    @Test
    void proposerIsNotNotifiedOfTheirOwnDecisionOrAfterLeavingTheTeam() {
        proposed(stage.director());
        decide("\"decision\":\"ENROL\"");
        assertThat(notices(stage.director())).isEmpty();

        proposed(professional);
        jdbc.update(
                "DELETE FROM initiative_member WHERE initiative = ? AND person = ?", stage.initiative(), professional);
        decide("\"decision\":\"ENROL\"");
        mailJob.run();

        assertThat(notices(professional)).isEmpty();
        assertThat(sender.gone).isEmpty();
    }

    private void reads(String language) {
        creation.as(professional, () -> {
            notificationPreferences.choose(language, Map.of());
            return professional;
        });
    }

    /** Proposes a new firm and returns its name. */
    private String proposed(UUID by) {
        String taxId = new TaxId(String.valueOf(NEXT.incrementAndGet())).toString();
        String name = "Firma " + UUID.randomUUID();
        send(201, by, post("/api/actors"), """
                {"data":{"name":"%s","taxId":"%s","kind":"FIRM","chainLinks":["MACHINERY"],"constituted":true,"municipality":"Bello"}}
                """.formatted(name, taxId));
        send(
                201,
                by,
                post("/api/initiatives/" + stage.initiative() + "/enrolments"),
                "{\"data\":{\"taxId\":\"%s\",\"chainLink\":\"MACHINERY\"}}".formatted(taxId));
        return name;
    }

    private void decide(String fields) {
        String task = creation.open(stage).stream()
                .filter(it -> it.definition().equals("decide-enrolment"))
                .findFirst()
                .orElseThrow()
                .id();
        send(200, stage.director(), post("/api/tasks/" + task + "/complete"), "{\"data\":{" + fields + "}}");
    }

    private List<String> notices(UUID person) {
        return JsonPath.read(send(200, person, get("/api/notices"), null), "$.items[*].text");
    }

    private String send(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        request.with(as.person(person));
        return Answer.of(
                mvc,
                status,
                body == null ? request : request.contentType("application/json").content(body));
    }
}

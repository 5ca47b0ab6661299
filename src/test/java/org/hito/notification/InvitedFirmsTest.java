package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests invitations to a firm event by mail or phone, and what happens when consent to mail is given or withdrawn. */
@MailTest
class InvitedFirmsTest {

    private static final String HTML = "text/html";
    private static final String MAIL = "gerencia@ejemplo.org";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    TransactionTemplate transaction;

    private Stage stage;
    private String firm;

    @BeforeEach
    void begin() {
        stage = creation.registered();
        String name = "Telares " + UUID.randomUUID();
        transaction.executeWithoutResult(status ->
                register.register(stage.initiative(), List.of(OrganisationFacts.named(name, ActorKind.FIRM))));
        firm = register.resolve(stage.initiative(), name).orElseThrow().toString();
        sender.gone.clear();
    }

    @Test
    void firmThatUnsubscribesGetsNoMoreMailButCanStillAnswer() {
        agreed();
        String encounter = convened();
        String mail = mail();
        assertThat(mail).contains(day(20) + " – " + day(22));
        String link =
                mail.substring(mail.indexOf("/firms/")).lines().findFirst().orElseThrow();

        assertThat(Answer.of(mvc, 200, get(link).accept(HTML))).contains("¿Desea retirar su autorización?");
        assertThat(Answer.of(mvc, 200, post(link + "/stop").accept(HTML))).contains("Volver a la invitación", link);
        assertThat(Answer.of(mvc, 200, get(link).accept(HTML)))
                .contains("Feria textil")
                .doesNotContain("Dejar de recibir correos");
        Answer.of(mvc, 302, post(link).param("coming", "YES").accept(HTML));
        assertThat(send(200, get(encounter + "/guests"), null)).contains("COMING");

        sender.gone.clear();
        send(200, post(encounter + "/call-off"), "{\"data\":{\"grounds\":\"Se cayó el vuelo\"}}");
        mailJob.run();
        assertThat(sender.gone)
                .filteredOn(it -> it.reader().email().equals(MAIL))
                .isEmpty();
        assertThat(creation.openSteps(stage)).contains("answer-invitation");
        assertThat(Answer.of(mvc, 200, get(link).accept(HTML))).contains("Se cayó el vuelo");
    }

    @Test
    void anEventCountsAMailAsSentOnlyOnceItHasLeft() {
        agreed();
        var page = get(convened().replace("/api", "") + "?lang=es").accept(HTML).with(as.visitor(stage.director()));
        assertThat(Answer.of(mvc, 200, page)).contains("Correos enviados: 0. Correos sin enviar: 1.");

        mailJob.run();

        assertThat(Answer.of(mvc, 200, page)).contains("Correos enviados: 1. Correos sin enviar: 0.");
    }

    @Test
    void callTaskShowsTheCurrentMailConsent() {
        convened();
        assertThat(task()).contains("Nadie de la empresa ha autorizado");
        agreed();
        assertThat(task()).contains("Ana Luz, que lo autorizó el 15 ene 2026").doesNotContain("Nadie de la empresa");
    }

    @Test
    void callTaskShowsTheNumberAndOffersToTryAgain() {
        convened();
        assertThat(task())
                .contains("No tiene un teléfono registrado", "Aún no contesta")
                .doesNotContain("tel:");
        agreed();
        assertThat(task()).contains("tel:3001234567").doesNotContain("No tiene un teléfono registrado");
    }

    private String task() {
        String id = creation.open(stage).stream()
                .filter(it -> it.definition().equals("answer-invitation"))
                .findFirst()
                .orElseThrow()
                .id();
        return Answer.of(mvc, 200, get("/tasks/" + id).accept(HTML).with(as.visitor(stage.director())));
    }

    /** Creates a three-day event as a director who uses English. */
    private String convened() {
        LocalDate first = calendar.today().plusDays(20);
        return "/api/encounters/"
                + JsonPath.read(
                        send(
                                201,
                                post("/api/initiatives/" + stage.initiative() + "/encounters")
                                        .header("Accept-Language", "en"),
                                """
                                {"data":{"kind":"FAIR","name":"Feria textil","purpose":"Vender","firstDay":"%s","lastDay":"%s","place":"Plaza Mayor","agenda":"8:00 Registro","guests":"ALL"}}
                                """.formatted(first, first.plusDays(2))),
                        "$.id");
    }

    /** Formats a date as a Spanish mail does. */
    private String day(int ahead) {
        return DateTimeFormatter.ofPattern("d MMM yyyy", Locale.forLanguageTag("es"))
                .format(calendar.today().plusDays(ahead));
    }

    private void agreed() {
        send(201, post("/api/actors/" + firm + "/contacts"), """
                {"data":{"name":"Ana Luz","mail":"%s","phone":"3001234567","purpose":"PARTICIPATION","obtained":"IN_WRITING","consentedOn":"2026-01-15","consented":true}}
                """.formatted(MAIL));
    }

    private String mail() {
        mailJob.run();
        return sender.gone.stream()
                .filter(it -> it.reader().email().equals(MAIL))
                .findFirst()
                .orElseThrow()
                .mail()
                .plain();
    }

    private String send(int status, MockHttpServletRequestBuilder request, @Nullable String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}

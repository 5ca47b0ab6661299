package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.condition.ConditionDue;
import org.hito.council.condition.ConditionLapsed;
import org.hito.council.decision.ReviewDue;
import org.hito.council.item.ItemKind;
import org.hito.council.minutes.MinutesApproved;
import org.hito.council.minutes.MinutesDrafted;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.agenda.NewMatter;
import org.hito.council.session.convening.CancelSession;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.convening.MoveSession;
import org.hito.council.session.convening.MoveSessionRequest;
import org.hito.initiative.Phase;
import org.hito.notification.NotificationFixture.Council;
import org.hito.notification.NotificationFixture.SubmittedMilestone;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.SendFailed;
import org.hito.platform.MovableClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests who is notified of what, when and with which text, and that each notification is sent once. */
@MailTest
class NotificationRulesTest {

    /** A Wednesday without a holiday before or after it, 10:00 in Bogotá. */
    private static final Instant WEDNESDAY = Instant.parse("2027-02-10T15:00:00Z");

    @Autowired
    NotificationFixture fixture;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    NotificationPreferences notificationPreferences;

    @Autowired
    ConveneSession convene;

    @Autowired
    Commands commands;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationEventPublisher events;

    @BeforeEach
    void begin() {
        clock.moveTo(WEDNESDAY);
        jdbc.update("DELETE FROM notification_outbox");
        jdbc.update("DELETE FROM notification_mail");
        sender.shut = Optional.empty();
        sender.gone.clear();
    }

    @Test
    void onlyMembersAreNotifiedOfAnOpenRound() {
        Council council = fixture.council(3);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1 Actores movilizados");
        mailJob.run();

        assertThat(sender.gone)
                .extracting(it -> it.mail().person())
                .containsExactlyInAnyOrderElementsOf(council.members());
        Mail mail = sender.to(council.members().get(1)).get(0);
        String link = "http://localhost:8080/rounds/" + fixture.round(submitted).id();
        assertThat(mail.kind()).isEqualTo("ROUND_OPENED");
        assertThat(mail.subject()).isEqualTo("Votación abierta: M1 Actores movilizados");
        assertThat(mail.plain()).contains(link, "Iniciativa de prueba", "17 feb 2027, 23:59");
        assertThat(mail.html())
                .contains("href=\"" + link + "\"", "Leer y votar")
                .doesNotContain("<script");
    }

    @Test
    void sentMailsAreDeletedAfterNinetyDaysAndCounted() {
        Council council = fixture.council(3);
        fixture.submitMilestone(council, "M1");
        mailJob.run();
        clock.moveTo(WEDNESDAY.plus(Duration.ofDays(89)));
        mailJob.runTimedWork();
        assertThat(sentOn(WEDNESDAY)).isEqualTo(3);

        clock.moveTo(WEDNESDAY.plus(Duration.ofDays(91)));
        mailJob.runTimedWork();
        assertThat(sentOn(WEDNESDAY)).isZero();
        assertThat(jdbc.queryForMap("SELECT day::text, number FROM keeping_gone WHERE kind = 'MAILS'"))
                .containsEntry("day", "2027-05-12")
                .containsEntry("number", 3L);
    }

    private int sentOn(Instant moment) {
        return Objects.requireNonNull(jdbc.queryForObject(
                "SELECT count(*) FROM notification_mail WHERE sent_at = ?", Integer.class, Timestamp.from(moment)));
    }

    @Test
    void minutesAreMailedOnlyWhileTheRecipientsApprovalOrSignatureIsPending() {
        Council council = fixture.council(3);
        UUID secretary = fixture.person("secretary", "SECRETARY");
        UUID minutes = UUID.randomUUID();
        Timestamp now = Timestamp.from(WEDNESDAY);
        jdbc.update(
                """
                INSERT INTO council_minutes (id, body, number, session, chair, secretary, about, text, digest, drafted_at, status)
                VALUES (?, ?, 1, gen_random_uuid(), ?, ?, ?, ?, '', ?, 'DRAFT')
                """,
                minutes,
                council.body(),
                council.members().get(0),
                secretary,
                now,
                "{\"es\":{\"title\":\"Acta núm. 1\",\"body\":\"C\",\"parts\":[]},\"en\":{\"title\":\"Minutes no. 1\",\"body\":\"C\",\"parts\":[]}}",
                now);
        happens(new MinutesDrafted(minutes, council.body()));
        mailJob.run();
        assertThat(sender.gone).hasSize(1);
        Mail mail = sender.to(council.members().get(0)).get(0);
        assertThat(mail.subject()).isEqualTo("Acta por aprobar: Acta núm. 1");
        assertThat(mail.plain()).contains("/minutes/" + minutes);
        jdbc.update("UPDATE council_minutes SET status = 'APPROVED', approved_at = ? WHERE id = ?", now, minutes);
        happens(new MinutesDrafted(minutes, council.body()));
        happens(new MinutesApproved(minutes, council.body()));
        mailJob.run();
        assertThat(sender.to(secretary)).extracting(Mail::subject).containsExactly("Acta núm. 1 por firmar: C");
        assertThat(sender.gone).hasSize(3);

        for (int day = 0; day < 2; day++) {
            clock.advance(Duration.ofDays(21));
            mailJob.runTimedWork();
            mailJob.run();
        }
        assertThat(sender.to(secretary))
                .anyMatch(it -> it.kind().equals(Mail.DAILY) && it.plain().contains("/minutes/" + minutes));
    }

    @Test
    void rolledBackTransactionSendsNoMail() {
        Council council = fixture.council(3);
        assertThatThrownBy(() -> fixture.as(
                        council.director(),
                        () -> fixture.inTransaction(() -> {
                            fixture.call(council, "Nunca");
                            throw new IllegalStateException("on purpose");
                        })))
                .hasMessage("on purpose");
        mailJob.run();

        assertThat(sender.gone).isEmpty();
    }

    @Test
    void decisionIsMailedToMembersAndTeamExceptTheLastVoter() {
        Council council = fixture.council(3);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1");
        mailJob.run();
        sender.gone.clear();
        fixture.approve(submitted, 0);
        fixture.approve(submitted, 1);
        mailJob.run();

        assertThat(sender.gone)
                .extracting(it -> it.mail().person())
                .containsExactlyInAnyOrder(
                        council.members().get(0), council.members().get(2), council.director(), council.professional());
        assertThat(sender.to(council.director()).get(0).subject()).isEqualTo("Aprobado: M1");
    }

    @Test
    void repeatedDispatchSendsEachMailOnce() {
        Council council = fixture.council(2);
        fixture.submitMilestone(council, "M1");
        mailJob.run();
        mailJob.run();
        clock.advance(Duration.ofHours(2));
        mailJob.run();

        assertThat(sender.gone).hasSize(2);
    }

    @Test
    void mailFollowsEachRecipientsLanguageAndFrequency() {
        Council council = fixture.council(3);
        UUID english = council.members().get(0);
        UUID daily = council.members().get(1);
        UUID never = council.members().get(2);
        choose(english, "en", Frequency.AT_ONCE);
        choose(daily, "es", Frequency.DAILY);
        choose(never, null, Frequency.NEVER);
        fixture.submitMilestone(council, "M1");
        fixture.submitMilestone(council, "M2");
        mailJob.run();

        assertThat(sender.to(english))
                .extracting(Mail::subject)
                .containsExactlyInAnyOrder("Vote open: M1", "Vote open: M2");
        assertThat(sender.to(daily)).isEmpty();

        clock.moveTo(Instant.parse("2027-02-11T11:59:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        assertThat(sender.to(daily)).as("before seven in Bogotá").isEmpty();

        clock.moveTo(Instant.parse("2027-02-11T12:01:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        mailJob.runTimedWork();
        mailJob.run();
        assertThat(sender.to(daily)).hasSize(1);
        assertThat(sender.to(daily).get(0).subject())
                .matches("Resumen diario · Votación abierta: M[12] \\(y un aviso más\\)");
        assertThat(sender.to(daily).get(0).plain()).contains("* Votación abierta: M1", "* Votación abierta: M2");
        assertThat(sender.to(never)).isEmpty();
    }

    @Test
    void dailyDigestOmitsClosedVotesAndSkipsDaysOff() {
        Council council = fixture.council(3);
        UUID daily = council.members().get(2);
        choose(daily, null, Frequency.DAILY);
        clock.moveTo(Instant.parse("2027-02-12T15:00:00Z"));
        SubmittedMilestone over = fixture.submitMilestone(council, "M1");
        fixture.submitMilestone(council, "M2");
        mailJob.run();
        fixture.approve(over, 0);
        fixture.approve(over, 1);
        mailJob.run();
        clock.moveTo(Instant.parse("2027-02-13T15:00:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        assertThat(sender.to(daily)).as("Saturday").extracting(Mail::kind).containsExactly("ROUND_CLOSED");

        clock.moveTo(Instant.parse("2027-02-15T15:00:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        Mail mail = sender.to(daily).get(1);
        assertThat(mail.subject()).isEqualTo("Resumen diario · Votación abierta: M2");
        assertThat(mail.plain()).contains("Votación abierta: M2").doesNotContain("Votación abierta: M1");
    }

    @Test
    void dailyDigestHasASeparateCalendarEntryForEachSession() {
        Council council = fixture.council(2);
        UUID daily = council.members().get(1);
        fixture.as(daily, () -> {
            notificationPreferences.choose(null, Map.of("SESSION_CONVENED", Frequency.DAILY));
            return daily;
        });
        UUID held = convened(council, "2027-04-14T15:00:00Z");
        UUID off = convened(council, "2027-04-21T15:00:00Z");
        fixture.run(
                council.members().get(0),
                () -> commands.run(
                        CancelSession.class,
                        Target.of(off),
                        new SessionTextRequest(null, "Semana Santa", null, null, null, null, null)));
        mailJob.run();
        clock.moveTo(Instant.parse("2027-02-11T12:01:00Z"));
        mailJob.runTimedWork();
        mailJob.run();

        assertThat(sender.to(daily)).hasSize(1);
        assertThat(CalendarFile.split(
                        Objects.requireNonNull(sender.to(daily).get(0).calendar())))
                .satisfiesExactlyInAnyOrder(
                        it -> assertThat(it)
                                .contains("METHOD:REQUEST", "UID:" + held)
                                .doesNotContain(off.toString()),
                        it -> assertThat(it)
                                .contains("METHOD:CANCEL", "UID:" + off)
                                .doesNotContain(held.toString()));
    }

    @Test
    void aNewVenueIsMailedWithAnUpdatedCalendarEntry() {
        Council council = fixture.council(2);
        UUID member = council.members().get(1);
        UUID session = convened(council, "2027-04-14T15:00:00Z");
        mailJob.run();

        fixture.run(
                council.members().get(0),
                () -> commands.run(
                        MoveSession.class,
                        Target.of(session),
                        new MoveSessionRequest(null, null, "Sala 9", null, null, null)));
        mailJob.run();

        assertThat(sender.to(member)).hasSize(2).last().satisfies(mail -> {
            assertThat(mail.plain()).contains("cambió de lugar", "Sala 9");
            assertThat(mail.calendar()).contains("UID:" + session, "LOCATION:Sala 9", "SEQUENCE:1");
        });
    }

    private UUID convened(Council council, String planned) {
        return fixture.as(
                council.members().get(0),
                () -> convene.execute(new ConveneSession.Plan(
                        council.body(),
                        fixture.person("secretary", "SECRETARY"),
                        Instant.parse(planned),
                        60,
                        SessionMode.IN_PERSON,
                        "Sala Ñ",
                        "Por correo",
                        List.of(),
                        List.of(new NewMatter("Sede de la feria", "Se pide decidirla")))));
    }

    @Test
    void nonVotersAreRemindedOnceOnTheWorkingDayBeforeTheDeadline() {
        Council council = fixture.council(4);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1");
        fixture.approve(submitted, 0);
        mailJob.run();
        sender.gone.clear();

        clock.moveTo(Instant.parse("2027-02-15T20:00:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        assertThat(sender.to(council.members().get(1)))
                .as("two working days before")
                .isEmpty();

        clock.moveTo(Instant.parse("2027-02-16T11:00:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        assertThat(sender.to(council.members().get(1))).as("six in the morning").isEmpty();

        clock.moveTo(Instant.parse("2027-02-16T12:30:00Z"));
        mailJob.runTimedWork();
        mailJob.run();
        mailJob.runTimedWork();
        mailJob.run();
        assertThat(sender.to(council.members().get(0))).as("has voted").isEmpty();
        council.members()
                .subList(1, 4)
                .forEach(it ->
                        assertThat(sender.to(it)).extracting(Mail::subject).containsExactly("Falta su voto: M1"));
    }

    @Test
    void overdueTaskIsMailedOnceToItsAssigneeAndEscalatedAfterFiveWorkingDays() {
        Council council = fixture.council(1);
        UUID administrator = fixture.person("administrator", "ADMINISTRATOR");
        UUID initiative = fixture.startInitiative(council);
        mailJob.run();
        sender.gone.clear();
        String task = jdbc.queryForObject("""
                UPDATE inbox_task SET due = '2027-02-09T23:59:59-05:00' WHERE id = (
                  SELECT min(id) FROM inbox_task WHERE initiative = ? AND state = 'OPEN') RETURNING id
                """, String.class, initiative);
        jdbc.update("UPDATE inbox_task SET assignee = ? WHERE id = ?", council.professional(), task);

        goRoundTwice(WEDNESDAY);
        assertThat(sender.to(council.director())).isEmpty();
        assertThat(sender.to(council.professional())).hasSize(1);
        Mail mail = sender.to(council.professional()).get(0);
        assertThat(mail.subject()).startsWith("Tarea vencida: ");
        assertThat(mail.plain()).contains("/tasks/" + task, "9 feb 2027", "Iniciativa de prueba");

        goRoundTwice(WEDNESDAY.plus(Duration.ofDays(7)));
        assertThat(sender.to(council.professional())).hasSize(1);
        assertThat(sender.to(council.director())).hasSize(1);
        assertThat(sender.to(council.director()).get(0).plain()).contains("/initiatives/" + initiative);

        jdbc.update(
                "UPDATE inbox_task SET assignee = ?, due = due + interval '1 day' WHERE id = ?",
                council.director(),
                task);
        goRoundTwice(WEDNESDAY.plus(Duration.ofDays(8)));
        assertThat(sender.to(administrator))
                .filteredOn(it -> it.plain().contains("/initiatives/" + initiative))
                .extracting(Mail::subject)
                .singleElement()
                .asString()
                .startsWith("Sin avance: ");

        sender.gone.clear();
        jdbc.update("UPDATE inbox_task SET held = true, due = due + interval '1 day' WHERE id = ?", task);
        goRoundTwice(WEDNESDAY.plus(Duration.ofDays(9)));
        assertThat(sender.to(council.director()))
                .as("what is held is never late")
                .isEmpty();
    }

    private void goRoundTwice(Instant now) {
        clock.moveTo(now);
        for (int i = 0; i < 2; i++) {
            mailJob.runTimedWork();
            mailJob.run();
        }
    }

    @Test
    void dueConditionIsMailedToOwnerAndTeamAndALapsedOneToTheDirector() {
        Council council = fixture.council(1);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1");
        mailJob.run();
        sender.gone.clear();
        UUID owner = fixture.person("owner", null);
        LocalDate due = LocalDate.parse("2027-03-12");
        happens(new ConditionDue(UUID.randomUUID(), owner, submitted.initiative(), "Firmar el convenio", due));
        mailJob.run();
        assertThat(sender.gone)
                .extracting(it -> it.mail().person())
                .containsExactlyInAnyOrder(owner, council.director(), council.professional());
        assertThat(sender.to(owner).get(0).subject()).isEqualTo("Condición por vencer: Firmar el convenio");
        assertThat(sender.to(owner).get(0).plain()).contains("12 mar 2027", "/initiatives/" + submitted.initiative());

        sender.gone.clear();
        happens(new ConditionLapsed(
                UUID.randomUUID(),
                submitted.item(),
                ItemKind.MILESTONE,
                submitted.initiative(),
                Phase.MOBILISATION,
                council.body(),
                owner,
                "Firmar el convenio",
                due));
        mailJob.run();
        assertThat(sender.to(council.director()))
                .extracting(Mail::subject)
                .containsExactly("Condición vencida: Firmar el convenio");
    }

    @Test
    void chairAndDirectorAreNotifiedOnceWhenADecisionIsDueForReview() {
        Council council = fixture.council(3);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1");
        mailJob.run();
        sender.gone.clear();
        UUID round = UUID.randomUUID();
        ReviewDue due = new ReviewDue(
                round,
                "Sede de la feria",
                council.body(),
                submitted.initiative(),
                LocalDate.parse("2027-03-12"),
                "Al año de operar");
        happens(due);
        mailJob.run();
        happens(due);
        mailJob.run();
        assertThat(sender.gone)
                .extracting(it -> it.mail().person())
                .containsExactlyInAnyOrder(council.director(), council.members().get(0));
        Mail mail = sender.to(council.director()).get(0);
        assertThat(mail.subject()).isEqualTo("Decisión por revisar: Sede de la feria");
        assertThat(mail.plain()).contains("/decisions/" + round, "12 mar 2027", "Al año de operar");
    }

    @Test
    void ownerAndChairAreNotifiedOfALapsedConditionWithoutAnInitiative() {
        Council council = fixture.council(2);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1");
        mailJob.run();
        sender.gone.clear();
        UUID owner = fixture.person("owner", null);
        happens(new ConditionLapsed(
                UUID.randomUUID(),
                submitted.item(),
                ItemKind.STRATEGIC,
                null,
                null,
                council.body(),
                owner,
                "Buscar una sede",
                LocalDate.parse("2027-03-12")));
        mailJob.run();
        assertThat(sender.gone)
                .extracting(it -> it.mail().person())
                .containsExactlyInAnyOrder(owner, council.members().get(0));
    }

    @Test
    void disabledPeopleAndPeopleWithoutAnAddressGetNoMail() {
        Council council = fixture.council(3);
        jdbc.update(
                "UPDATE person SET email = NULL WHERE id = ?", council.members().get(0));
        jdbc.update(
                "UPDATE person SET enabled = false WHERE id = ?",
                council.members().get(1));
        fixture.submitMilestone(council, "M1");
        mailJob.run();

        assertThat(sender.gone)
                .extracting(it -> it.mail().person())
                .containsExactly(council.members().get(2));
    }

    @Test
    void mailIsRetriedAfterAServerFailureButNotAfterARejectedRecipient() {
        Council council = fixture.council(2);
        sender.shut = Optional.of(new SendFailed(FailureReason.UNREACHABLE, "no answer from <somebody@test.example>"));
        fixture.submitMilestone(council, "M1");
        mailJob.run();
        assertThat(sender.gone).isEmpty();
        assertThat(errors(council)).contains("no answer from <…@…>").hasSize(1);

        sender.shut = Optional.empty();
        clock.advance(Duration.ofMinutes(1));
        mailJob.run();
        mailJob.run();
        assertThat(sender.gone).hasSize(2);
        assertThat(errors(council)).isEmpty();

        sender.gone.clear();
        sender.shut = Optional.of(new SendFailed(FailureReason.RECIPIENT_REJECTED, "550 no such mailbox"));
        fixture.submitMilestone(council, "M2");
        mailJob.run();
        clock.advance(Duration.ofDays(3));
        sender.shut = Optional.empty();
        mailJob.run();
        assertThat(sender.gone).extracting(it -> it.mail().subject()).doesNotContain("Votación abierta: M2");
    }

    @Test
    void expiredClaimResendsTheMailWithTheSameId() {
        Council council = fixture.council(1);
        fixture.submitMilestone(council, "M1");
        mailJob.run();
        Mail first = sender.to(council.members().get(0)).get(0);
        jdbc.update("UPDATE notification_mail SET state = 'WAITING', sent_at = NULL WHERE id = ?", first.id());

        mailJob.run();
        assertThat(sender.gone).as("another node has it").hasSize(1);

        clock.advance(Duration.ofMinutes(6));
        mailJob.run();
        assertThat(sender.gone).extracting(it -> it.mail().id()).containsExactly(first.id(), first.id());
    }

    private void happens(Object event) {
        fixture.inTransaction(() -> {
            events.publishEvent(event);
            return event;
        });
    }

    private List<String> errors(Council council) {
        return council.members().stream()
                .flatMap(it -> jdbc
                        .queryForList(
                                "SELECT last_error FROM notification_mail WHERE person = ? AND last_error IS NOT NULL",
                                String.class,
                                it)
                        .stream())
                .toList();
    }

    private void choose(UUID person, String language, Frequency frequency) {
        fixture.as(person, () -> {
            notificationPreferences.choose(language, Map.of("ROUND_OPENED", frequency));
            return person;
        });
    }
}

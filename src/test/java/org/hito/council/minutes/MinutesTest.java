package org.hito.council.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.MinutesFixture.Council;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.minutes.draft.ComposeDraft;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.signing.CorrectMinutes;
import org.hito.council.minutes.signing.MinutesCorrectionRequest;
import org.hito.council.minutes.signing.MinutesSignatureRequest;
import org.hito.council.minutes.signing.SignMinutes;
import org.hito.council.round.Round;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.identity.InvalidAccountData;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooManyRequests;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests minutes from the draft to the second signature, and that they cannot change afterwards. */
@HitoTest
class MinutesTest {

    private static final String STATEMENT = "Firmo esta acta.";

    @Autowired
    MinutesFixture fixture;

    @Autowired
    Community community;

    @Autowired
    MinutesList list;

    @Autowired
    MinutesPdf minutesPdf;

    @Autowired
    Commands commands;

    @Autowired
    History history;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    MovableClock clock;

    /** The scene's session has a fixed date. The votes take place once all its attendees have arrived. */
    @BeforeEach
    void duringTheSession() {
        clock.moveTo(MinutesFixture.BEGIN.plus(Duration.ofMinutes(50)));
    }

    @Test
    void pdfContainsTheRecordedFactsOfTheSession() throws IOException {
        Council council = fixture.council();
        Minutes minutes = told(council);

        byte[] pdf = minutesPdf.of(minutes, "es");
        String read = MinutesPdfText.text(pdf)
                + MinutesPdfText.text(minutesPdf.annex(minutes, "es").content());

        assertThat(minutes.spanish().allStrings())
                .isNotEmpty()
                .allSatisfy(word -> assertThat(MinutesPdfText.removeWhitespace(read))
                        .contains(MinutesPdfText.removeWhitespace(word)));
        assertThat(read)
                .contains("Acta núm. 1")
                .contains("12 de marzo de 2027")
                .contains("12 de marzo de 2027, de 15:04 a 16:36")
                .contains("Salón Botero, calle 53 núm. 45-77")
                .contains("Señora Peña el 4 de marzo de 2027, para el 12 de marzo de 2027 a las 15:00")
                .contains("estaban presentes cinco miembros, de un total de siete")
                .contains("Suplente Gómez Entidad 4 Suplente de member3")
                .contains("Presencial, desde las 15:42")
                .contains("Ausentes member6 (Entidad 7)")
                .containsSubsequence(
                        "Punto 1. Movilizar la moda",
                        "sujeto a las condiciones",
                        "Punto 2. Mapa del cluster",
                        "Devuelto para ajustes",
                        "Punto 3. Plan de acción",
                        "No hubo quórum")
                .contains("member2 (Entidad 3) declaró un impedimento", "Razones: «Somos proveedores».")
                .contains("Firmar el convenio Condición 1 Director Núñez 1 de mayo de 2031")
                .contains("Estaban presentes tres miembros y el quórum era de cuatro.")
                .contains("member1 dejó la siguiente constancia: Pido que conste mi apoyo.")
                .contains("Huella del texto (SHA-256) " + minutes.digest())
                .contains("Borrador: pendiente de aprobación por quien presidió.");
        assertThat(part(minutes, "Votos").facts())
                .extracting(it -> it.label() + " " + it.value())
                .containsExactly(
                        "A favor 1",
                        "A favor con condiciones 3",
                        "Por devolver 0",
                        "En contra 0",
                        "Abstención 0",
                        "Sin emitir 1",
                        "Ausente 1");
        assertThat(part(minutes, "Resultados posibles después de cada paso")
                        .table()
                        .rows())
                .hasSize(6)
                .first()
                .asString()
                .contains("al abrir la votación, Faltan 4 votos para el quórum.");
    }

    @Test
    void anOrdinarySessionTakesTwoOrThreeArchivalPages() throws IOException {
        byte[] pdf = minutesPdf.of(told(fixture.council()), "es");

        assertThat(MinutesPdfText.pages(pdf)).isBetween(2, 3);
        PdfUa.assertArchival(pdf);
    }

    @Test
    void theSameRecordGivesTheSameBytesInEachLanguage() {
        Minutes minutes = told(fixture.council());

        assertThat(minutesPdf.of(minutes, "es")).isEqualTo(minutesPdf.of(minutes, "es"));
        assertThat(minutesPdf.of(minutes, "en"))
                .isEqualTo(minutesPdf.of(minutes, "en"))
                .isNotEqualTo(minutesPdf.of(minutes, "es"));
    }

    @Test
    void englishPdfIsCompleteAndHasAsManySectionsAsTheSpanish() throws IOException {
        Minutes minutes = told(fixture.council());

        String read = MinutesPdfText.text(minutesPdf.of(minutes, "en"))
                + MinutesPdfText.text(minutesPdf.annex(minutes, "en").content());

        assertThat(minutes.english().allStrings())
                .isNotEmpty()
                .allSatisfy(word -> assertThat(MinutesPdfText.removeWhitespace(read))
                        .contains(MinutesPdfText.removeWhitespace(word)));
        assertThat(read).contains("Minutes no. 1").contains("this is their English copy");
        assertThat(minutes.english().parts()).hasSameSizeAs(minutes.spanish().parts());
    }

    @Test
    void minutesAreImmutableAfterBothSignatures() throws IOException {
        Council council = fixture.council();
        UUID id = fixture.held(council);
        community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));
        community.run(
                council.secretary(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null)));
        assertThat(as(council.chair(), id).status()).isEqualTo(MinutesStatus.APPROVED);
        clock.advance(Duration.ofMinutes(1));
        community.run(
                council.chair(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null)));

        Minutes signed = as(council.chair(), id);
        assertThat(signed.status()).isEqualTo(MinutesStatus.SIGNED);
        assertThat(signed.signatures())
                .extracting(Minutes.Signature::as)
                .containsExactly(SignsAs.SECRETARY, SignsAs.CHAIR);
        String read = MinutesPdfText.text(minutesPdf.of(signed, "es"));
        assertThat(read)
                .contains("El acta está firmada y no admite cambios.")
                .contains("«" + STATEMENT + "» Firmó el")
                .contains("Último punto de control firmado (UTC) " + signed.checkpoint())
                .contains(entry(council, "council.minutes-drafted").hash());
        assertThat(events(council))
                .containsExactly(
                        "council.minutes-drafted",
                        "council.minutes-approved",
                        "council.minutes-signed",
                        "council.minutes-signed",
                        "council.minutes-closed");
        assertThat(minutesPdf.of(signed, "es")).isEqualTo(minutesPdf.of(signed, "es"));
        assertThatThrownBy(() -> jdbc.sql("UPDATE council_minutes SET status = 'DRAFT' WHERE id = ?")
                        .param(id)
                        .update())
                .isInstanceOf(DataAccessException.class);
        assertThatThrownBy(() -> jdbc.sql("DELETE FROM council_minutes_signature WHERE minutes = ?")
                        .param(id)
                        .update())
                .isInstanceOf(DataAccessException.class);
        assertThatThrownBy(() -> jdbc.sql("UPDATE council_minutes_file SET content = '' WHERE minutes = ?")
                        .param(id)
                        .update())
                .isInstanceOf(DataAccessException.class);
    }

    @Test
    void aDraftInTheEarlierLayoutKeepsItsDigestAndCanBeEdited(
            @Autowired CanonicalMinutesText canonical, @Autowired ComposeDraft compose) {
        String text = """
                {"body":"Consejo","parts":[\
                {"facts":[],"heading":"%s 1. Plan","level":2,"point":1,"sentences":["Hito"],"table":null},\
                {"facts":[],"heading":"Resolución","level":3,"point":1,"sentences":["Aprobado."],"table":null},\
                {"facts":[],"heading":"Cierre","level":2,"sentences":["Fin."],"table":null}],"title":"Acta núm. 1"}""";
        String stored = "{\"en\":" + text.formatted("Item") + ",\"es\":" + text.formatted("Punto") + "}";
        CanonicalMinutesText.Bilingual earlier = canonical.read(stored);
        UUID id = UUID.randomUUID();
        DraftPoint point = new DraftPoint(
                id, id, 1, 1, new DraftPoint.Wording(id, 1, "Plan", "Hubo debate.", "", id, MinutesFixture.BEGIN));

        assertThat(canonical.write(earlier)).isEqualTo(stored);
        assertThat(compose.compose(earlier, List.of(point), List.of()).es().parts())
                .extracting(MinutesText.Part::heading)
                .containsExactly("Punto 1. Plan", "Desarrollo", "Resolución", "Cierre");
    }

    @Test
    void databaseRejectsChangesToTheTextOfApprovedMinutes() {
        Council council = fixture.council();
        UUID id = fixture.held(council);
        community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));

        assertThatThrownBy(() -> jdbc.sql("UPDATE council_minutes SET text = '{}' WHERE id = ?")
                        .param(id)
                        .update())
                .isInstanceOf(DataAccessException.class);
    }

    @Test
    void onlyTheChairApprovesAndOnlyChairAndSecretarySign() {
        Council council = fixture.council();
        UUID id = fixture.held(council);
        assertThatThrownBy(() ->
                        community.run(council.secretary(), () -> commands.run(ApproveMinutes.class, Target.of(id))))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> community.run(
                        council.chair(),
                        () -> commands.run(
                                SignMinutes.class,
                                Target.of(id),
                                new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null))))
                .isInstanceOf(StateConflict.class);
        community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));
        assertThatThrownBy(
                        () -> community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id))))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> community.run(
                        council.members().get(1),
                        () -> commands.run(
                                SignMinutes.class,
                                Target.of(id),
                                new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null))))
                .isInstanceOf(NotAllowed.class);
        community.run(
                council.chair(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null)));
        assertThatThrownBy(() -> community.run(
                        council.chair(),
                        () -> commands.run(
                                SignMinutes.class,
                                Target.of(id),
                                new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null))))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void signingWithAWrongPasswordIsRejectedAuditedAndThrottled() {
        Council council = fixture.council();
        UUID id = fixture.held(council);
        community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));
        assertThatThrownBy(() -> community.run(
                        council.chair(),
                        () -> commands.run(
                                SignMinutes.class,
                                Target.of(id),
                                new MinutesSignatureRequest("guess", STATEMENT, null))))
                .isInstanceOf(InvalidAccountData.class);
        assertThat(as(council.chair(), id).signatures()).isEmpty();
        assertThat(events(council)).endsWith("council.minutes-signature-refused");
        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(() -> community.run(
                            council.chair(),
                            () -> commands.run(
                                    SignMinutes.class,
                                    Target.of(id),
                                    new MinutesSignatureRequest("guess", STATEMENT, null))))
                    .isInstanceOf(InvalidAccountData.class);
        }
        assertThatThrownBy(() -> community.run(
                        council.chair(),
                        () -> commands.run(
                                SignMinutes.class,
                                Target.of(id),
                                new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null))))
                .isInstanceOf(TooManyRequests.class);
        assertThat(as(council.chair(), id).signatures()).isEmpty();
    }

    @Test
    void aCorrectionIsAdditionalMinutesWithTheNextNumberLinkedBothWays() throws IOException {
        Council council = fixture.council();
        UUID id = fixture.held(council);
        assertThatThrownBy(() -> community.run(
                        council.secretary(),
                        () -> commands.run(
                                        CorrectMinutes.class,
                                        Target.of(id),
                                        new MinutesCorrectionRequest("Donde dice 15:04 son las 15:05.", null))
                                .id()))
                .isInstanceOf(StateConflict.class);
        closed(council, id);
        byte[] before = minutesPdf.of(as(council.chair(), id), "es");
        assertThatThrownBy(() -> community.run(
                        council.chair(),
                        () -> commands.run(CorrectMinutes.class, Target.of(id), new MinutesCorrectionRequest("x", null))
                                .id()))
                .isInstanceOf(NotAllowed.class);

        UUID additional = community.as(
                council.secretary(),
                () -> commands.run(
                                CorrectMinutes.class,
                                Target.of(id),
                                new MinutesCorrectionRequest("Donde dice 15:04 son las 15:05.", null))
                        .id());

        Minutes correction = as(council.chair(), additional);
        Minutes corrected = as(council.chair(), id);
        assertThat(correction.number()).isEqualTo(2);
        assertThat(correction.corrects()).isEqualTo(new Minutes.Link(id, 1));
        assertThat(corrected.correctedBy()).containsExactly(new Minutes.Link(additional, 2));
        assertThat(minutesPdf.of(corrected, "es")).isEqualTo(before);
        closed(council, additional);
        assertThat(MinutesPdfText.text(minutesPdf.of(as(council.chair(), additional), "es")))
                .contains("Acta adicional núm. 2")
                .contains("Corrige Acta núm. 1")
                .contains("Donde dice 15:04 son las 15:05.")
                .contains(MinutesPdfText.normaliseWhitespace(corrected.digest()));
    }

    @Test
    void minutesAreHiddenFromOutsidersButVisibleToARecusedMember() {
        Council council = fixture.council();
        UUID id = told(council).id();
        UUID stranger = community.person("stranger", "SECRETARY");
        UUID auditor = community.person("auditor", "AUDITOR");
        assertThatThrownBy(() -> as(stranger, id)).isInstanceOf(NotFound.class);
        assertThatThrownBy(() -> as(council.director(), id)).isInstanceOf(NotFound.class);
        assertThat(as(council.members().get(2), id).number()).isOne();
        assertThat(as(auditor, id).number()).isOne();
        assertThat(community
                        .as(
                                council.members().get(2),
                                () -> list.page(new MinutesList.Filter(council.body(), null, null), null, 10))
                        .items())
                .hasSize(1);
        assertThat(community
                        .as(stranger, () -> list.page(new MinutesList.Filter(council.body(), null, null), null, 10))
                        .items())
                .isEmpty();
    }

    @RepeatedTest(3)
    void concurrentlyClosedSessionsGetConsecutiveMinutesNumbers() throws Exception {
        Council council = fixture.council();
        fixture.held(council);
        List<Session> sessions = List.of(fixture.session(council, List.of()), fixture.session(council, List.of()));
        CyclicBarrier barrier = new CyclicBarrier(2);
        var threads = Executors.newFixedThreadPool(2);
        try {
            List<Future<UUID>> closings = sessions.stream()
                    .map(session -> threads.submit(() -> {
                        barrier.await(10, TimeUnit.SECONDS);
                        return fixture.close(council, session);
                    }))
                    .toList();
            for (Future<UUID> closing : closings) {
                closing.get(30, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(numbers(council)).containsExactly(1, 2, 3);
    }

    @Test
    void aClosingThatIsRolledBackLeavesNoGap() {
        Council council = fixture.council();
        Session session = fixture.session(council, List.of());
        transaction.executeWithoutResult(status -> {
            fixture.close(council, session);
            status.setRollbackOnly();
        });
        assertThat(numbers(council)).isEmpty();
        fixture.close(council, session);
        assertThat(numbers(council)).containsExactly(1);
    }

    /** Creates minutes with three matters: one approved with conditions, one returned, and one without a quorum. */
    private Minutes told(Council council) {
        Round first = fixture.ask(council, "Movilizar la moda");
        fixture.recuse(council, 2, first, "Somos proveedores");
        fixture.vote(council, first, Vote.APPROVE, 0);
        fixture.vote(council, first, Vote.APPROVE_WITH_CONDITIONS, 1, 3, 4);
        Round second = fixture.ask(council, "Mapa del cluster");
        fixture.vote(council, second, Vote.RETURN, 0, 1, 2, 3);
        Round third = fixture.ask(council, "Plan de acción");
        Session session = fixture.session(
                council,
                List.of(
                        fixture.point(1, first, AgendaStatus.DECIDED, 5, 4),
                        fixture.point(2, second, AgendaStatus.DECIDED, 6, 4),
                        fixture.point(3, third, AgendaStatus.NO_QUORUM, 3, 4)));
        return as(council.chair(), fixture.close(council, session));
    }

    private Minutes as(UUID person, UUID id) {
        return community.as(person, () -> list.visible(id));
    }

    private void closed(Council council, UUID id) {
        community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));
        community.run(
                council.chair(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null)));
        community.run(
                council.secretary(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, STATEMENT, null)));
    }

    /** Returns the first part of the annex with this heading. */
    private static MinutesText.Part part(Minutes minutes, String heading) {
        return minutes.spanish().annex().stream()
                .filter(it -> it.heading().equals(heading))
                .findFirst()
                .orElseThrow();
    }

    private List<Integer> numbers(Council council) {
        return jdbc.sql("SELECT number FROM council_minutes WHERE body = ? ORDER BY number")
                .param(council.body())
                .query(Integer.class)
                .list();
    }

    private HistoryEntry entry(Council council, String event) {
        return history.page(new HistoryQuery(AuditStream.body(council.body()), null, event, null, null, false), null, 1)
                .items()
                .get(0);
    }

    private List<String> events(Council council) {
        return history
                .page(
                        new HistoryQuery(AuditStream.body(council.body()), null, "council.minutes", null, null, false),
                        null,
                        50)
                .items()
                .stream()
                .map(HistoryEntry::event)
                .toList();
    }
}

package org.hito.council.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.item.ItemDocument;
import org.hito.council.minutes.MinutesFixture.Council;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.signing.MinutesSignatureRequest;
import org.hito.council.minutes.signing.SignMinutes;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.RulePack;
import org.hito.council.rule.Vote;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.proceedings.AddRemark;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.council.session.proceedings.CountPoint;
import org.hito.council.session.proceedings.OpenPoint;
import org.hito.platform.MovableClock;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Follows a council of seven from convening to the second signature, and checks that the minutes record exactly what
 * happened.
 */
@HitoTest
class MinutesOfSessionTest {

    private static final Instant CONVENED = Instant.parse("2027-03-01T14:00:00Z");
    private static final Instant PLANNED = Instant.parse("2027-03-12T20:00:00Z");

    @Autowired
    MinutesFixture fixture;

    @Autowired
    Community community;

    @Autowired
    MovableClock clock;

    @Autowired
    ConveneSession convene;

    @Autowired
    TakeAttendance takeAttendance;

    @Autowired
    Commands commands;

    @Autowired
    CouncilCommands councils;

    @Autowired
    CastBallot cast;

    @Autowired
    RoundList rounds;

    @Autowired
    MinutesList list;

    @Autowired
    MinutesPdf minutesPdf;

    Council council;
    UUID session;

    @Test
    void minutesRecordAConditionalApprovalAReturnAndAMissingQuorum() throws IOException {
        clock.moveTo(CONVENED);
        council = fixture.council(RulePack.COMMERCIAL_CODE_BOARDS.rule());
        UUID substitute = fixture.person("Suplente Gómez", null);
        community.run(
                administrator(),
                () -> councils.giveSubstitute(council.seats().get(3), substitute, LocalDate.of(2027, 3, 1), null));
        Round first = fixture.ask(council, "Movilizar la moda");
        Round second = fixture.ask(
                council,
                "Mapa del cluster",
                "¿Se aprueba el viaje?\nLo que se pide:\n• Destino: Milán\n• Valor: 25.000.000\nPasos:\n• Revisión",
                List.of(new ItemDocument("Solicitud", "/requests/" + UUID.randomUUID() + "/papers/1", "0".repeat(64))));
        Round third = fixture.ask(council, "Plan de acción");
        session = community.as(
                council.chair(),
                () -> convene.execute(new ConveneSession.Plan(
                        council.body(),
                        council.secretary(),
                        PLANNED,
                        120,
                        SessionMode.MIXED,
                        "Salón Botero, calle 53 núm. 45-77",
                        "Por correo a cada miembro",
                        List.of(
                                first.item().id(),
                                second.item().id(),
                                third.item().id()),
                        List.of())));

        clock.moveTo(PLANNED.plus(Duration.ofMinutes(4)));
        there(Map.of(
                0, AttendanceMode.IN_PERSON,
                1, AttendanceMode.IN_PERSON,
                2, AttendanceMode.IN_PERSON,
                3, AttendanceMode.SUBSTITUTE,
                5, AttendanceMode.REMOTE));
        point(1);
        community.run(
                council.members().get(2), () -> councils.recuse(voted(first).id(), "Somos proveedores"));
        vote(first, council.chair(), new BallotContent(Vote.APPROVE, null, List.of()));
        vote(first, council.members().get(1), conditions("Firmar el convenio", LocalDate.of(2027, 5, 3)));
        clock.advance(Duration.ofMinutes(38));
        there(Map.of(4, AttendanceMode.IN_PERSON));
        vote(first, substitute, conditions("Sumar dos universidades", LocalDate.of(2027, 6, 1)));
        vote(first, council.members().get(4), conditions("Firmar el convenio", LocalDate.of(2027, 5, 3)));
        counted(first, 1);
        community.run(
                council.members().get(1),
                () -> commands.run(
                        AddRemark.class,
                        Target.of(session),
                        new SessionTextRequest(null, null, "Pido que conste mi apoyo.", null, null, null, null)));
        point(2);
        for (int member : List.of(0, 1, 2, 4)) {
            vote(second, council.members().get(member), new BallotContent(Vote.RETURN, "Falta el mapa", List.of()));
        }
        counted(second, 2);
        clock.advance(Duration.ofMinutes(20));
        there(Map.of(1, AttendanceMode.ABSENT, 3, AttendanceMode.ABSENT, 5, AttendanceMode.ABSENT));
        point(3);
        clock.advance(Duration.ofMinutes(5));
        community.run(
                council.secretary(),
                () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE));

        UUID id = fixture.ofSession(session);
        byte[] draft = minutesPdf.of(as(council.chair(), id), "es");
        assertThat(minutesPdf.of(as(council.chair(), id), "es")).isEqualTo(draft);
        community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));
        community.run(
                council.chair(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, "Así fue.", null)));
        community.run(
                council.secretary(),
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(id),
                        new MinutesSignatureRequest(MinutesFixture.PASSWORD, "Doy fe.", null)));

        Minutes minutes = as(council.chair(), id);
        byte[] pdf = minutesPdf.of(minutes, "es");
        String read = MinutesPdfText.text(pdf)
                + MinutesPdfText.text(minutesPdf.annex(minutes, "es").content());
        assertThat(minutes.spanish().allStrings())
                .isNotEmpty()
                .allSatisfy(word -> assertThat(MinutesPdfText.removeWhitespace(read))
                        .contains(MinutesPdfText.removeWhitespace(word)));
        assertThat(minutes.status()).isEqualTo(MinutesStatus.SIGNED);
        assertThat(read)
                .contains("Fecha y hora 12 de marzo de 2027, de 15:04 a 16:07")
                .contains("Efectuada por member0 el 1 de marzo de 2027, para el 12 de marzo de 2027 a las 15:00")
                .contains("Medio de convocatoria Por correo a cada miembro")
                .contains("estaban presentes cinco miembros, de un total de siete")
                .contains("Suplente Gómez Entidad 4 Suplente de member3, hasta las 16:02")
                .contains("member4 Entidad 5 Presencial, desde las 15:42")
                .contains("member5 Entidad 6 Virtual, hasta las 16:02")
                .contains("Ausentes member6 (Entidad 7)")
                .contains("1. Movilizar la moda 2. Mapa del cluster 3. Plan de acción")
                .contains("¿Se aprueba el viaje? Destino: Milán. Valor: 25.000.000»")
                .contains("Devuelto para ajustes con cuatro votos por la devolución.")
                .contains(
                        "member2 (Entidad 3) declaró un impedimento y no participó en la decisión. Razones: «Somos proveedores».")
                .contains(
                        "A favor 1 A favor con condiciones 3 Por devolver 0 En contra 0 Abstención 0 Sin emitir 1 Ausente 1")
                .contains("Entidad 4 Suplente Gómez (suplente de member3) A favor con condiciones")
                .contains("Entidad 3 member2 Con impedimento, no vota")
                .contains("De seis miembros habilitados, cinco estaban presentes y cuatro votaron.")
                .contains("Aprobado con un voto a favor y tres condicionados")
                .contains("Firmar el convenio Condición 1 Director Núñez 3 de mayo de 2027")
                .contains("Sumar dos universidades Condición 1 Director Núñez 1 de junio de 2027")
                .contains("Por devolver 4")
                .contains("No hubo quórum", "tres estaban presentes y ninguno votó. El quórum era de cuatro.")
                .contains("member1 dejó la siguiente constancia: Pido que conste mi apoyo.")
                .contains("member0 Presidencia «Así fue.» Firmó el 12 de marzo de 2027 a las 16:07")
                .contains("Señora Peña Secretaría «Doy fe.» Firmó el 12 de marzo de 2027 a las 16:07")
                .contains("El acta está firmada y no admite cambios.");
    }

    private UUID administrator() {
        return community.person("admin", "ADMINISTRATOR");
    }

    private void there(Map<Integer, AttendanceMode> modes) {
        Map<UUID, AttendanceMode> bySeat = new HashMap<>();
        modes.forEach((member, mode) -> bySeat.put(council.seats().get(member), mode));
        community.run(council.secretary(), () -> takeAttendance.execute(session, bySeat));
    }

    private void point(int number) {
        community.run(
                council.secretary(),
                () -> commands.run(
                        OpenPoint.class, Target.of(session).with("number", number), SessionTextRequest.NONE));
    }

    private void counted(Round of, int number) {
        if (voted(of).open()) {
            community.run(
                    council.chair(),
                    () -> commands.run(CountPoint.class, Target.of(session).with("number", number)));
        }
    }

    private Round voted(Round of) {
        return rounds.last(of.item().id()).orElseThrow();
    }

    private void vote(Round of, UUID person, BallotContent ballotContent) {
        community.run(person, () -> cast.execute(voted(of).id(), ballotContent));
    }

    private static BallotContent conditions(String text, LocalDate due) {
        return new BallotContent(Vote.APPROVE_WITH_CONDITIONS, "Con esto", List.of(new Condition(text, due)));
    }

    private Minutes as(UUID person, UUID id) {
        return community.as(person, () -> list.visible(id));
    }
}

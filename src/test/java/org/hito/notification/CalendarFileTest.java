package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.ICalVersion;
import biweekly.ICalendar;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import net.fortuna.ical4j.data.CalendarBuilder;
import net.fortuna.ical4j.model.Calendar;
import net.fortuna.ical4j.model.Property;
import net.fortuna.ical4j.model.component.VEvent;
import org.junit.jupiter.api.Test;

/** Tests exporting sessions as calendar files. */
class CalendarFileTest {

    private static final CalendarEntry SESSION = new CalendarEntry(
            "0b7c@hito",
            2,
            "Sesión 14; hitos, proyectos y «varios»",
            "Orden del día:\n1. M1 Actores movilizados\n2. Un título muy largo que no cabe en una línea de setenta y cinco octetos, como pide la norma",
            "Cámara, piso 3",
            Instant.parse("2027-03-12T14:00:00Z"),
            Instant.parse("2027-03-12T16:30:00Z"),
            Instant.parse("2027-03-01T12:00:00Z"),
            "https://hito.example/sessions/0b7c",
            false,
            new CalendarEntry.Party("Consejo «Promotor», Medellín", "avisos@hito.example"));
    private static final CalendarEntry.Party READER = new CalendarEntry.Party("Ana Ñandú", "ana@hito.example");

    @Test
    void aSessionIsReadBackAsItWasWritten() throws Exception {
        String file = CalendarFile.published(SESSION);

        Calendar read = valid(file);
        VEvent event = (VEvent) read.getComponents().get(0);
        assertThat(value(event, Property.SUMMARY)).isEqualTo(SESSION.title());
        assertThat(value(event, Property.DESCRIPTION)).isEqualTo(SESSION.description());
        assertThat(value(event, Property.LOCATION)).isEqualTo("Cámara, piso 3");
        assertThat(value(event, Property.UID)).isEqualTo("0b7c@hito");
        assertThat(value(event, Property.STATUS)).isEqualTo("CONFIRMED");
        assertThat(file)
                .contains(
                        "DTSTART:20270312T140000Z\r\n",
                        "DTEND:20270312T163000Z\r\n",
                        "DTSTAMP:20270301T120000Z\r\n",
                        "SEQUENCE:2\r\n",
                        "METHOD:PUBLISH\r\n");
        assertThat(Arrays.stream(file.split("\r\n")))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line.getBytes(java.nio.charset.StandardCharsets.UTF_8).length)
                        .isLessThanOrEqualTo(150));
    }

    @Test
    void anInvitationItsMoveAndItsCancellationAreValidAndChangeOneEntry() throws Exception {
        CalendarEntry moved = changed(SESSION.start().plus(Duration.ofDays(7)), false);
        CalendarEntry cancelled = changed(SESSION.start(), true);

        Map<CalendarEntry, String> methods = Map.of(SESSION, "REQUEST", moved, "REQUEST", cancelled, "CANCEL");
        for (CalendarEntry entry : methods.keySet()) {
            String file = CalendarFile.invitation(entry, READER);
            Calendar read = valid(file);
            VEvent event = (VEvent) read.getComponents().get(0);
            assertThat(read.getComponents()).hasSize(1);
            assertThat(CalendarFile.method(file)).isEqualTo(methods.get(entry));
            assertThat(value(event, Property.UID)).isEqualTo(SESSION.uid());
            assertThat(value(event, Property.SEQUENCE)).isEqualTo(String.valueOf(entry.sequence()));
            assertThat(value(event, Property.ORGANIZER)).isEqualTo("mailto:avisos@hito.example");
            assertThat(value(event, Property.ATTENDEE)).isEqualTo("mailto:ana@hito.example");
        }
        assertThat(valid(CalendarFile.published(cancelled))).isNotNull();
    }

    @Test
    void concatenatedCalendarFilesAreSplitIntoTheOriginals() {
        String called = CalendarFile.invitation(SESSION, READER);
        String off = CalendarFile.invitation(changed(SESSION.start(), true), READER);

        assertThat(CalendarFile.split(called + off)).containsExactly(called, off);
        assertThat(CalendarFile.split(called)).containsExactly(called);
    }

    private static CalendarEntry changed(Instant start, boolean cancelled) {
        return new CalendarEntry(
                SESSION.uid(),
                SESSION.sequence() + 1,
                SESSION.title(),
                SESSION.description(),
                SESSION.place(),
                start,
                start.plus(Duration.ofHours(2)),
                SESSION.stamp(),
                SESSION.url(),
                cancelled,
                SESSION.organiser());
    }

    /** Parses the file with two libraries, and validates it against the format and the rules of its iCalendar method. */
    private static Calendar valid(String file) throws Exception {
        ICalendar other = Biweekly.parse(file).first();
        assertThat(other.validate(ICalVersion.V2_0)).as(file).isEmpty();
        Calendar read = new CalendarBuilder().build(new StringReader(file));
        assertThat(read.validate(true).getEntries()).as(file).isEmpty();
        return read;
    }

    private static String value(VEvent event, String property) {
        return event.getProperty(property).orElseThrow().getValue();
    }
}

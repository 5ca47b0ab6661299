package org.hito.notification;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import net.fortuna.ical4j.data.CalendarOutputter;
import net.fortuna.ical4j.model.Calendar;
import net.fortuna.ical4j.model.Property;
import net.fortuna.ical4j.model.component.VEvent;
import net.fortuna.ical4j.model.parameter.Cn;
import net.fortuna.ical4j.model.parameter.PartStat;
import net.fortuna.ical4j.model.parameter.Role;
import net.fortuna.ical4j.model.parameter.Rsvp;
import net.fortuna.ical4j.model.property.Attendee;
import net.fortuna.ical4j.model.property.Description;
import net.fortuna.ical4j.model.property.DtEnd;
import net.fortuna.ical4j.model.property.DtStamp;
import net.fortuna.ical4j.model.property.DtStart;
import net.fortuna.ical4j.model.property.Location;
import net.fortuna.ical4j.model.property.Method;
import net.fortuna.ical4j.model.property.Organizer;
import net.fortuna.ical4j.model.property.ProdId;
import net.fortuna.ical4j.model.property.Sequence;
import net.fortuna.ical4j.model.property.Summary;
import net.fortuna.ical4j.model.property.Uid;
import net.fortuna.ical4j.model.property.Url;
import net.fortuna.ical4j.model.property.immutable.ImmutableMethod;
import net.fortuna.ical4j.model.property.immutable.ImmutableStatus;
import net.fortuna.ical4j.model.property.immutable.ImmutableVersion;
import org.hito.notification.CalendarEntry.Party;

/**
 * Writes an iCalendar file (RFC 5545) with one event and one method (RFC 5546). Times are in UTC, which calendars convert to
 * their owner's zone.
 */
final class CalendarFile {

    private static final String BEGIN = "BEGIN:VCALENDAR";
    private static final String METHOD = "METHOD:";

    private CalendarFile() {}

    /** The file for download from a page. The same entry gives the same bytes. */
    static String published(CalendarEntry entry) {
        return serialise(event(entry), entry.cancelled() ? ImmutableMethod.CANCEL : ImmutableMethod.PUBLISH);
    }

    /**
     * The file for a mail, which adds, updates or removes the entry in the recipient's calendar. No reply is requested,
     * because attendance is recorded when the session begins.
     */
    static String invitation(CalendarEntry entry, Party reader) {
        VEvent event = event(entry);
        event.add(party(new Attendee(), reader)
                .add(Role.REQ_PARTICIPANT)
                .add(PartStat.NEEDS_ACTION)
                .add(Rsvp.FALSE));
        return serialise(event, entry.cancelled() ? ImmutableMethod.CANCEL : ImmutableMethod.REQUEST);
    }

    private static VEvent event(CalendarEntry entry) {
        VEvent event = new VEvent(false);
        event.add(new Uid(entry.uid()));
        event.add(new DtStamp(entry.stamp()));
        event.add(new Sequence(entry.sequence()));
        event.add(new DtStart<>(entry.start()));
        event.add(new DtEnd<>(entry.end()));
        event.add(new Summary(entry.title()));
        event.add(new Description(entry.description()));
        event.add(new Location(entry.place()));
        event.add(new Url(URI.create(entry.url())));
        event.add(party(new Organizer(), entry.organiser()));
        event.add(entry.cancelled() ? ImmutableStatus.VEVENT_CANCELLED : ImmutableStatus.VEVENT_CONFIRMED);
        return event;
    }

    private static Property party(Property property, Party party) {
        try {
            property.setValue(new URI("mailto", party.address(), null).toASCIIString());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("Not an address of mail", e);
        }
        return property.add(new Cn(party.name()));
    }

    private static String serialise(VEvent event, Method method) {
        Calendar calendar = new Calendar();
        calendar.add(new ProdId("-//Hito//notification//ES"));
        calendar.add(ImmutableVersion.VERSION_2_0);
        calendar.add(method);
        calendar.add(event);
        StringWriter file = new StringWriter();
        try {
            new CalendarOutputter().output(calendar, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toString();
    }

    /** Splits the concatenated calendar files of a mail with several entries. */
    static List<String> split(String files) {
        return Arrays.stream(files.split("(?=" + BEGIN + ")"))
                .filter(it -> it.startsWith(BEGIN))
                .toList();
    }

    /** The file's iCalendar method, such as REQUEST or CANCEL. */
    static String method(String file) {
        int at = file.indexOf(METHOD) + METHOD.length();
        return file.substring(at, file.indexOf('\r', at));
    }
}

package org.hito.notification;

import java.time.Instant;

/**
 * An event for an iCalendar file.
 *
 * @param uid stays the same for the same event, so that an update replaces the old entry
 * @param sequence counts its changes
 * @param stamp when this version was created
 * @param organiser the organiser; calendars accept changes from nobody else
 */
record CalendarEntry(
        String uid,
        int sequence,
        String title,
        String description,
        String place,
        Instant start,
        Instant end,
        Instant stamp,
        String url,
        boolean cancelled,
        Party organiser) {

    /** @param address the mail address */
    record Party(String name, String address) {}
}

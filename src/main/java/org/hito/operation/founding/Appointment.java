package org.hito.operation.founding;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * A director's term of office.
 *
 * @param profile the person's qualifications, as planned in phase III of the initiative's creation
 * @param until the last day, inclusive
 */
record Appointment(
        UUID id,
        UUID initiative,
        UUID person,
        List<String> profile,
        LocalDate since,
        LocalDate until,
        Instant recordedAt) {}

package org.hito.council.minutes.comment;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.minutes.Minutes;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.SessionReader;
import org.hito.council.session.SessionSeat;
import org.springframework.stereotype.Component;

/** Finds the people who are asked to comment on draft minutes: the session's attendees and the body's current members. */
@Component
public class DraftReaders {

    private final SessionReader sessions;
    private final Bodies bodies;

    DraftReaders(SessionReader sessions, Bodies bodies) {
        this.sessions = sessions;
        this.bodies = bodies;
    }

    public Set<UUID> of(Minutes minutes) {
        List<SessionSeat> attendance = minutes.session() == null
                ? List.of()
                : sessions.of(minutes.session()).seats();
        return Stream.concat(
                        attendance.stream()
                                .flatMap(it -> it.attendancePeriods().stream())
                                .map(AttendancePeriod::person),
                        bodies.seats(minutes.body()).stream().map(Seat::holder).flatMap(Stream::ofNullable))
                .collect(Collectors.toUnmodifiableSet());
    }
}

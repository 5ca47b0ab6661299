package org.hito.council.session.attendance;

import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.session.Office;
import org.hito.council.session.Officers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.officer.OfficerSuccession;
import org.hito.council.session.officer.SessionOfficers;
import org.hito.identity.PersonView;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;

/**
 * The command that names an acting chair or secretary for a council session, or returns the role to its regular holder.
 * If the session has not begun at its scheduled time, any member may do so, because its chair and secretary may both be
 * absent.
 */
@Order(9)
@CommandRoute(
        name = "name-officers",
        summary = "Name the acting chair or the acting secretary of a session",
        page = "/sessions/{id}/officers",
        optionalBody = true,
        may = "officers",
        notice = "council.officers.named",
        errors = CommandRoute.Errors.ALL)
class NameOfficers implements InputCommand<SessionContext, SessionOfficersRequest, None> {

    private final SessionOfficers officers;
    private final TakeAttendance attendance;
    private final Clock clock;

    NameOfficers(SessionOfficers officers, TakeAttendance attendance, Clock clock) {
        this.officers = officers;
        this.attendance = attendance;
        this.clock = clock;
    }

    @Override
    public Permission permission(SessionContext context) {
        Session session = context.session();
        Permission usual = context.attendanceTaker();
        boolean stepsIn = !usual.isGranted()
                && session.status() == SessionStatus.CONVENED
                && !clock.instant().isBefore(session.planned())
                && attendance.seats(session).stream()
                        .anyMatch(it -> it.isOf(context.standing().person()));
        return stepsIn ? Permission.granted() : usual;
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.notEnded();
    }

    @Override
    public None execute(SessionContext context, SessionOfficersRequest input, InputCheck check) {
        check.validate();
        Session session = context.session();
        List<SessionSeat> seats = attendance.seats(session);
        Map<Office, UUID> named = named(input, officers.candidates(session, seats));
        UUID regular = OfficerSuccession.regularChair(seats).findFirst().orElse(null);
        UUID before = session.officers().current(Office.CHAIR).orElse(regular);
        UUID chair = named.getOrDefault(Office.CHAIR, before);
        if (named.getOrDefault(Office.SECRETARY, session.currentSecretary()).equals(chair)) {
            throw new StateConflict("problem.secretary-presides");
        }
        if (session.status() == SessionStatus.CONVENED) {
            officers.store(session, inAdvance(session, named, regular));
            return None.NONE;
        }
        boolean regularPresides = regular != null && session.officers().include(regular) && regular.equals(before);
        if (regularPresides
                && !Objects.equals(chair, before)
                && !context.standing().chairs()) {
            throw new StateConflict("problem.chair-is-present");
        }
        officers.assign(session, seats, named, clock.instant());
        return None.NONE;
    }

    private Officers inAdvance(Session session, Map<Office, UUID> named, @Nullable UUID regularChair) {
        Officers result = session.officers();
        for (Map.Entry<Office, UUID> it : named.entrySet()) {
            boolean regular = it.getValue().equals(it.getKey() == Office.CHAIR ? regularChair : session.secretary());
            result = result.with(it.getKey(), regular ? null : it.getValue(), true, clock.instant());
        }
        return result;
    }

    private static Map<Office, UUID> named(SessionOfficersRequest input, Map<Office, List<PersonView>> candidates) {
        Map<Office, UUID> named = new EnumMap<>(Office.class);
        for (Office office : Office.values()) {
            String username = office == Office.CHAIR ? input.chair() : input.secretary();
            if (username != null && !username.isBlank()) {
                named.put(
                        office,
                        candidates.getOrDefault(office, List.of()).stream()
                                .filter(it -> it.username().equalsIgnoreCase(username.strip()))
                                .findFirst()
                                .orElseThrow(() -> new StateConflict("problem.officer-not-eligible." + office))
                                .id());
            }
        }
        if (named.isEmpty()) {
            throw new BadInput("problem.officer-missing");
        }
        return named;
    }
}

package org.hito.council.session.web;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.round.web.RoundView;
import org.hito.council.rule.VoteCall;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionId;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.SessionRoles;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.ShownHand;
import org.hito.council.session.agenda.SessionTexts;
import org.hito.council.session.attendance.Apology;
import org.hito.council.session.attendance.GuestsAndApologies;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds {@link SessionView}s for the current user, with people's names. */
@Component
class SessionViews {

    private final Bodies bodies;
    private final TakeAttendance attendance;
    private final GuestsAndApologies guestsAndApologies;
    private final SessionAccess access;
    private final PointViews points;
    private final Initiatives initiatives;
    private final People people;
    private final CommunityCalendar calendar;
    private final Commands commands;
    private final SessionTexts sessionTexts;

    SessionViews(
            Bodies bodies,
            TakeAttendance attendance,
            GuestsAndApologies guestsAndApologies,
            SessionAccess access,
            PointViews points,
            Initiatives initiatives,
            People people,
            CommunityCalendar calendar,
            Commands commands,
            SessionTexts sessionTexts) {
        this.bodies = bodies;
        this.attendance = attendance;
        this.guestsAndApologies = guestsAndApologies;
        this.access = access;
        this.points = points;
        this.initiatives = initiatives;
        this.people = people;
        this.calendar = calendar;
        this.commands = commands;
        this.sessionTexts = sessionTexts;
    }

    List<SessionView> of(Collection<Session> sessions) {
        return sessions.stream().map(this::of).toList();
    }

    SessionView of(Session session) {
        return of(access.context(session));
    }

    SessionView of(SessionContext context) {
        Session session = context.session();
        Body body = bodies.get(session.body());
        List<SessionSeat> seats = attendance.seats(session);
        Map<UUID, PersonView> names = people.all(people(session, seats));
        Map<UUID, String> about = initiatives.names(session.agenda().stream()
                .map(AgendaPoint::initiative)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        SessionRoles sessionRoles = context.standing();
        Map<UUID, Apology> apologies = guestsAndApologies.apologies(session.id()).stream()
                .collect(Collectors.toMap(Apology::seat, Function.identity()));
        int filled = (int) seats.stream().filter(it -> it.holder() != null).count();
        List<SessionView.PointView> agenda = points.of(session, sessionRoles, names, about);
        // A statement can be about any item, so a recused member reads only her own.
        boolean recused = agenda.stream().anyMatch(SessionView.PointView::papersClosed);
        return new SessionView(
                session.id(),
                new RoundView.Named(body.id(), body.nameAt(session.ended())),
                session.status(),
                session.mode(),
                session.place(),
                session.notice(),
                session.secondCall(),
                who(session.secretary(), names),
                session.officers().terms().stream()
                        .filter(it -> session.started() != null || it.until() == null)
                        .map(it -> new SessionView.OfficerView(
                                it.office(),
                                who(it.person(), names),
                                it.acting(),
                                calendar.at(it.from()),
                                at(it.until())))
                        .toList(),
                session.formalities(),
                who(session.convenedBy(), names),
                calendar.at(session.convenedAt()),
                calendar.at(session.planned()),
                calendar.at(session.plannedEnd()),
                at(session.started()),
                at(session.ended()),
                session.presentBySeat().size(),
                filled,
                body.rule().quorumOf(filled, new VoteCall(true, session.secondCall())),
                session.grounds(),
                seats.stream()
                        .map(it -> line(it, names, sessionRoles, apologies.get(it.seat())))
                        .toList(),
                agenda,
                session.remarks().stream()
                        .filter(it -> !recused || it.people().anyMatch(sessionRoles.person()::equals))
                        .map(it -> remark(it, names))
                        .toList(),
                may(context));
    }

    /** {@code move} promises that the date can change, so an open session offers the same command as {@code relocate}. */
    private List<String> may(SessionContext context) {
        boolean open = context.session().status() == SessionStatus.OPEN;
        return commands.may(context).stream()
                .map(it -> open && it.equals("move") ? "relocate" : it)
                .toList();
    }

    private static Set<UUID> people(Session session, List<SessionSeat> seats) {
        Set<UUID> all = new HashSet<>(List.of(session.secretary(), session.convenedBy()));
        seats.stream()
                .flatMap(it -> Stream.concat(
                        Stream.of(it.holder(), it.substitute()),
                        it.attendancePeriods().stream().map(AttendancePeriod::person)))
                .filter(Objects::nonNull)
                .forEach(all::add);
        session.officers().terms().forEach(it -> all.add(it.person()));
        session.remarks().stream().flatMap(SessionRemark::people).forEach(all::add);
        session.agenda().stream()
                .flatMap(it -> it.hands().stream())
                .map(ShownHand::recordedBy)
                .forEach(all::add);
        return all;
    }

    private SessionView.SeatLine line(
            SessionSeat seat, Map<UUID, PersonView> names, SessionRoles sessionRoles, @Nullable Apology apology) {
        Function<@Nullable UUID, SessionView.@Nullable Who> named = id -> id == null ? null : who(id, names);
        return new SessionView.SeatLine(
                seat.seat(),
                seat.position(),
                seat.institution(),
                named.apply(seat.holder()),
                named.apply(seat.substitute()),
                named.apply(seat.person()),
                seat.lastChoice(),
                seat.choice(),
                at(seat.arrived()),
                at(seat.gone()),
                seat.attendancePeriods().stream()
                        .map(it -> new SessionView.StayView(
                                who(it.person(), names), it.choice(), calendar.at(it.from()), at(it.until())))
                        .toList(),
                seat.isOf(sessionRoles.person()),
                apology != null,
                apology != null && (sessionRoles.runs() || apology.person().equals(sessionRoles.person()))
                        ? apology.grounds()
                        : null);
    }

    private SessionView.RemarkView remark(SessionRemark remark, Map<UUID, PersonView> names) {
        UUID speaker = remark.speaker();
        return new SessionView.RemarkView(
                who(remark.by(), names),
                calendar.at(remark.at()),
                sessionTexts.remark(remark, it -> who(it, names).name(), LocaleContextHolder.getLocale()),
                speaker.equals(remark.by()) ? null : who(speaker, names));
    }

    static SessionView.Who who(UUID id, Map<UUID, PersonView> names) {
        PersonView person = names.get(id);
        return person == null
                ? new SessionView.Who("", "")
                : new SessionView.Who(person.username(), person.displayName());
    }

    private @Nullable OffsetDateTime at(@Nullable Instant moment) {
        return moment == null ? null : calendar.at(moment);
    }

    @Component
    record OfSession(SessionViews views) implements ApiView<SessionContext, SessionView> {

        @Override
        public SessionView view(SessionContext result) {
            return views.of(result);
        }
    }

    @Component
    record OfPoint(SessionViews views) implements ApiView<PointContext, SessionView> {

        @Override
        public SessionView view(PointContext result) {
            return views.of(result.parent());
        }
    }

    @Component
    record OfId(SessionViews views, SessionAccess access) implements ApiView<SessionId, SessionView> {

        @Override
        public SessionView view(SessionId result) {
            return views.of(access.visible(result.id()));
        }
    }
}

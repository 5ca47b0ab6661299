package org.hito.council.session.convening;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionNotifications;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.agenda.AgendaBuilder;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.council.session.agenda.SessionTexts;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;

/**
 * Changes the date or the venue of a session and updates the invitations. A new date needs the rule's notice period.
 * The venue and the mode can change at any time until the session ends, for example when a video link fails.
 */
@Order(5)
@CommandRoute(
        name = "move-session",
        summary = "Change the date or the venue of a session",
        page = "/sessions/{id}/move",
        operation = "session_move",
        optionalBody = true,
        may = "move",
        notice = "council.session.moved",
        errors = CommandRoute.Errors.ALL)
public class MoveSession implements InputCommand<SessionContext, MoveSessionRequest, None>, InlineEdit<SessionContext> {

    private static final int MAX_PLACE = 300;

    private final SessionTable table;
    private final SessionWriter writer;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final AgendaBuilder agendaBuilder;
    private final NoticePeriod noticePeriod;
    private final Bodies bodies;
    private final InAppNotifications inAppNotifications;
    private final DateFormatter dateFormatter;
    private final SessionTexts sessionTexts;
    private final ApplicationEventPublisher events;
    private final CommunityCalendar calendar;

    MoveSession(
            SessionTable table,
            SessionWriter writer,
            SessionProcess process,
            SessionAuditWriter auditLog,
            AgendaBuilder agendaBuilder,
            NoticePeriod noticePeriod,
            Bodies bodies,
            InAppNotifications inAppNotifications,
            DateFormatter dateFormatter,
            SessionTexts sessionTexts,
            ApplicationEventPublisher events,
            CommunityCalendar calendar) {
        this.table = table;
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.agendaBuilder = agendaBuilder;
        this.noticePeriod = noticePeriod;
        this.bodies = bodies;
        this.inAppNotifications = inAppNotifications;
        this.dateFormatter = dateFormatter;
        this.sessionTexts = sessionTexts;
        this.events = events;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    @Override
    public List<EditField> fields(SessionContext context, Target posted) {
        OffsetDateTime planned = calendar.at(context.session().planned());
        return List.of(
                EditField.of("date", "council.session.move.date", planned.toLocalDate()),
                EditField.of(
                        "time",
                        "council.session.move.time",
                        planned.toLocalTime().truncatedTo(ChronoUnit.MINUTES)),
                EditField.of(
                        "place", "council.session.move.place", context.session().place()),
                EditField.choice(
                        "mode", "council.session.move.mode", context.session().mode(), "SessionMode"),
                EditField.of("grounds", "moved.ask", null));
    }

    @Override
    public ChangeLog changes(SessionContext context) {
        return ChangeLog.of(
                        AuditStream.body(context.session().body()),
                        CouncilAuditEvents.SESSION_MOVED,
                        CouncilAuditEvents.SESSION_RELOCATED)
                .about(context.session().id());
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.notEnded();
    }

    @Override
    public None execute(SessionContext context, MoveSessionRequest input, InputCheck check) {
        Session before = context.session();
        String place = input.place() == null ? before.place() : check.line("place", input.place(), MAX_PLACE);
        SessionMode mode =
                input.mode() == null ? before.mode() : check.choice("mode", input.mode(), SessionMode.values());
        LocalDate day = input.place() == null && input.mode() == null
                ? check.day("date", input.date())
                : check.optionalDay("date", input.date());
        LocalTime time = check.optionalTime("time", input.time(), "09:00");
        String urgency = check.optionalGrounds(input.grounds());
        check.validate();
        Instant planned = calendar.at(
                day == null ? calendar.dayOf(before.planned()) : day,
                time == null ? calendar.at(before.planned()).toLocalTime() : time);
        boolean rescheduled = !planned.equals(before.planned());
        boolean relocated = !place.equals(before.place()) || mode != before.mode();
        if (!rescheduled && !relocated) {
            throw StateConflict.harmless("problem.session-not-moved");
        }
        UUID id = before.id();
        Body body = bodies.get(before.body());
        if (rescheduled) {
            reschedule(context, body, planned, urgency);
        }
        if (relocated) {
            writer.relocated(id, mode, place);
            auditLog.relocated(before, mode, place);
        }
        writer.revised(id);
        Session after = table.get(id);
        agendaBuilder.updatePostponementReason(after, planned);
        if (rescheduled) {
            auditLog.moved(before, after, urgency);
        }
        SessionNotifications.put(
                inAppNotifications,
                after,
                body.name(),
                rescheduled ? "council.session-moved" : "council.session-relocated");
        events.publishEvent(
                rescheduled
                        ? new SessionMoved(id, before.body(), before.planned())
                        : new SessionRelocated(id, before.status()));
        return None.NONE;
    }

    private void reschedule(SessionContext context, Body body, Instant planned, @Nullable String urgency) {
        context.statusIn(SessionStatus.CONVENED).require();
        Session before = context.session();
        noticePeriod.enforce(body.rule(), planned, context.standing().chairs(), urgency);
        String notice = sessionTexts.movedNotice(before.notice(), dateFormatter.moment(before.planned()));
        writer.moved(
                before.id(),
                planned,
                noticePeriod.isLate(body.rule(), planned)
                        ? sessionTexts.lateNotice(notice, String.valueOf(urgency))
                        : notice);
        process.moved(before.id(), planned);
    }
}

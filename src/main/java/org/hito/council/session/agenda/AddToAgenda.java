package org.hito.council.session.agenda;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.Item;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionNotifications;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionWriter;
import org.hito.form.FieldError;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DuplicateKeyException;

/**
 * The command that adds an item to the agenda of a council session that has not begun. The council's minimum notice
 * period applies, and everyone who was invited is notified again.
 */
@Order(3)
@CommandRoute(
        name = "add-to-agenda",
        summary = "Add a waiting item or a new one to the agenda",
        page = "/sessions/{id}/items",
        operation = "session_add",
        optionalBody = true,
        may = "add",
        notice = "council.session.added")
class AddToAgenda implements InputCommand<SessionContext, AgendaPointRequest, None> {

    private static final int MAX_TITLE = 200;
    private static final int MAX_TEXT = 4_000;

    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final AgendaBuilder agendaBuilder;
    private final NoticePeriod noticePeriod;
    private final Bodies bodies;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final SessionTable sessions;
    private final DisputeAgendas disputes;

    AddToAgenda(
            SessionWriter writer,
            SessionAuditWriter auditLog,
            AgendaBuilder agendaBuilder,
            NoticePeriod noticePeriod,
            Bodies bodies,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            SessionTable sessions,
            DisputeAgendas disputes) {
        this.writer = writer;
        this.auditLog = auditLog;
        this.agendaBuilder = agendaBuilder;
        this.noticePeriod = noticePeriod;
        this.bodies = bodies;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.sessions = sessions;
        this.disputes = disputes;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    @Override
    public Permission precondition(SessionContext context) {
        Session session = context.session();
        Permission convened = context.statusIn(SessionStatus.CONVENED);
        return convened.isGranted()
                ? noticePeriod.permission(
                        bodies.get(session.body()).rule(),
                        session.planned(),
                        context.standing().chairs())
                : convened;
    }

    @Override
    public None execute(SessionContext context, AgendaPointRequest input, InputCheck check) {
        String item = input.item();
        List<UUID> items = item == null || item.isBlank() ? List.of() : List.of(Ids.of(item));
        List<NewMatter> others =
                items.isEmpty() ? List.of(newItem(context.session().body(), input, check)) : List.of();
        String urgency = check.optionalGrounds(input.grounds());
        check.validate();
        Session session = context.session();
        UUID id = session.id();
        Body body = bodies.get(session.body());
        noticePeriod.enforce(body.rule(), session.planned(), context.standing().chairs(), urgency);
        List<UUID> itemIds = agendaBuilder.submitMinutesApprovals(session.body(), session.secretary(), items);
        List<Item> waiting = agendaBuilder.waiting(session.body(), itemIds);
        agendaBuilder.postpone(itemIds, id, session.planned());
        List<AgendaBuilder.Entry> all = Stream.concat(
                        AgendaBuilder.entries(waiting).stream(),
                        agendaBuilder.added(session.body(), session.secretary(), others).stream())
                .toList();
        List<AgendaPoint> added = agendaBuilder.from(sessions.everListed(id).size() + 1, all);
        try {
            writer.add(id, added);
        } catch (DuplicateKeyException taken) {
            throw new StateConflict("problem.item-on-agenda");
        }
        writer.revised(id);
        added.forEach(point -> auditLog.added(session, point, urgency));
        SessionNotifications.put(inAppNotifications, session, body.name(), "council.session-agenda-changed");
        events.publishEvent(new SessionAgendaChanged(id, session.body()));
        return None.NONE;
    }

    private NewMatter newItem(UUID body, AgendaPointRequest input, InputCheck check) {
        return new NewMatter(
                check.line("title", input.title(), MAX_TITLE),
                check.text("text", input.text(), MAX_TEXT),
                Boolean.TRUE.equals(input.onlyInSession()),
                Boolean.TRUE.equals(input.heard()),
                false,
                false,
                AgendaSlotValidator.presenter("presenter", input.presenter(), check),
                AgendaSlotValidator.minutes("minutes", input.minutes(), check),
                false,
                ratified(body, input.ratifies(), check));
    }

    private @Nullable UUID ratified(UUID body, @Nullable String round, InputCheck check) {
        if (round == null || round.isBlank()) {
            return null;
        }
        if (disputes.of(body).stream().noneMatch(it -> it.round().toString().equals(round))) {
            check.add(FieldError.of("ratifies", "option"));
            return null;
        }
        return UUID.fromString(round);
    }
}

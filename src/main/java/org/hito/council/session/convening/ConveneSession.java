package org.hito.council.session.convening;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.Item;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.Formalities;
import org.hito.council.session.Officers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionNotifications;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionType;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.agenda.AgendaBuilder;
import org.hito.council.session.agenda.AgendaBuilder.Entry;
import org.hito.council.session.agenda.NewMatter;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.council.session.agenda.SessionTexts;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The chair or a secretary convenes a session of a body. Written votes on its agenda items are postponed to it; new items
 * are put to the body when the session takes them up.
 */
@Component
public class ConveneSession {

    private final SessionWriter writer;
    private final SessionAccess access;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final Bodies bodies;
    private final NoticePeriod noticePeriod;
    private final AgendaVoteTransfers voteTransfers;
    private final AgendaBuilder agendaBuilder;
    private final InAppNotifications inAppNotifications;
    private final SessionTexts sessionTexts;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;

    ConveneSession(
            SessionWriter writer,
            SessionAccess access,
            SessionProcess process,
            SessionAuditWriter auditLog,
            Bodies bodies,
            NoticePeriod noticePeriod,
            AgendaVoteTransfers voteTransfers,
            AgendaBuilder agendaBuilder,
            InAppNotifications inAppNotifications,
            SessionTexts sessionTexts,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock) {
        this.writer = writer;
        this.access = access;
        this.process = process;
        this.auditLog = auditLog;
        this.bodies = bodies;
        this.noticePeriod = noticePeriod;
        this.voteTransfers = voteTransfers;
        this.agendaBuilder = agendaBuilder;
        this.inAppNotifications = inAppNotifications;
        this.sessionTexts = sessionTexts;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /**
     * The date, venue and agenda of a new session.
     *
     * @param items the body's pending matters, in agenda order; minutes to approve come first
     * @param others new matters
     * @param urgency the reason for less notice than the rule requires, or null
     * @param anyOther the agenda ends with "any other business"
     */
    public record Plan(
            UUID body,
            UUID secretary,
            Instant planned,
            int minutes,
            SessionMode mode,
            String place,
            String notice,
            List<UUID> items,
            List<NewMatter> others,
            @Nullable String urgency,
            boolean anyOther,
            SessionType type) {

        /** An ordinary session with the notice that the rule requires. */
        public Plan(
                UUID body,
                UUID secretary,
                Instant planned,
                int minutes,
                SessionMode mode,
                String place,
                String notice,
                List<UUID> items,
                List<NewMatter> others) {
            this(
                    body,
                    secretary,
                    planned,
                    minutes,
                    mode,
                    place,
                    notice,
                    items,
                    others,
                    null,
                    false,
                    SessionType.ORDINARY);
        }
    }

    @Transactional
    public UUID execute(Plan plan) {
        Body body = bodies.lock(plan.body());
        access.convenePermission(body).require();
        if (access.presides(plan.body(), plan.secretary())) {
            throw new StateConflict("problem.secretary-presides");
        }
        noticePeriod.enforce(body.rule(), plan.planned(), access.chairs(body.id()), plan.urgency());
        UUID id = UUID.randomUUID();
        List<UUID> itemIds = agendaBuilder.submitMinutesApprovals(plan.body(), plan.secretary(), plan.items());
        List<Item> waiting = agendaBuilder.waiting(plan.body(), itemIds);
        List<Item> minutes = agendaBuilder.minutes(waiting);
        List<Item> matters =
                waiting.stream().filter(it -> !minutes.contains(it)).toList();
        boolean secondCall = plan.others().stream().allMatch(NewMatter::heard)
                && !matters.isEmpty()
                && matters.stream().allMatch(it -> voteTransfers.isSecondCall(it.id()));
        agendaBuilder.postpone(itemIds, id, plan.planned());
        List<Entry> agenda = agenda(plan, minutes, matters);
        Session session = session(id, plan, noticePeriod.isLate(body.rule(), plan.planned()), secondCall, agenda);
        try {
            writer.add(session);
        } catch (DuplicateKeyException taken) {
            throw new StateConflict("problem.item-on-agenda");
        }
        auditLog.convened(session);
        SessionNotifications.put(inAppNotifications, session, body.name(), "council.session-convened");
        events.publishEvent(new SessionConvened(session.id(), session.body()));
        process.convened(session.id());
        return session.id();
    }

    /** Orders the agenda: previous minutes, opening items, pending matters, other new items, and any other business. */
    private List<Entry> agenda(Plan plan, List<Item> minutes, List<Item> matters) {
        List<NewMatter> first = plan.others().stream().filter(NewMatter::before).toList();
        List<NewMatter> then = new ArrayList<>(plan.others());
        then.removeAll(first);
        if (plan.anyOther()) {
            then.add(agendaBuilder.anyOther());
        }
        List<Entry> agenda = new ArrayList<>(AgendaBuilder.entries(minutes));
        agenda.addAll(agendaBuilder.added(plan.body(), plan.secretary(), first));
        agenda.addAll(AgendaBuilder.entries(matters));
        agenda.addAll(agendaBuilder.added(plan.body(), plan.secretary(), then));
        return agenda;
    }

    private Session session(UUID id, Plan plan, boolean late, boolean secondCall, List<Entry> agenda) {
        return new Session(
                id,
                plan.body(),
                plan.secretary(),
                plan.mode(),
                plan.place(),
                late ? sessionTexts.lateNotice(plan.notice(), String.valueOf(plan.urgency())) : plan.notice(),
                secondCall,
                currentUser.person(),
                clock.instant(),
                plan.planned(),
                plan.minutes(),
                SessionStatus.CONVENED,
                null,
                null,
                null,
                null,
                List.of(),
                agendaBuilder.from(1, agenda),
                List.of(),
                0,
                Officers.NONE,
                new Formalities(plan.type(), false));
    }
}

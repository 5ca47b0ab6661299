package org.hito.council.minutes.approval;

import java.time.Clock;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesApproved;
import org.hito.council.minutes.MinutesAuditWriter;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesOnAgenda;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.SignsAs;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.SessionPresence;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The command with which the person who chaired a council session approves its minutes, which can then be signed. The
 * request may include the hash of the text that the person read; the approval then fails if the text has changed since.
 */
@Order(1)
@CommandRoute(
        name = "approve-minutes",
        summary = "Approve minutes; with a digest, only if their text is unchanged",
        page = "/minutes/{id}/approve",
        operation = "minutes_approve",
        query = "digest",
        may = "approve",
        notice = "council.minutes.approved",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.approve-minutes")
public class ApproveMinutes implements ButtonCommand<MinutesContext, None> {

    private final MinutesTable table;
    private final MinutesOnAgenda minutesOnAgenda;
    private final Bodies bodies;
    private final MinutesAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final MinutesDraftService draftService;
    private final SessionLookup sessionLookup;

    ApproveMinutes(
            MinutesTable table,
            MinutesOnAgenda minutesOnAgenda,
            Bodies bodies,
            MinutesAuditWriter auditLog,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock,
            MinutesDraftService draftService,
            SessionLookup sessionLookup) {
        this.table = table;
        this.minutesOnAgenda = minutesOnAgenda;
        this.bodies = bodies;
        this.auditLog = auditLog;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
        this.draftService = draftService;
        this.sessionLookup = sessionLookup;
    }

    @Override
    public Permission permission(MinutesContext context) {
        Minutes minutes = context.minutes();
        Permission ready = Permission.granted()
                .unless(!context.standing().includes(SignsAs.CHAIR), () -> new NotAllowed("problem.minutes-only.CHAIR"))
                .and(context.statusIs(MinutesStatus.DRAFT));
        // The start page checks every draft, so the remaining queries run only for the chair.
        return ready.isGranted()
                ? ready.and(minutesOnAgenda.approveAlonePermission(minutes))
                        .and(draftService.commentsSettled(minutes, false))
                : ready;
    }

    @Override
    public None execute(MinutesContext context) {
        String read = context.target().parameter("digest");
        if (read != null && !read.equals(context.minutes().digest())) {
            throw StateConflict.harmless("problem.minutes-reworded");
        }
        approve(context.minutes(), new Minutes.Approval(currentUser.person(), clock.instant(), null));
        return None.NONE;
    }

    /** Records that the body approved the minutes at a session. The chair of that session is recorded as the approver. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byBody(UUID id, UUID round) {
        Minutes minutes = table.lock(id);
        UUID chair = sessionLookup
                .presence(round)
                .map(SessionPresence::chair)
                .or(() -> bodies.seats(minutes.body()).stream()
                        .filter(it -> it.position() == Position.CHAIR)
                        .flatMap(it -> Stream.ofNullable(it.holder()))
                        .findFirst())
                .orElse(minutes.chair());
        approve(minutes, new Minutes.Approval(chair, clock.instant(), round));
    }

    private void approve(Minutes minutes, Minutes.Approval approval) {
        table.approve(minutes.id(), approval);
        auditLog.approved(minutes, approval);
        events.publishEvent(new MinutesApproved(minutes.id(), minutes.body()));
    }
}

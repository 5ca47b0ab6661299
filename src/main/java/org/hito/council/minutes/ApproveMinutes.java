package org.hito.council.minutes;

import java.time.Clock;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Who presided finds that the minutes say what happened; from then they are signed. */
@Component
public class ApproveMinutes {

    private final MinutesTable table;
    private final MinutesAccess access;
    private final DraftActs draft;
    private final ApprovalAtSession session;
    private final Bodies bodies;
    private final MinutesTrail trail;
    private final ApplicationEventPublisher events;
    private final CurrentActor currentActor;
    private final Clock clock;

    ApproveMinutes(
            MinutesTable table,
            MinutesAccess access,
            DraftActs draft,
            ApprovalAtSession session,
            Bodies bodies,
            MinutesTrail trail,
            ApplicationEventPublisher events,
            CurrentActor currentActor,
            Clock clock) {
        this.table = table;
        this.access = access;
        this.draft = draft;
        this.session = session;
        this.bodies = bodies;
        this.trail = trail;
        this.events = events;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    Permission permission(Minutes minutes, MinutesStanding standing) {
        Permission own = Permission.granted()
                .unless(!standing.is(SignsAs.CHAIR), () -> new NotAllowed("problem.minutes-only.CHAIR"))
                .unless(
                        minutes.status() != MinutesStatus.DRAFT,
                        () -> new StateMoved("problem.minutes-are." + minutes.status()));
        // Asked of those alone who could approve: start pages ask for every draft.
        return own.isGranted() ? own.and(session.alone(minutes)).and(draft.approval(minutes)) : own;
    }

    @Transactional
    public void execute(UUID id) {
        execute(id, null);
    }

    /** @param read digest of the text that was read, or null: words that came in since are not approved unread */
    @Transactional
    public void execute(UUID id, @Nullable String read) {
        Minutes minutes = access.lock(id);
        permission(minutes, access.standing(minutes))
                .unless(
                        read != null && !read.equals(minutes.digest()),
                        () -> StateMoved.slip("problem.minutes-reworded"))
                .require();
        approve(minutes, new Minutes.Approval(currentActor.person(), clock.instant(), null));
    }

    /** The body itself has carried them at a session; whoever is in its chair stands for it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byBody(UUID id, UUID round) {
        Minutes minutes = table.lock(id);
        UUID chair = bodies.seats(minutes.body()).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .flatMap(it -> Stream.ofNullable(it.holder()))
                .findFirst()
                .orElse(minutes.chair());
        approve(minutes, new Minutes.Approval(chair, clock.instant(), round));
    }

    private void approve(Minutes minutes, Minutes.Approval approval) {
        table.approve(minutes.id(), approval);
        trail.approved(minutes, approval);
        events.publishEvent(new MinutesApproved(minutes.id(), minutes.body()));
    }
}

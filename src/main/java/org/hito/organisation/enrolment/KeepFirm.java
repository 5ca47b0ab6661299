package org.hito.organisation.enrolment;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The director lets a firm go on taking part that came in before the rules were asked and that they speak against. */
@Component
public class KeepFirm {

    private final EnrolmentTable table;
    private final EnrolmentTrail trail;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final CurrentActor currentActor;
    private final Clock clock;

    KeepFirm(
            EnrolmentTable table,
            EnrolmentTrail trail,
            Initiatives initiatives,
            InitiativeAccess access,
            CurrentActor currentActor,
            Clock clock) {
        this.table = table;
        this.trail = trail;
        this.initiatives = initiatives;
        this.access = access;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** For whoever sees it. */
    public Permission permission(Enrolment enrolment) {
        if (enrolment.status() != EnrolmentStatus.TO_DECIDE) {
            return Permission.granted().unless(true, () -> new StateMoved("problem.enrolment-over"));
        }
        Initiative initiative = initiatives.get(enrolment.initiative());
        return initiative.directing().equals(currentActor.person())
                ? initiative.status().work()
                : Permission.granted().unless(true, () -> access.notYourPart(initiative.id(), TeamRole.DIRECTOR));
    }

    @Transactional
    public void execute(UUID id, String grounds) {
        Enrolment enrolment = table.lock(id);
        permission(enrolment).require();
        Instant now = clock.instant();
        table.end(id, EnrolmentStatus.ENROLLED, currentActor.person(), now, grounds);
        trail.kept(enrolment, currentActor.person(), now, grounds);
    }
}

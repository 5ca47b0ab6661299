package org.hito.project.money;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;
import org.hito.finance.period.LateEntries;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.project.register.Project;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** A project that has ended still settles what it owes. Its initiative's director records those receipts and expenses, each with a reason. */
@Component
public class EndedProjects {

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final LateEntries lateEntries;
    private final LeftoverCash leftoverCash;

    EndedProjects(
            InitiativeAccess access, Initiatives initiatives, LateEntries lateEntries, LeftoverCash leftoverCash) {
        this.access = access;
        this.initiatives = initiatives;
        this.lateEntries = lateEntries;
        this.leftoverCash = leftoverCash;
    }

    /** Whether the current user may not record the project's money now. */
    boolean isFrozenForUser(Project project) {
        return project.running() ? project.frozen() : !maySettle(project.initiative());
    }

    boolean maySettle(UUID initiative) {
        return access.permission(initiatives.get(initiative), TeamRole.DIRECTOR).isGranted();
    }

    /** Called for each new entry of a project, after it was stored. */
    void recorded(Project project, UUID entry, String concept, @Nullable String grounds) {
        if (project.running()) {
            return;
        }
        if (grounds == null || grounds.isBlank()) {
            throw FundsFrozen.withoutReason();
        }
        lateEntries.add(project.initiative(), entry, concept, grounds);
        leftoverCash.review(project);
    }

    /** What was recorded after the project's end. */
    public LateEntries.LateMoney addedLater(Project project) {
        Instant ended = project.endedAt();
        return ended == null
                ? new LateEntries.LateMoney(BigDecimal.ZERO, BigDecimal.ZERO)
                : lateEntries.of(project.initiative(), project.id(), ended);
    }
}

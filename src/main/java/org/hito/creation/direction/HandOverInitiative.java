package org.hito.creation.direction;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.condition.ReassignConditions;
import org.hito.council.round.recusal.RecuseDirector;
import org.hito.initiative.Initiative;
import org.hito.initiative.team.DirectorHandover;
import org.hito.workflow.task.TaskOperations;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Hands an initiative over to a new or acting director, with all pending work. Tasks assigned to the role follow
 * automatically, including later ones; tasks and conditions that the old director claimed or owns are reassigned here. Lock
 * order: rounds, conditions, then the initiative.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class HandOverInitiative {

    private final RecuseDirector recuse;
    private final ReassignConditions conditions;
    private final TaskOperations tasks;
    private final DirectorHandover handover;

    HandOverInitiative(
            RecuseDirector recuse, ReassignConditions conditions, TaskOperations tasks, DirectorHandover handover) {
        this.recuse = recuse;
        this.conditions = conditions;
        this.tasks = tasks;
        this.handover = handover;
    }

    /** @param until the last day of an acting director, or null for a successor */
    void to(Initiative initiative, UUID person, @Nullable LocalDate until, String grounds) {
        recuse.execute(initiative.id(), person);
        reassignWork(initiative, person);
        if (until == null) {
            handover.nameSuccessor(initiative.id(), person, grounds);
        } else {
            handover.nameActingDirector(initiative.id(), person, until, grounds);
        }
    }

    /** @param grounds the reason for ending early, or null if the term has expired */
    void returnToDirector(Initiative initiative, @Nullable String grounds) {
        reassignWork(initiative, initiative.director());
        handover.returnToDirector(initiative.id(), grounds);
    }

    private void reassignWork(Initiative initiative, UUID to) {
        UUID from = initiative.directing();
        if (!from.equals(to)) {
            conditions.execute(initiative.id(), from, to);
            tasks.releaseClaims(List.of(from), "director", initiative.id());
        }
    }
}

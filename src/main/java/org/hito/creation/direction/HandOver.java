package org.hito.creation.direction;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.condition.HandOnConditions;
import org.hito.council.round.RecuseDirector;
import org.hito.initiative.Initiative;
import org.hito.initiative.PassDirection;
import org.hito.workflow.task.InboxTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Passes an initiative on with all that waits for its director. Tasks of a role follow by themselves, also those that open
 * later; what one has taken in hand or owes by name is handed over here. Rounds are locked before conditions, and the
 * initiative last.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class HandOver {

    private final RecuseDirector recuse;
    private final HandOnConditions conditions;
    private final InboxTasks tasks;
    private final PassDirection direction;

    HandOver(RecuseDirector recuse, HandOnConditions conditions, InboxTasks tasks, PassDirection direction) {
        this.recuse = recuse;
        this.conditions = conditions;
        this.tasks = tasks;
        this.direction = direction;
    }

    /** @param until last day of somebody who stands in, or null for a successor */
    void to(Initiative initiative, UUID person, @Nullable LocalDate until, String grounds) {
        recuse.execute(initiative.id(), person);
        handedOn(initiative, person);
        if (until == null) {
            direction.succeed(initiative.id(), person, grounds);
        } else {
            direction.standIn(initiative.id(), person, until, grounds);
        }
    }

    /** @param grounds why before the day, or null where it has come */
    void back(Initiative initiative, @Nullable String grounds) {
        handedOn(initiative, initiative.director());
        direction.back(initiative.id(), grounds);
    }

    private void handedOn(Initiative initiative, UUID to) {
        UUID from = initiative.directing();
        if (!from.equals(to)) {
            conditions.execute(initiative.id(), from, to);
            tasks.giveBack(List.of(from), "director", initiative.id());
        }
    }
}

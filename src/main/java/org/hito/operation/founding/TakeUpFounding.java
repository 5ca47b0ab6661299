package org.hito.operation.founding;

import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.InboxTasks;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Director and professional open the task again for what was founded in part, or has gone since. */
@Component
public class TakeUpFounding {

    private final InitiativeAccess access;
    private final TeamAccess team;
    private final Foundings foundings;
    private final FoundedSoFar soFar;
    private final OpenFoundings open;
    private final InboxTasks tasks;

    TakeUpFounding(
            InitiativeAccess access,
            TeamAccess team,
            Foundings foundings,
            FoundedSoFar soFar,
            OpenFoundings open,
            InboxTasks tasks) {
        this.access = access;
        this.team = team;
        this.foundings = foundings;
        this.soFar = soFar;
        this.open = open;
        this.tasks = tasks;
    }

    Permission permission(Initiative initiative, Founding founding) {
        return team.permission(initiative.id())
                .unless(soFar.there(initiative, founding.thing()), () -> StateMoved.slip("problem.founded-already"))
                .unless(
                        founding.open() || tasks.isOpen(founding.id().toString(), FoundingModel.TASKS),
                        () -> StateMoved.slip("problem.founding-open"));
    }

    @Transactional
    public void execute(UUID id, Founded thing) {
        Initiative initiative = access.visible(id);
        Founding founding = foundings.of(id, thing).orElseThrow(() -> new NotFound("problem.founding-not-found"));
        permission(initiative, founding).require();
        open.again(founding);
    }
}

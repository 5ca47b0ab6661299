package org.hito.operation.founding.process;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.TeamRole;
import org.hito.operation.founding.Founding;
import org.hito.operation.founding.FoundingDueDates;
import org.hito.operation.founding.FoundingModel;
import org.hito.operation.founding.Foundings;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/** Assigns the tasks that set up the advisory council, director and working groups to the initiative's team. */
@Component
class FoundingTasks implements TaskScopes {

    private final Foundings foundings;
    private final FoundingDueDates foundingDueDates;

    FoundingTasks(Foundings foundings, FoundingDueDates foundingDueDates) {
        this.foundings = foundings;
        this.foundingDueDates = foundingDueDates;
    }

    @Override
    public Set<String> processes() {
        return Set.of(FoundingModel.ID);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        Founding founding = foundings.get(UUID.fromString(businessKey));
        Map<String, UUID> holders = Arrays.stream(TeamRole.values())
                .collect(Collectors.toMap(TeamRole::modelName, role -> founding.initiative()));
        return new TaskScope(founding.initiative(), null, foundingDueDates.due(founding), holders);
    }
}

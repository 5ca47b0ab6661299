package org.hito.council.round.process;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.RoundOfItem;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.stereotype.Component;

/**
 * Supplies the initiative, due date and candidates of a round's tasks: the round's deadline, the body's chair and the voters
 * on the roll.
 */
@Component
class CouncilApprovalTasks implements TaskScopes, TaskSubjects {

    private final RoundOfItem rounds;

    CouncilApprovalTasks(RoundOfItem rounds) {
        this.rounds = rounds;
    }

    @Override
    public Set<String> processes() {
        return Set.of("council-approval");
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        RoundOfItem.Belonging belonging = rounds.belonging(UUID.fromString(businessKey));
        UUID initiative = belonging.initiative();
        Map<String, UUID> holders = new HashMap<>();
        holders.put("chair", belonging.body());
        if (initiative != null) {
            holders.put("secretary", initiative);
        }
        return new TaskScope(initiative, belonging.project(), belonging.deadline(), holders, belonging.voters());
    }

    /** The matter's title, because the same task votes on milestones, projects, conditions and strategic matters. */
    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return rounds.titles(businessKeys.stream().map(UUID::fromString).toList()).entrySet().stream()
                .collect(Collectors.toMap(it -> it.getKey().toString(), Map.Entry::getValue));
    }
}

package org.hito.council.round.process;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.lifecycle.LatestRoundQueries;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.stereotype.Component;

/**
 * Supplies the details of the user tasks of a council vote: who may do them (the voters, the chair or the secretary),
 * when they are due, and which initiative and matter they are about.
 */
@Component
class CouncilApprovalTasks implements TaskScopes, TaskSubjects {

    private final LatestRoundQueries rounds;

    CouncilApprovalTasks(LatestRoundQueries rounds) {
        this.rounds = rounds;
    }

    @Override
    public Set<String> processes() {
        return Set.of("council-approval");
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        LatestRoundQueries.RoundScope roundScope = rounds.scope(UUID.fromString(businessKey));
        UUID initiative = roundScope.initiative();
        Map<String, UUID> holders = new HashMap<>();
        holders.put("chair", roundScope.body());
        if (initiative != null) {
            holders.put("secretary", initiative);
        }
        return new TaskScope(initiative, roundScope.project(), roundScope.deadline(), holders, roundScope.voters());
    }

    /** The matter's title, because the same task votes on milestones, projects, conditions and strategic matters. */
    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return rounds.titles(businessKeys.stream().map(UUID::fromString).toList()).entrySet().stream()
                .collect(Collectors.toMap(it -> it.getKey().toString(), Map.Entry::getValue));
    }
}

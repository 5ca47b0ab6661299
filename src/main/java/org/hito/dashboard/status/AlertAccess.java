package org.hito.dashboard.status;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.ClosedPapers;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.project.register.ProjectList;
import org.springframework.stereotype.Component;

/** Applies the read rules of years, projects and tasks to the alerts about them. */
@Component
class AlertAccess {

    private final RoundAccess rounds;
    private final ProjectList projects;

    AlertAccess(RoundAccess rounds, ProjectList projects) {
        this.rounds = rounds;
        this.projects = projects;
    }

    /** Returns the alerts that the current user may read. Both maps are keyed by initiative. */
    Set<Alert> readable(Map<UUID, List<Alert>> alerts, Map<UUID, Sight> sights) {
        Set<Alert> readable = new HashSet<>();
        Map<Alert, UUID> byYear = new HashMap<>();
        Map<Alert, UUID> byProject = new HashMap<>();
        alerts.forEach((initiative, all) -> {
            Sight sight = Objects.requireNonNull(sights.get(initiative));
            for (Alert alert : all) {
                ReadRule rule = alert.rule();
                if (rule.alwaysAllows(sight)) {
                    readable.add(alert);
                } else if (rule.project() != null) {
                    byProject.put(alert, rule.project());
                } else if (rule.equals(ReadRule.YEAR)) {
                    byYear.put(alert, initiative);
                }
            }
        });
        Map<UUID, ClosedPapers> recusals =
                byYear.isEmpty() ? Map.of() : rounds.papersClosed(Set.copyOf(byYear.values()));
        byYear.values()
                .removeIf(it -> recusals.getOrDefault(it, ClosedPapers.NONE).all());
        byProject.values().retainAll(projects.seen(Set.copyOf(byProject.values())));
        readable.addAll(byYear.keySet());
        readable.addAll(byProject.keySet());
        return readable;
    }
}

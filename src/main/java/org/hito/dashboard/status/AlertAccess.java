package org.hito.dashboard.status;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.project.register.ProjectList;
import org.springframework.stereotype.Component;

/** Filters the alerts and notes in an initiative's status to those about years, projects and tasks that the user may read. */
@Component
class AlertAccess {

    private final RoundAccess rounds;
    private final ProjectList projects;

    AlertAccess(RoundAccess rounds, ProjectList projects) {
        this.rounds = rounds;
        this.projects = projects;
    }

    /** Returns the status lines that the current user may read. Both maps are keyed by initiative. */
    Set<StatusLine> readable(Map<UUID, List<StatusLine>> lines, Map<UUID, Sight> sights) {
        Set<StatusLine> readable = new HashSet<>();
        Map<StatusLine, UUID> byYear = new HashMap<>();
        Map<StatusLine, UUID> byProject = new HashMap<>();
        lines.forEach((initiative, all) -> {
            Sight sight = Objects.requireNonNull(sights.get(initiative));
            for (StatusLine line : all) {
                AlertVisibility rule = line.rule();
                if (rule.alwaysAllows(sight)) {
                    readable.add(line);
                } else if (rule.project() != null) {
                    byProject.put(line, rule.project());
                } else if (rule.equals(AlertVisibility.YEAR)) {
                    byYear.put(line, initiative);
                }
            }
        });
        Map<UUID, RestrictedDocuments> recusals =
                byYear.isEmpty() ? Map.of() : rounds.restrictedDocuments(Set.copyOf(byYear.values()));
        byYear.values()
                .removeIf(it ->
                        recusals.getOrDefault(it, RestrictedDocuments.NONE).all());
        byProject.values().retainAll(projects.visibleAmong(Set.copyOf(byProject.values())));
        readable.addAll(byYear.keySet());
        readable.addAll(byProject.keySet());
        return readable;
    }
}

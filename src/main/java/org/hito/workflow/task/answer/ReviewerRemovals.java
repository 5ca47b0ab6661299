package org.hito.workflow.task.answer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.initiative.TeamRole;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds who took the holder of a request's step off the team. A director must not inherit a step by removing the person who should do it. */
@Component
public class ReviewerRemovals {

    /** A removal this long before a request began still counts. */
    private static final Duration COOLING_OFF = Duration.ofDays(30);

    private static final int MAX_ENTRIES = 200;

    /** A removal in the current transaction, which the audit log does not have yet. */
    public record Removal(TeamRole role, UUID by) {}

    private final History history;
    private final FormEntries entries;

    ReviewerRemovals(History history, FormEntries entries) {
        this.history = history;
        this.entries = entries;
    }

    /** @param groups the roles and groups to which the step is assigned */
    public Set<UUID> removers(UUID initiative, String request, List<String> groups, @Nullable Removal pending) {
        Set<String> roles = TeamRole.STAFF.stream()
                .filter(it -> groups.contains(it.modelName()))
                .map(TeamRole::name)
                .collect(Collectors.toSet());
        if (roles.isEmpty()) {
            return Set.of();
        }
        Instant since = entries.about(request).stream()
                .findFirst()
                .map(it -> it.at().minus(COOLING_OFF))
                .orElse(Instant.MIN);
        Stream<UUID> logged =
                history.of(ChangeLog.ofInitiative(initiative, InitiativeAuditEvents.TEAM_LEFT), MAX_ENTRIES).stream()
                        .filter(it -> it.at().isAfter(since)
                                && it.data() != null
                                && roles.contains(String.valueOf(it.data().get("role"))))
                        .flatMap(it -> Stream.ofNullable(it.actor()));
        return Stream.concat(
                        logged,
                        Stream.ofNullable(pending)
                                .filter(it -> roles.contains(it.role().name()))
                                .map(Removal::by))
                .collect(Collectors.toSet());
    }
}

package org.hito.council.condition;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.WaivedBy;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotAllowed;
import org.springframework.stereotype.Component;

/**
 * The access rules for the conditions that a council attaches to an approval. Users who can see the vote that set a
 * condition can see it; the council's current chair can change it.
 */
@Component
public class ConditionAccess {

    private final RoundAccess rounds;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final CurrentUser currentUser;

    ConditionAccess(RoundAccess rounds, Initiatives initiatives, Bodies bodies, CurrentUser currentUser) {
        this.rounds = rounds;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
    }

    void mustSee(TrackedCondition condition) {
        rounds.visible(condition.round());
    }

    /** A user with a conflict of interest in a matter may not act on its conditions either. */
    void mustNotBeRecused(TrackedCondition condition) {
        if (!rounds.recusedFrom(List.of(condition.item())).isEmpty()) {
            throw new NotAllowed("problem.recused");
        }
    }

    /** The current user's relation to these conditions. */
    public ConditionPermissions viewer(Collection<TrackedCondition> conditions) {
        UUID person = currentUser.person();
        Set<UUID> chaired = rounds.presided();
        List<TrackedCondition> own = conditions.stream()
                .filter(it -> chaired.contains(it.body()) || it.owner().equals(person))
                .toList();
        return new ConditionPermissions(
                person,
                chaired,
                own.isEmpty()
                        ? Set.of()
                        : rounds.recusedFrom(
                                own.stream().map(TrackedCondition::item).toList()),
                deciders(own),
                initiatives.statuses(own.stream()
                        .map(TrackedCondition::initiative)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet())));
    }

    private Map<UUID, WaivedBy> deciders(List<TrackedCondition> conditions) {
        return conditions.stream()
                .map(TrackedCondition::body)
                .distinct()
                .collect(Collectors.toMap(
                        Function.identity(), it -> bodies.get(it).rule().conditionsBy()));
    }
}

package org.hito.council.body;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * A council or committee, with its current voting rule. Each vote keeps the rule that was in force when it opened.
 *
 * @param initiative the initiative that it belongs to, or null for a body of the community
 * @param formerNames oldest first
 * @param retiredOn null while the body is active
 */
public record Body(
        UUID id,
        BodyKind kind,
        String name,
        CouncilRule rule,
        int ruleVersion,
        @Nullable UUID initiative,
        boolean demo,
        Instant createdAt,
        List<FormerName> formerNames,
        @Nullable LocalDate retiredOn) {

    /** @param until the last moment at which the body had this name */
    public record FormerName(String name, Instant until) {}

    /** An advisory council meets and recommends, but never votes. */
    public boolean advisory() {
        return kind == BodyKind.ADVISORY_COUNCIL;
    }

    public boolean retired() {
        return retiredOn != null;
    }

    /** The name that the body had at a moment, or its current name if the moment is null. */
    public String nameAt(@Nullable Instant moment) {
        return formerNames.stream()
                .filter(it -> moment != null && !it.until().isBefore(moment))
                .map(FormerName::name)
                .findFirst()
                .orElse(name);
    }

    Permission active() {
        return Permission.granted().unless(retired(), () -> new StateConflict("problem.body-retired", name));
    }
}

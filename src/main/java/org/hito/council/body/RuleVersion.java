package org.hito.council.body;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.rule.CouncilRule;
import org.jspecify.annotations.Nullable;

/**
 * An immutable version of a body's voting rule, with its effective date. The highest version whose date has been reached is
 * in force.
 *
 * @param madeBy null for the rule that a body had before rules were versioned
 */
public record RuleVersion(
        UUID body,
        int version,
        LocalDate from,
        CouncilRule rule,
        @Nullable UUID madeBy,
        Instant madeAt) {}

package org.hito.council.condition;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The event that a condition of a council's approval was not met by its due date, which reopens what was approved with
 * it. Published in the transaction in which it lapses.
 */
public record ConditionLapsed(
        UUID condition,
        UUID item,
        ItemKind kind,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        UUID body,
        UUID owner,
        String text,
        LocalDate due) {}

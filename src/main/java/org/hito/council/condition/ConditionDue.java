package org.hito.council.condition;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The event that an open condition of a council's approval is nearly due. Published in the reminder's transaction. */
public record ConditionDue(
        UUID condition, UUID owner, @Nullable UUID initiative, String text, LocalDate due) {}

package org.hito.operation.goal;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The answers that create or change a goal. */
record DefineGoalForm(String code, String title, Goal.GoalSource source, @Nullable String reference) {

    Goal toGoal(UUID id, boolean retired) {
        return new Goal(id, code.strip(), title.strip(), source, reference == null ? "" : reference.strip(), retired);
    }
}

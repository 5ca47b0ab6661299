package org.hito.council.condition.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form in which the owner submits evidence that a condition was met. */
record MeetConditionForm(
        @Nullable String condition, String shown, @Nullable List<String> evidence) {}

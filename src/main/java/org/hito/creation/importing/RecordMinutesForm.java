package org.hito.creation.importing;

import java.util.List;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** The form that attaches the minutes of a milestone decided before the import. */
record RecordMinutesForm(
        Phase milestone,
        String decidedBy,
        String minutes,
        @Nullable List<String> files) {}

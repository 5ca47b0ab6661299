package org.hito.creation.milestone.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form with which the director submits a milestone: a summary, key points and risks for the council. */
record SubmitMilestoneForm(
        String summary,
        String request,
        @Nullable List<Point> keyPoints,
        @Nullable List<Risk> risks,
        @Nullable List<String> annexes,
        boolean declaration) {

    record Point(String point) {}

    record Risk(
            String risk,
            @Nullable String likelihood,
            @Nullable String impact,
            @Nullable String response) {}
}

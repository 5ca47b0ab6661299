package org.hito.creation.milestone.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the director tells the council with the dossier. */
public record SubmitMilestoneForm(
        String summary,
        String request,
        @Nullable List<Point> keyPoints,
        @Nullable List<Risk> risks,
        @Nullable List<String> annexes,
        boolean declaration) {

    record Point(String point) {}

    record Risk(String risk, @Nullable String likelihood, @Nullable String impact, @Nullable String response) {}
}

package org.hito.project.decision;

import java.util.List;
import org.hito.project.document.GateFactTexts;
import org.jspecify.annotations.Nullable;

/**
 * The facts from the records beside the team's ratings, in the user's language.
 *
 * @param facts empty for a decision from before Hito stored them
 * @param ratings empty if the project had not reached the gate
 */
public record GateBrief(
        List<GateFactTexts.Fact> facts,
        List<GateFactTexts.Rating> ratings,
        List<String> warnings,
        @Nullable Integer score) {

    /** The warnings that concern no rating. */
    public List<String> factWarnings() {
        return warnings.stream()
                .filter(text -> ratings.stream().noneMatch(it -> text.equals(it.warning())))
                .toList();
    }
}

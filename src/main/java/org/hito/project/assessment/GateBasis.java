package org.hito.project.assessment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a gate is decided on: the facts from the records, and the team's ratings.
 *
 * @param assessment null if the project has not reached its gate
 */
public record GateBasis(GateFacts facts, Assessments.@Nullable Numbered assessment, List<GateWarning> warnings) {

    GateBasis(GateFacts facts, Assessments.@Nullable Numbered assessment) {
        this(facts, assessment, assessment == null ? List.of() : GateWarning.of(assessment.content(), facts));
    }

    /** Keeps only the warnings that the decider was shown. */
    public GateBasis limitedTo(List<GateWarning> shown) {
        return new GateBasis(
                facts, assessment, warnings.stream().filter(shown::contains).toList());
    }

    /** The warnings as the table and the audit log hold them, which is null if there are none. */
    public @Nullable List<String> storedWarnings() {
        return warnings().isEmpty() ? null : warnings().stream().map(Enum::name).toList();
    }

    public @Nullable Integer assessmentNumber() {
        return assessment == null ? null : assessment.number();
    }

    public GateBasis withoutAssessment() {
        return new GateBasis(facts, null);
    }
}

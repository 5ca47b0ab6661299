package org.hito.project.assessment;

import java.util.List;
import java.util.stream.Stream;
import org.hito.project.register.ProjectStage;

/** A high rating that a project's records contradict, or an execution without spending. A warning blocks nothing, and does not change the score. */
public enum GateWarning {
    FUNDING_SECURED("fundingSecured"),
    SCHEDULE("schedule"),
    QUALITY("quality"),
    BUDGET_CONTROL("budgetControl"),
    RESULTS_REACHED("resultsReached"),
    NOTHING_SPENT("spent");

    private final String criterion;

    GateWarning(String criterion) {
        this.criterion = criterion;
    }

    /** The key of the rating or fact that it concerns. */
    public String criterion() {
        return criterion;
    }

    public static List<GateWarning> of(Assessment assessment, GateFacts facts) {
        return Stream.of(values())
                .filter(it -> it.appliesTo(assessment) && it.followsFrom(facts))
                .toList();
    }

    private boolean appliesTo(Assessment assessment) {
        if (this == NOTHING_SPENT) {
            return assessment.gate().stage() == ProjectStage.EXECUTION;
        }
        return assessment.parts().stream()
                .anyMatch(it -> it.criterion().equals(criterion) && it.rating().equals("HIGH"));
    }

    private boolean followsFrom(GateFacts facts) {
        return switch (this) {
            case FUNDING_SECURED -> facts.underHalfPledged();
            case SCHEDULE, QUALITY -> facts.hasDroppedOrOverdueDeliverable();
            case BUDGET_CONTROL -> facts.hasUnfundedSpending();
            case RESULTS_REACHED -> facts.mostResultsUnderHalf();
            case NOTHING_SPENT -> facts.spentNothingOfItsRelease();
        };
    }
}

package org.hito.project.assessment;

import java.util.List;
import java.util.stream.Stream;

/** A high rating that a project's records contradict. A warning blocks nothing, and does not change the score. */
public enum GateWarning {
    FUNDING_SECURED("fundingSecured"),
    SCHEDULE("schedule"),
    QUALITY("quality"),
    BUDGET_CONTROL("budgetControl"),
    RESULTS_REACHED("resultsReached");

    private final String criterion;

    GateWarning(String criterion) {
        this.criterion = criterion;
    }

    /** The key of the rating that it concerns. */
    public String criterion() {
        return criterion;
    }

    public static List<GateWarning> of(Assessment assessment, GateFacts facts) {
        return Stream.of(values())
                .filter(it -> it.isRatedHigh(assessment) && it.isContradictedBy(facts))
                .toList();
    }

    private boolean isRatedHigh(Assessment assessment) {
        return assessment.parts().stream()
                .anyMatch(it -> it.criterion().equals(criterion) && it.rating().equals("HIGH"));
    }

    private boolean isContradictedBy(GateFacts facts) {
        return switch (this) {
            case FUNDING_SECURED -> facts.underHalfPledged();
            case SCHEDULE, QUALITY -> facts.hasDroppedOrOverdueDeliverable();
            case BUDGET_CONTROL -> facts.hasUnfundedSpending();
            case RESULTS_REACHED -> facts.mostResultsUnderHalf();
        };
    }
}

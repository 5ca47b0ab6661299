package org.hito.project.proposal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.project.register.Budget;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Proposal;
import org.jspecify.annotations.Nullable;

/** The form data for proposing a project. */
public record ProposeProjectForm(
        String name,
        String summary,
        ProjectKind kind,
        String targetPublic,
        Intervention intervention,
        String bottleneck,
        List<Row> results,
        BigDecimal screeningCost,
        BigDecimal formulationCost,
        BigDecimal executionEstimate,
        BigDecimal closingEstimate,
        String strategicFit,
        String firmsInterest,
        @Nullable String group) {

    /** The option for a project without a working group. */
    static final String NO_GROUP = "NONE";

    /** A promised result. */
    public record Row(String result, String indicator, BigDecimal baseline, BigDecimal target) {

        public ExpectedResult promised() {
            return ExpectedResult.promised(result, indicator, baseline, target);
        }
    }

    Proposal proposal(UUID initiative) {
        return new Proposal(
                initiative,
                group == null || group.equals(NO_GROUP) ? null : UUID.fromString(group),
                new Idea(name.strip(), kind, summary, targetPublic, intervention, bottleneck),
                results.stream().map(Row::promised).toList(),
                Budget.estimated(screeningCost, formulationCost, executionEstimate, closingEstimate));
    }

    Map<String, String> criteriaAnswers() {
        return Map.of("strategicFit", strategicFit, "firmsInterest", firmsInterest);
    }
}

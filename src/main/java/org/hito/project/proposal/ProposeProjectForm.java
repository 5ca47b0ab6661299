package org.hito.project.proposal;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.hito.project.register.Budget;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Proposal;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The form data for proposing a project. */
public record ProposeProjectForm(
        String name,
        String summary,
        ProjectKind kind,
        String targetPublic,
        Intervention intervention,
        String bottleneck,
        List<Row> results,
        @Nullable BigDecimal screeningCost,
        @Nullable BigDecimal formulationCost,
        BigDecimal executionEstimate,
        BigDecimal closingEstimate,
        String strategicFit,
        String firmsInterest,
        @Nullable String group,
        @Nullable Boolean shared) {

    /** A promised result. */
    public record Row(String result, String indicator, BigDecimal baseline, BigDecimal target) {

        public ExpectedResult promised() {
            return ExpectedResult.promised(result, indicator, baseline, target);
        }
    }

    /** The answers that describe a project's idea, with its promised results and the cost of each stage. */
    public static ObjectNode describing(Project project, Function<Purpose, BigDecimal> cost) {
        Idea idea = project.idea();
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("summary", idea.summary())
                .put("targetPublic", idea.targetPublic())
                .put("bottleneck", idea.bottleneck());
        Optional.ofNullable(idea.intervention()).ifPresent(it -> data.put("intervention", it.name()));
        ArrayNode rows = data.putArray("results");
        project.results()
                .forEach(it -> rows.addObject()
                        .put("result", it.result())
                        .put("indicator", it.indicator())
                        .put("baseline", it.baseline())
                        .put("target", it.target()));
        Function<Purpose, BigDecimal> whole = cost.andThen(it -> it.setScale(0, RoundingMode.HALF_UP));
        return data.put("screeningCost", whole.apply(Purpose.SCREENING))
                .put("formulationCost", whole.apply(Purpose.FORMULATION))
                .put("executionEstimate", whole.apply(Purpose.EXECUTION))
                .put("closingEstimate", whole.apply(Purpose.CLOSING));
    }

    Proposal proposal(UUID initiative) {
        return new Proposal(
                initiative,
                ProposalForms.group(group),
                new Idea(name.strip(), kind, summary, targetPublic, intervention, bottleneck),
                results.stream().map(Row::promised).toList(),
                Budget.estimated(screeningCost, formulationCost, executionEstimate, closingEstimate));
    }

    Map<String, String> criteriaAnswers() {
        return Map.of("strategicFit", strategicFit, "firmsInterest", firmsInterest);
    }
}

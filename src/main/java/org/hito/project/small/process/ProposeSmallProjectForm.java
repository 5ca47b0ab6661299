package org.hito.project.small.process;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.project.assessment.CheckScope;
import org.hito.project.assessment.MandatoryGateCriteria;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Idea;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectKind;
import org.hito.project.small.ScopeConcern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The one form that proposes a small project, or revises its proposal.
 *
 * @param amount the whole budget, including what was already released
 */
record ProposeSmallProjectForm(
        String name,
        ProjectKind kind,
        String summary,
        String bottleneck,
        LocalDate startsOn,
        LocalDate endsOn,
        BigDecimal amount,
        List<Payer> payers,
        String result,
        BigDecimal baseline,
        BigDecimal target,
        boolean confirmed,
        @Nullable List<ScopeConcern> scope,
        @Nullable String scopeExplanation,
        @Nullable String group,
        @Nullable Boolean shared,
        @Nullable Boolean approve) {

    /**
     * @param kind null for that in the directory
     * @param amount null for all that the others do not pay
     */
    record Payer(
            String contributor,
            @Nullable ActorKind kind,
            @Nullable BigDecimal amount) {}

    /** The answers that describe a project, without its dates and pledges. */
    static ObjectNode describing(Project project) {
        Idea idea = project.idea();
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("name", idea.name())
                .put("kind", idea.kind().name())
                .put("summary", (idea.summary() + "\n" + idea.targetPublic()).strip())
                .put("bottleneck", idea.bottleneck())
                .put("amount", project.budget().total().setScale(0, RoundingMode.HALF_UP));
        project.results().stream()
                .limit(1)
                .forEach(it -> data.put("result", it.indicator())
                        .put("baseline", it.baseline())
                        .put("target", it.target()));
        return data;
    }

    Idea idea() {
        return new Idea(name.strip(), kind, summary, "", null, bottleneck);
    }

    List<ExpectedResult> results() {
        return List.of(ExpectedResult.promised(result, result, baseline, target));
    }

    /** The one part that G2 releases next. */
    List<BudgetPart> parts(BigDecimal released) {
        return List.of(BudgetPart.planned(Purpose.EXECUTION, null, amount.subtract(released)));
    }

    /** What is left for the payer without an amount. */
    BigDecimal rest() {
        return payers.stream().flatMap(it -> Stream.ofNullable(it.amount())).reduce(amount, BigDecimal::subtract);
    }

    List<ScopeConcern> concerns() {
        return Objects.requireNonNullElse(scope, List.of());
    }

    Map<String, String> criteriaAnswers() {
        Map<String, String> answers = new HashMap<>(ScopeConcern.answers(concerns()));
        answers.putAll(MandatoryGateCriteria.confirmedAtOnce());
        answers.put(CheckScope.EXPLANATION, Objects.toString(scopeExplanation, ""));
        return answers;
    }
}

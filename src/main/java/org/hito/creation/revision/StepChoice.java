package org.hito.creation.revision;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.command.InputCheck;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.jspecify.annotations.Nullable;

/** The steps that a director chooses for a revision. */
@Schema(name = "StrategyRevisionSteps")
public record StepChoice(
        @Schema(
                description =
                        "Steps of phase II, such as define-vision. The default is those that have answers, or all if none has")
        @Nullable
        List<String> steps) {

    private static final String FIELD = "steps";

    /** A page on which no box is ticked has chosen none, and not the default. */
    static StepChoice ticked(Target target) {
        return new StepChoice(target.parameters().getOrDefault(FIELD, List.of()));
    }

    /** The chosen forms in the order of the options. */
    List<String> among(List<RevisionSteps.Option> options, InputCheck check) {
        List<String> offered = options.stream().map(RevisionSteps.Option::form).toList();
        List<String> answered = options.stream()
                .filter(RevisionSteps.Option::answered)
                .map(RevisionSteps.Option::form)
                .toList();
        List<String> chosen = Objects.requireNonNullElse(steps, answered.isEmpty() ? offered : answered);
        if (chosen.isEmpty()) {
            check.add(new FieldError(FIELD, "required", Map.of("kind", "steps")));
        } else if (!new HashSet<>(offered).containsAll(chosen)) {
            check.add(new FieldError(
                    FIELD, "option", Map.of("kind", "revision-step", "example", String.join(", ", offered))));
        }
        return offered.stream().filter(chosen::contains).toList();
    }
}

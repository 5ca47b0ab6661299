package org.hito.creation.check;

import java.util.List;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.lookup.MissingBodiesAndPosts;
import org.springframework.stereotype.Component;

/**
 * Checks, before an initiative submits its fourth milestone, that the councils and posts designed in phase III have really
 * been created.
 */
@Component
class CheckFoundations {

    private final List<MissingBodiesAndPosts> bodiesAndPosts;

    CheckFoundations(List<MissingBodiesAndPosts> bodiesAndPosts) {
        this.bodiesAndPosts = bodiesAndPosts;
    }

    CheckResult evaluate(UUID initiative) {
        List<CheckResult.Point> points = bodiesAndPosts.stream()
                .flatMap(it -> it.planned(initiative).stream())
                .map(it -> new CheckResult.Point(
                        RuleMessage.of(it.messageKey()),
                        it.exists(),
                        CheckSubject.FOUNDATIONS,
                        List.of(Figures.of("founded." + it.name(), it.found(), it.planned()))))
                .toList();
        PhaseCheck check = PhaseCheck.of(PhaseCheck.Kind.READINESS, points, "designed-things", List.of());
        return new CheckResult(
                check.met() ? check.precededBy(RuleMessage.of("founding.all-there")) : check, List.of(), points);
    }
}

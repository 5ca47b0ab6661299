package org.hito.creation.check;

import java.util.List;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.MissingBodiesAndPosts;
import org.hito.initiative.Phase;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Checks, before an initiative submits its fourth milestone, that the councils and posts designed in phase III have really
 * been created.
 */
@Component
public class CheckFoundations {

    private final List<MissingBodiesAndPosts> missingBodiesAndPosts;
    private final PhaseChecks checks;

    CheckFoundations(List<MissingBodiesAndPosts> missingBodiesAndPosts, PhaseChecks checks) {
        this.missingBodiesAndPosts = missingBodiesAndPosts;
        this.checks = checks;
    }

    /** Returns true if nothing is missing. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(UUID initiative, int round) {
        List<RuleMessage> missing = missingBodiesAndPosts.stream()
                .flatMap(it -> it.missing(initiative).stream())
                .map(it -> new RuleMessage(it, List.of()))
                .toList();
        List<RuleMessage> ruleMessages =
                missing.isEmpty() ? List.of(new RuleMessage("founding.all-there", List.of())) : missing;
        PhaseCheck check = new PhaseCheck(
                PhaseCheck.Kind.READINESS, missing.isEmpty(), ruleMessages, missing, "designed-things", List.of());
        checks.save(initiative, Phase.IMPLEMENTATION, round, check, List.of());
        return check.met();
    }
}

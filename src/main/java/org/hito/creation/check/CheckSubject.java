package org.hito.creation.check;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** What a point of a check is about, and where the team answers it. The points of the readiness table have these names. */
enum CheckSubject {
    ENVIRONMENT(Phase.MOBILISATION, "assess-environment", null),
    MEMBER_KINDS(Phase.MOBILISATION, "identify-actors", "actors"),
    COMMITMENT(Phase.MOBILISATION, "record-commitments", null),
    INSTITUTIONS(Phase.STRUCTURING, "assess-institutions", null),
    STRATEGY(Phase.STRUCTURING, "plan-actions", null),
    RESOURCES(Phase.STRUCTURING, "secure-resources", null),
    ORGANISATION(Phase.STRUCTURING, "design-organisation", null),
    GOVERNANCE(Phase.STRUCTURING, "define-governance", null),
    FUNDING(Phase.STRUCTURING, "secure-resources", null),
    FOUNDATIONS(Phase.STRUCTURING, "design-organisation", "founding");

    final Phase phase;
    final String form;

    /** The initiative's page that changes these facts without the form. */
    final @Nullable String page;

    CheckSubject(Phase phase, String form, @Nullable String page) {
        this.phase = phase;
        this.form = form;
        this.page = page;
    }

    /** Names what is needed, without saying whether it is there. */
    RuleMessage requirement() {
        return RuleMessage.of("creation.requirement." + name());
    }

    static List<String> forms() {
        return Stream.of(values()).map(it -> it.form).distinct().toList();
    }
}

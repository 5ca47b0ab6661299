package org.hito.council.decision.web;

import java.util.List;
import java.util.UUID;
import org.hito.council.decision.DecisionRegister;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up the decision that a council's voting round produced, for display on the round's page. */
@Component
class RoundDecision {

    private final DecisionRegister register;
    private final DecisionViews views;

    RoundDecision(DecisionRegister register, DecisionViews views) {
        this.register = register;
        this.views = views;
    }

    /** Null if the round decided nothing, or if the current user may not see it. */
    public @Nullable DecisionView of(UUID round) {
        return register.all(List.of(round)).stream().findFirst().map(views::of).orElse(null);
    }
}

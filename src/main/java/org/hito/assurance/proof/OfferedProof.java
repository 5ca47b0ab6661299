package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.council.round.RoundList;
import org.springframework.stereotype.Component;

/** Decides whether a round's page shows the current user a link to its proof. Templates use it as {@code @offeredProof}. */
@Component("offeredProof")
public class OfferedProof {

    private final RoundList rounds;
    private final DecisionProofScope decisions;

    OfferedProof(RoundList rounds, DecisionProofScope decisions) {
        this.rounds = rounds;
        this.decisions = decisions;
    }

    public boolean ofDecision(UUID round) {
        return decisions.permission(rounds.get(round).item()).isGranted();
    }
}

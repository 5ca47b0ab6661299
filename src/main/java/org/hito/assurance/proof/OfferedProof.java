package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.council.round.RoundList;
import org.springframework.stereotype.Component;

/**
 * Decides whether the page of a vote shows the current user a link to its proof (a ZIP file that auditors verify offline).
 * Templates use it as {@code @offeredProof}.
 */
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

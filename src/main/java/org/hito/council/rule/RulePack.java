package org.hito.council.rule;

import java.util.Arrays;
import java.util.Optional;

/**
 * The built-in presets for a council's voting rule. Each constant holds one complete rule (quorum, majority and deadlines)
 * and is named after its source. No law requires a cluster council to use any of them.
 */
public enum RulePack {
    /** Hito's own choice: the Chamber's method defines no voting rule. */
    SIMPLE("simple", CouncilRule.SIMPLE),
    /**
     * Follows the Colombian Commercial Code for boards: quorum and majority are measured against all members, not those
     * present (art. 437); substitutes are allowed (art. 434); a written vote needs all members within a month (Law 222 of
     * 1995, art. 20).
     */
    COMMERCIAL_CODE_BOARDS(
            "commercial-code-boards",
            new CouncilRule(
                    "commercial-code-boards",
                    Share.HALF,
                    QuorumBy.PRESENCE,
                    true,
                    null,
                    Share.HALF,
                    ThresholdBase.SEATS,
                    0,
                    null,
                    false,
                    true,
                    BallotsShown.AT_ONCE,
                    20,
                    5,
                    false,
                    WaivedBy.BODY));

    private final String id;
    private final CouncilRule rule;

    RulePack(String id, CouncilRule rule) {
        this.id = id;
        this.rule = rule;
    }

    public String id() {
        return id;
    }

    public CouncilRule rule() {
        return rule;
    }

    public static Optional<RulePack> find(String id) {
        return Arrays.stream(values()).filter(pack -> pack.id.equals(id)).findFirst();
    }
}

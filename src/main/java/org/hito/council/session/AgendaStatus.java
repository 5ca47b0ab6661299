package org.hito.council.session;

import java.util.List;
import org.hito.council.rule.Outcome;
import org.jspecify.annotations.Nullable;

/** The status of an agenda item. */
public enum AgendaStatus {
    WAITING,
    OPEN,
    DECIDED,
    /** Too few seats were present; the matter stays pending and may be called again. */
    NO_QUORUM,
    LEFT_OUT;

    /**
     * The key of an agenda item's status badge.
     *
     * @param heard the item is for information only
     * @param chosen the winners of a decided choice, or null
     */
    public String badge(boolean heard, @Nullable Outcome outcome, @Nullable List<String> chosen) {
        return switch (this) {
            case WAITING -> "TO_COME";
            case OPEN -> heard ? "UNDER_WAY" : "BEING_VOTED";
            case DECIDED -> heard ? "HEARD" : decided(outcome, chosen);
            case NO_QUORUM, LEFT_OUT -> name();
        };
    }

    private static String decided(@Nullable Outcome outcome, @Nullable List<String> chosen) {
        if (chosen != null) {
            return chosen.isEmpty() ? "NOT_CHOSEN" : "CHOSEN";
        }
        return outcome == null ? "DECIDED" : outcome.name();
    }
}

package org.hito.council.session.process;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The form for a show of hands: one row per present seat that has not voted. {@link HandReasons} decides which rows get the
 * shared reasons, conditions and steps.
 *
 * @param everybody the vote of all rows that are left empty, or null
 * @param steps {@code BallotSteps} adds them to the deployed form
 * @param adopt {@code AdoptedConditions} adds it
 * @param sharedBy the indexes of the rows that are ticked for the shared answers
 */
record ShowOfHandsForm(
        @Nullable String everybody,
        @Nullable List<Hand> hands,
        @Nullable String grounds,
        @Nullable List<Row> conditions,
        @Nullable JsonNode steps,
        @Nullable List<String> sharedBy,
        @Nullable JsonNode adopt) {

    /** A row that was not sent is empty. */
    Hand hand(int row) {
        return hands != null && row < hands.size() ? hands.get(row) : new Hand(null, null, null, null, null, null);
    }

    /**
     * @param vote a vote, or the number of an option in a single choice; null for the common vote
     * @param chosen numbers of options, if more than one is chosen
     */
    public record Hand(
            @Nullable String name,
            @Nullable String vote,
            @Nullable List<String> chosen,
            @Nullable String grounds,
            @Nullable List<Row> conditions,
            @Nullable JsonNode steps) {

        /** The row's vote or options as one string, or null. */
        @Nullable
        String noted() {
            return chosen == null || chosen.isEmpty() ? vote : String.join(SEVERAL, chosen);
        }
    }

    /** The separator between option numbers. */
    static final String SEVERAL = ",";

    public record Row(String text, LocalDate due) {}
}

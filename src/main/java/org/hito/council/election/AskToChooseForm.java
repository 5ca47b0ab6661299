package org.hito.council.election;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.rule.ChosenBy;
import org.hito.council.rule.Tie;
import org.jspecify.annotations.Nullable;

/**
 * What a body is asked to choose.
 *
 * @param candidates ids of seats, for the chair
 * @param from first day on which whoever is elected chairs
 * @param options for anything else
 * @param ballot open if it is left out
 */
public record AskToChooseForm(
        String title,
        String text,
        About about,
        @Nullable List<String> candidates,
        @Nullable LocalDate from,
        @Nullable List<Option> options,
        @Nullable Integer places,
        ChosenBy by,
        Tie tie,
        Way way,
        @Nullable BallotKind ballot) {

    public enum About {
        CHAIR,
        OTHER
    }

    public enum Way {
        SESSION,
        WRITING
    }

    public enum BallotKind {
        OPEN,
        SECRET
    }

    public record Option(String name, @Nullable String note) {}
}

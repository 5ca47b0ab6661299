package org.hito.council.election;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.rule.TieBreak;
import org.hito.council.rule.WinningRule;
import org.jspecify.annotations.Nullable;

/**
 * The form that sets up an election or a choice among options.
 *
 * @param candidates ids of seats, for the election of a chair
 * @param from the elected chair's first day
 * @param options for any other choice
 * @param projects ids of shared projects, for a vote on priorities
 * @param sum the pesos to share among them
 * @param by not asked for priorities
 * @param ballot open by default
 */
record AskToChooseForm(
        String title,
        String text,
        About about,
        @Nullable List<String> candidates,
        @Nullable LocalDate from,
        @Nullable List<Option> options,
        @Nullable Integer places,
        @Nullable List<String> projects,
        @Nullable Long sum,
        @Nullable WinningRule by,
        TieBreak tie,
        Way way,
        @Nullable BallotKind ballot) {

    public enum About {
        CHAIR,
        OTHER,
        PROJECTS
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

package org.hito.council.round.web;

import java.util.List;
import java.util.stream.IntStream;
import org.hito.council.item.Item;
import org.hito.council.round.Ballot;
import org.hito.council.round.Round;
import org.hito.council.round.process.ChooseAmongForm;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Priorities;
import org.jspecify.annotations.Nullable;

/** Builds the view of an election's or choice's options and counts for one user. */
public final class ChoiceViews {

    private ChoiceViews() {}

    /**
     * Notes on the options are hidden from a user with a conflict of interest, like the documents.
     *
     * @param sealed whether the count is hidden from the user
     */
    public static RoundView.@Nullable ChoiceView of(Round round, boolean documentsRestricted, boolean sealed) {
        ChoiceCount count = round.choice();
        if (count == null) {
            return null;
        }
        Choice choice = count.choice();
        Priorities decided =
                round.end().outcome() == null ? null : count.result().priorities();
        return new RoundView.ChoiceView(
                IntStream.rangeClosed(1, choice.options().size())
                        .mapToObj(it -> new RoundView.OptionView(
                                it,
                                choice.option(it).name(),
                                documentsRestricted ? null : choice.option(it).note(),
                                sealed ? null : count.result().votes().get(it - 1),
                                round.end().outcome() != null && count.isChosen(it),
                                count.withdrawn().contains(it),
                                choice.option(it).project(),
                                choice.option(it).amount(),
                                decided == null ? null : decided.rank(it).place(),
                                decided == null ? null : decided.rank(it).standing()))
                        .toList(),
                choice.places(),
                choice.by(),
                choice.tie(),
                choice.chairFrom(),
                choice.sum(),
                decided == null ? null : decided.used(),
                decided == null ? null : decided.left());
    }

    /** Builds the view before any vote. */
    public static RoundView.@Nullable ChoiceView of(Item item, List<Integer> ineligible, boolean documentsRestricted) {
        Choice choice = item.choice();
        return choice == null
                ? null
                : new RoundView.ChoiceView(
                        IntStream.rangeClosed(1, choice.options().size())
                                .mapToObj(it -> new RoundView.OptionView(
                                        it,
                                        choice.option(it).name(),
                                        documentsRestricted
                                                ? null
                                                : choice.option(it).note(),
                                        null,
                                        false,
                                        ineligible.contains(it),
                                        choice.option(it).project(),
                                        choice.option(it).amount(),
                                        null,
                                        null))
                                .toList(),
                        choice.places(),
                        choice.by(),
                        choice.tie(),
                        choice.chairFrom(),
                        choice.sum(),
                        null,
                        null);
    }

    static @Nullable List<String> names(Round round, Ballot ballot) {
        Choice choice = round.item().choice();
        return choice == null ? null : choice.names(ballot.chosen());
    }

    /** Returns the marked options as form values. */
    static List<String> marked(Ballot ballot) {
        return ballot.chosen().isEmpty()
                ? List.of(ChooseAmongForm.BLANK)
                : ballot.chosen().stream().map(String::valueOf).toList();
    }
}

package org.hito.council.round.web;

import java.util.List;
import java.util.stream.IntStream;
import org.hito.council.item.Item;
import org.hito.council.round.Ballot;
import org.hito.council.round.Round;
import org.hito.council.round.process.ChooseAmongForm;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.jspecify.annotations.Nullable;

/** What is chosen among, as one reader may see it. */
public final class ChoiceViews {

    private ChoiceViews() {}

    /**
     * What was written about an option is closed to whoever has a conflict of interest, as the papers are.
     *
     * @param sealed whether the count is kept from the reader
     */
    public static RoundView.@Nullable ChoiceView of(Round round, boolean papersClosed, boolean sealed) {
        ChoiceCount count = round.choice();
        if (count == null) {
            return null;
        }
        Choice choice = count.choice();
        return new RoundView.ChoiceView(
                IntStream.rangeClosed(1, choice.options().size())
                        .mapToObj(it -> new RoundView.OptionView(
                                it,
                                choice.option(it).name(),
                                papersClosed ? null : choice.option(it).note(),
                                sealed ? null : count.result().votes().get(it - 1),
                                !round.open() && count.isChosen(it),
                                count.withdrawn().contains(it)))
                        .toList(),
                choice.places(),
                choice.by(),
                choice.tie(),
                choice.chairFrom());
    }

    /** Before anything is voted on it. */
    public static RoundView.@Nullable ChoiceView of(Item item, List<Integer> ineligible, boolean papersClosed) {
        Choice choice = item.choice();
        return choice == null
                ? null
                : new RoundView.ChoiceView(
                        IntStream.rangeClosed(1, choice.options().size())
                                .mapToObj(it -> new RoundView.OptionView(
                                        it,
                                        choice.option(it).name(),
                                        papersClosed ? null : choice.option(it).note(),
                                        null,
                                        false,
                                        ineligible.contains(it)))
                                .toList(),
                        choice.places(),
                        choice.by(),
                        choice.tie(),
                        choice.chairFrom());
    }

    static @Nullable List<String> names(Round round, Ballot ballot) {
        Choice choice = round.item().choice();
        return choice == null ? null : choice.names(ballot.chosen());
    }

    /** As the form of the ballot takes it. */
    static List<String> marked(Ballot ballot) {
        return ballot.chosen().isEmpty()
                ? List.of(ChooseAmongForm.BLANK)
                : ballot.chosen().stream().map(String::valueOf).toList();
    }
}

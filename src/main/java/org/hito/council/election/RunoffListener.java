package org.hito.council.election;

import java.util.List;
import java.util.stream.IntStream;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.Question;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.ChoicePolicy.Result;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Creates a runoff vote when a tie in a council's election leaves places unfilled. The runoff offers all options that
 * were not chosen, and waits for the agenda of the next session.
 */
@Component
class RunoffListener {

    private final RoundList rounds;
    private final OpenItem openItem;
    private final Bodies bodies;

    RunoffListener(RoundList rounds, OpenItem openItem, Bodies bodies) {
        this.rounds = rounds;
        this.openItem = openItem;
        this.bodies = bodies;
    }

    @EventListener
    void on(RoundClosed event) {
        Round round = rounds.get(event.round());
        ChoiceCount count = round.choice();
        if (count != null && !count.result().tied().isEmpty()) {
            openItem.execute(runoff(round.item(), count.choice(), count.result()));
        }
    }

    private Question runoff(Item item, Choice choice, Result result) {
        List<Choice.Option> left = IntStream.rangeClosed(1, choice.options().size())
                .filter(it -> !result.chosen().contains(it))
                .mapToObj(choice::option)
                .toList();
        int places = choice.places() - result.chosen().size();
        return new Question(
                item.body(),
                item.kind(),
                item.initiative(),
                item.phase(),
                item.project(),
                item.submission() + 1,
                item.title(),
                item.text(),
                item.papers(),
                item.parties(),
                item.submitter(),
                result.chosen().isEmpty() ? item.id() : null,
                new Choice(left, places, choice.by(), choice.tie(), choice.chairFrom()),
                item.secret() && bodies.get(item.body()).rule().secretBallot(),
                true);
    }
}

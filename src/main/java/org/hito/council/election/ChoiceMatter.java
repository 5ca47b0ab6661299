package org.hito.council.election;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.council.body.Bodies;
import org.hito.council.body.ElectedChairTerms;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundList;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.round.roll.ChairCandidates;
import org.hito.council.round.roll.EligibleOptions;
import org.hito.council.round.roll.ProjectCandidates;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.ChoicePolicy.Result;
import org.hito.council.rule.Priorities;
import org.hito.council.rule.Priorities.Standing;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Applies an election. A chair's term never starts before the next day, so the chair who opened a session also closes it.
 * If a tie leaves places or money over, a runoff among the other options waits for the next session.
 */
@Component
class ChoiceMatter implements MatterHandler {

    private final RoundList rounds;
    private final OpenItem openItem;
    private final Bodies bodies;
    private final ElectedChairTerms electedChairTerms;
    private final CommunityCalendar calendar;
    private final ChairCandidates candidates;
    private final ProjectCandidates projects;
    private final EligibleOptions options;

    ChoiceMatter(
            RoundList rounds,
            OpenItem openItem,
            Bodies bodies,
            ElectedChairTerms electedChairTerms,
            CommunityCalendar calendar,
            ChairCandidates candidates,
            ProjectCandidates projects,
            EligibleOptions options) {
        this.rounds = rounds;
        this.openItem = openItem;
        this.bodies = bodies;
        this.electedChairTerms = electedChairTerms;
        this.calendar = calendar;
        this.candidates = candidates;
        this.projects = projects;
        this.options = options;
    }

    @Override
    public MatterType type() {
        return MatterType.CHOICE;
    }

    @Override
    public void decided(RoundClosed event) {
        ChoiceCount count = rounds.get(event.round()).choice();
        if (count == null) {
            return;
        }
        count.chair(calendar.today())
                .ifPresent(it -> candidates
                        .seatOf(event.item(), it.candidate())
                        .ifPresent(seat -> electedChairTerms.execute(seat, it.from(), event.round())));
        Priorities priorities = count.result().priorities();
        if (priorities != null) {
            for (int option : priorities.options(it -> it != Standing.WITHDRAWN)) {
                UUID project =
                        Objects.requireNonNull(count.choice().option(option).project());
                projects.ranked(event.item(), project, priorities.rank(option));
            }
        }
        if (!count.result().tied().isEmpty()) {
            openItem.execute(runoff(event.item(), count.choice(), count.result()));
        }
    }

    private Question runoff(Item item, Choice choice, Result result) {
        return Question.again(
                        item,
                        result.chosen().isEmpty() ? item.id() : null,
                        options.updated(item.body(), rest(choice, result)),
                        item.secret() && bodies.get(item.body()).rule().secretBallot())
                .atSessions();
    }

    private static Choice rest(Choice choice, Result result) {
        Priorities priorities = result.priorities();
        if (priorities != null) {
            List<Integer> undecided = priorities.options(Standing::undecided);
            return Choice.priorities(undecided.stream().map(choice::option).toList(), priorities.left(), choice.tie());
        }
        List<Choice.Option> left = IntStream.rangeClosed(1, choice.options().size())
                .filter(it -> !result.chosen().contains(it))
                .mapToObj(choice::option)
                .toList();
        int places = choice.places() - result.chosen().size();
        return new Choice(left, places, choice.by(), choice.tie(), choice.chairFrom(), null);
    }
}

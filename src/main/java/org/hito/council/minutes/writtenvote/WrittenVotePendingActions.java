package org.hito.council.minutes.writtenvote;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Lists, as pending actions, the written votes of the last 30 days for which the current user can have minutes generated. */
@Component
class WrittenVotePendingActions implements PendingActions {

    private static final Duration REMINDED = Duration.ofDays(30);

    private final WrittenVotes votes;
    private final ItemTitles titles;
    private final Clock clock;

    WrittenVotePendingActions(WrittenVotes votes, ItemTitles titles, Clock clock) {
        this.votes = votes;
        this.titles = titles;
        this.clock = clock;
    }

    @Override
    public List<PendingAction> mine() {
        Instant since = clock.instant().minus(REMINDED);
        return votes.waiting().stream()
                .filter(it -> it.end().at() != null && it.end().at().isAfter(since))
                .map(this::line)
                .toList();
    }

    private PendingAction line(Round vote) {
        return new PendingAction(
                "council.minutes.awaited.write",
                Map.of("title", titles.say(vote.item().title())),
                "/minutes#votes-title");
    }
}

package org.hito.council.agenda;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundList;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Alerts a council's chair to an open written vote that has lost too many voters to reach its quorum. Once the chair
 * closes it, the vote is repeated with the current members.
 */
@Component
class VotesWithoutQuorum implements PendingActions {

    /** The limit is Hito's own choice: more rounds than a council has open at a time. */
    private static final String OPEN = """
            SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item
            WHERE r.status = 'OPEN' AND NOT r.in_session AND i.body = ANY (?) ORDER BY r.deadline, r.id LIMIT 20
            """;

    private final JdbcClient jdbc;
    private final Bodies bodies;
    private final RoundList rounds;
    private final RoundContextLoader contextLoader;
    private final ItemTitles titles;
    private final CurrentUser currentUser;
    private final Commands commands;

    VotesWithoutQuorum(
            JdbcClient jdbc,
            Bodies bodies,
            RoundList rounds,
            RoundContextLoader contextLoader,
            ItemTitles titles,
            CurrentUser currentUser,
            Commands commands) {
        this.jdbc = jdbc;
        this.bodies = bodies;
        this.rounds = rounds;
        this.contextLoader = contextLoader;
        this.titles = titles;
        this.currentUser = currentUser;
        this.commands = commands;
    }

    @Override
    public List<PendingAction> mine() {
        Set<UUID> chaired = bodies.chairedBy(currentUser.person());
        return chaired.isEmpty()
                ? List.of()
                : rounds
                        .all(jdbc.sql(OPEN)
                                .param(chaired.toArray(UUID[]::new))
                                .query(UUID.class)
                                .list())
                        .stream()
                        .filter(it -> it.quorumIsOutOfReach() && mayClose(it))
                        .map(it -> new PendingAction(
                                "council.round.without-quorum.awaited",
                                Map.of("title", titles.say(it.item().title())),
                                "/rounds/" + it.id()))
                        .toList();
    }

    private boolean mayClose(Round round) {
        return commands.permits(CloseRound.class, contextLoader.context(round));
    }
}

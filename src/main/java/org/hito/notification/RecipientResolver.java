package org.hito.notification;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.HoldersOfRoles;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.initiative.Team;
import org.springframework.stereotype.Component;

/**
 * Finds the people to notify: the current holders of a role such as director, an initiative's team, or the voters in a
 * council vote.
 */
@Component
class RecipientResolver {

    private final Team team;
    private final HoldersOfRoles holders;

    RecipientResolver(Team team, HoldersOfRoles holders) {
        this.team = team;
        this.holders = holders;
    }

    /**
     * @param keys in the format of a task's audience: {@code director@<initiative>}, {@code chair@<body>},
     *     {@code owner@<person>}
     */
    Set<UUID> of(List<String> keys) {
        return holders.of(keys);
    }

    Set<UUID> team(UUID initiative) {
        return team.of(initiative).stream().map(Team.Member::person).collect(Collectors.toSet());
    }

    /** The seat holders and substitutes on the list of voters. */
    static Set<UUID> roll(Round round) {
        return people(round.roll().stream());
    }

    /** Those who were asked to vote, and are not recused. */
    static Set<UUID> voters(Round round) {
        return people(round.roll().stream().filter(it -> it.recusal() == null));
    }

    /** Those who may vote and have not. */
    static Set<UUID> awaited(Round round) {
        return people(round.roll().stream().filter(RollSeat::awaited));
    }

    private static Set<UUID> people(Stream<RollSeat> seats) {
        return seats.flatMap(it -> it.representatives().stream()).collect(Collectors.toSet());
    }
}

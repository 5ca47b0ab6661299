package org.hito.council.decision;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.springframework.stereotype.Component;

/**
 * Looks up the winning candidates or options of elections and choices, which are shown in place of an outcome such as
 * "approved".
 */
@Component
public class ElectionWinners {

    private final RoundList rounds;

    ElectionWinners(RoundList rounds) {
        this.rounds = rounds;
    }

    /** Returns the names of the winners by decision. Yes-or-no decisions are left out. */
    public Map<UUID, List<String>> all(Collection<Decision> decisions) {
        List<UUID> choices =
                decisions.stream().filter(Decision::choosing).map(Decision::id).toList();
        Map<UUID, List<String>> chosen = new HashMap<>();
        for (Round round : choices.isEmpty() ? List.<Round>of() : rounds.all(choices)) {
            List<String> names = round.chosen();
            if (names != null) {
                chosen.put(round.id(), names);
            }
        }
        return chosen;
    }
}

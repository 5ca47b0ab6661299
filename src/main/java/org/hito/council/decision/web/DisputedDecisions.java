package org.hito.council.decision.web;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.council.decision.Decision;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.recordedvote.DisputeView;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Works out what depends on the disputed votes of listed decisions. Few have any, and only their rounds are loaded. */
@Component
class DisputedDecisions {

    private final RoundList rounds;
    private final MessageSource texts;

    DisputedDecisions(RoundList rounds, MessageSource texts) {
        this.rounds = rounds;
        this.texts = texts;
    }

    /** By decision id; undisputed ones are left out. */
    Map<UUID, DisputeView> of(Collection<Decision> decisions) {
        Map<UUID, DisputeView> disputes = new HashMap<>();
        for (Round round : rounds.all(decisions.stream()
                .filter(it -> it.disputed() > 0)
                .map(Decision::id)
                .toList())) {
            disputes.computeIfAbsent(round.id(), id -> DisputeView.of(round, texts));
        }
        return disputes;
    }
}

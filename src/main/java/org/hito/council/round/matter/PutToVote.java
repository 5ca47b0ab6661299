package org.hito.council.round.matter;

import java.util.UUID;
import org.hito.council.item.Question;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundProcess;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Submits a standalone matter, for which no other process waits, and starts a written vote on it. */
@Component
public class PutToVote {

    private final OpenItem openItem;
    private final RoundProcess process;

    PutToVote(OpenItem openItem, RoundProcess process) {
        this.openItem = openItem;
        this.process = process;
    }

    /** @return the matter's id; {@link RoundClosed} reports the decision */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID execute(Question question) {
        UUID item = openItem.execute(question);
        process.begin(item, question.initiative());
        return item;
    }
}

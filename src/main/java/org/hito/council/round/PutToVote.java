package org.hito.council.round;

import java.util.UUID;
import org.hito.council.item.Question;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Submits a standalone matter, for which no other process waits, and starts a written vote on it. */
@Component
public class PutToVote {

    private final OpenItem openItem;
    private final RoundProcess token;

    PutToVote(OpenItem openItem, RoundProcess token) {
        this.openItem = openItem;
        this.token = token;
    }

    /** @return the matter's id; {@link RoundClosed} reports the decision */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID execute(Question question) {
        UUID item = openItem.execute(question);
        token.begin(item, question.initiative());
        return item;
    }
}

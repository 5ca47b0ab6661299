package org.hito.creation.direction;

import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.PassDirection;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The director is back: by somebody's word, or because the last day is over. */
@Component
public class EndStandIn {

    private final Naming naming;
    private final HandOver handOver;
    private final PassDirection direction;
    private final Initiatives initiatives;
    private final TransactionTemplate transaction;

    EndStandIn(
            Naming naming,
            HandOver handOver,
            PassDirection direction,
            Initiatives initiatives,
            TransactionTemplate transaction) {
        this.naming = naming;
        this.handOver = handOver;
        this.direction = direction;
        this.initiatives = initiatives;
        this.transaction = transaction;
    }

    @Transactional
    public void execute(UUID id, String grounds) {
        Initiative initiative = naming.visible(id);
        naming.permissionToEnd(initiative).require();
        handOver.back(initiative, grounds);
    }

    /** Ends those whose last day is over, each by itself. */
    public void over() {
        direction
                .over()
                .forEach(id -> transaction.executeWithoutResult(status -> handOver.back(initiatives.get(id), null)));
    }
}

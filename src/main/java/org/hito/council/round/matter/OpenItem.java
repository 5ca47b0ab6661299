package org.hito.council.round.matter;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RoundWriter;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Submits a matter to a council body for a decision. The matter's id is the business key of the process that opens its
 * voting rounds.
 */
@Component
public class OpenItem {

    private final RoundWriter writer;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;

    OpenItem(RoundWriter writer, CouncilAuditWriter auditLog, Clock clock) {
        this.writer = writer;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public UUID execute(Question question) {
        return submit(question).id();
    }

    /** Submits the matter and returns it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Item submit(Question question) {
        UUID id = UUID.randomUUID();
        Item item = new Item(
                id,
                question.body(),
                question.type(),
                Objects.requireNonNullElse(question.subject(), id),
                question.initiative(),
                question.phase(),
                question.type() == MatterType.PROJECT ? question.subject() : null,
                question.submission(),
                question.title(),
                question.text(),
                List.copyOf(question.papers()),
                List.copyOf(question.parties()),
                question.submitter(),
                clock.instant(),
                question.supersedes(),
                question.choice(),
                question.secret());
        writer.add(item, question.onlyInSession());
        auditLog.submitted(item, question.onlyInSession());
        return item;
    }
}

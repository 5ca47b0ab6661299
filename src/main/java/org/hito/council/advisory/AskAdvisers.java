package org.hito.council.advisory;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Starts a consultation in which all current members of an advisory council are asked for their opinion. Its id is the
 * business key of the process {@code advisory-opinion}.
 */
@Component
public class AskAdvisers {

    private final OpinionTable table;
    private final Bodies bodies;
    private final OpinionAuditWriter auditLog;
    private final Clock clock;

    AskAdvisers(OpinionTable table, Bodies bodies, OpinionAuditWriter auditLog, Clock clock) {
        this.table = table;
        this.bodies = bodies;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** @return empty if all seats are vacant, in which case no consultation starts */
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<UUID> execute(AdviceQuestion question) {
        List<Adviser> advisers = bodies.seats(question.body()).stream()
                .flatMap(seat -> Optional.ofNullable(seat.holder())
                        .map(person ->
                                new Adviser(seat.id(), seat.ordinal(), person, seat.institution(), seat.post(), null))
                        .stream())
                .toList();
        if (advisers.isEmpty()) {
            return Optional.empty();
        }
        OpinionRequest request = new OpinionRequest(
                UUID.randomUUID(),
                question.body(),
                question.initiative(),
                question.phase(),
                question.project(),
                question.title(),
                question.text(),
                List.copyOf(question.papers()),
                clock.instant(),
                question.deadline(),
                null,
                advisers);
        table.add(request);
        auditLog.asked(request);
        return Optional.of(request.id());
    }
}

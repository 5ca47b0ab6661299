package org.hito.firms.question;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeClosed;
import org.hito.platform.NotFound;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** What firms were asked and have not answered, and how such a question ends. */
@Component
public class FirmQuestions {

    private final FirmQuestionTable table;
    private final InitiativeAccess access;
    private final FirmCalls calls;
    private final Clock clock;

    FirmQuestions(FirmQuestionTable table, InitiativeAccess access, FirmCalls calls, Clock clock) {
        this.table = table;
        this.access = access;
        this.calls = calls;
        this.clock = clock;
    }

    /** About what firms need, the oldest first; who has not answered an invitation stands on the page of the encounter. */
    public List<FirmQuestion> open(UUID initiative) {
        access.atWork(initiative);
        return table.open(initiative).stream()
                .filter(it -> it.encounter() == null)
                .toList();
    }

    /** For whoever does the task of calling, which is checked by the inbox. */
    public FirmQuestion ofTask(UUID id) {
        return table.find(id).orElseThrow(FirmQuestions::unknown);
    }

    /** The same for several tasks. */
    public List<FirmQuestion> ofTasks(Collection<UUID> ids) {
        return table.all(ids);
    }

    /** Its own task is done. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void settled(UUID id) {
        table.close(id, clock.instant());
    }

    /** The team knows it from elsewhere: nobody has to be asked any more. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void overtaken(UUID answer) {
        table.ofAnswer(answer)
                .filter(it -> table.close(it.id(), clock.instant()))
                .ifPresent(calls::stop);
    }

    /** The unanswered questions about an encounter. */
    public List<FirmQuestion> openAbout(UUID encounter) {
        return table.openAbout(encounter);
    }

    /** What is asked on an amount due and waits for an answer. */
    public List<FirmQuestion> openOn(UUID subject) {
        return table.on(subject).stream().filter(it -> it.closedAt() == null).toList();
    }

    /** All that was asked on an amount due, the last first; for whoever sees it. */
    public List<FirmQuestion> allOn(UUID subject) {
        return table.on(subject);
    }

    /** When the firm was last written to about a need, for whoever reads the need. */
    public Optional<Instant> writtenOn(UUID subject) {
        return table.on(subject).stream().map(FirmQuestion::askedAt).findFirst();
    }

    /** Nobody wants to know any more. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void droppedOn(UUID subject) {
        openOn(subject).forEach(it -> {
            table.close(it.id(), clock.instant());
            calls.stop(it);
        });
    }

    /** The same of one firm. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<FirmQuestion> dropped(UUID encounter, UUID firm) {
        return dropped(table.openAbout(encounter).stream()
                .filter(it -> it.firm().id().equals(firm))
                .toList());
    }

    /** What is asked about an encounter and nobody waits for any more; its address still shows how things stand. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<FirmQuestion> dropped(UUID encounter) {
        return dropped(table.openAbout(encounter));
    }

    private List<FirmQuestion> dropped(List<FirmQuestion> open) {
        open.forEach(it -> {
            table.close(it.id(), clock.instant());
            calls.stop(it);
        });
        return open;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        table.open(event.initiative()).forEach(it -> {
            table.close(it.id(), clock.instant());
            calls.stop(it);
        });
    }

    private static NotFound unknown() {
        return new NotFound("problem.question-not-found");
    }
}

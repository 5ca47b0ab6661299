package org.hito.firms.question;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.problem.NotFound;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Reads and closes the questions sent to firms. */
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

    /** Returns the open questions, oldest first. Questions about firm events are listed on the event's page instead. */
    public List<FirmQuestion> open(UUID initiative) {
        access.requireWorkAccess(initiative);
        return table.open(initiative).stream()
                .filter(it -> it.encounter() == null)
                .toList();
    }

    /** Loads the question of a task to call. The task list has already checked access. */
    public FirmQuestion ofTask(UUID id) {
        return table.find(id).orElseThrow(FirmQuestions::notFound);
    }

    /** The same for several tasks. */
    public List<FirmQuestion> ofTasks(Collection<UUID> ids) {
        return table.all(ids);
    }

    /** Closes a question whose task was completed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void close(UUID id) {
        table.close(id, clock.instant());
    }

    /** Closes a question that no longer needs an answer, and ends its task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void cancel(UUID id) {
        table.find(id).filter(it -> table.close(id, clock.instant())).ifPresent(calls::stop);
    }

    /** Closes the outcome question of an answer, because the team learned the outcome another way. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void closeOutcomeQuestion(UUID answer) {
        table.ofAnswer(answer)
                .filter(it -> table.close(it.id(), clock.instant()))
                .ifPresent(calls::stop);
    }

    /** The unanswered questions about a firm event. */
    public List<FirmQuestion> openAbout(UUID firmEvent) {
        return table.openAbout(firmEvent);
    }

    /** Returns the open questions about a charge. */
    public List<FirmQuestion> openOn(UUID subject) {
        return table.aboutSubject(subject).stream()
                .filter(it -> it.closedAt() == null)
                .toList();
    }

    /** Returns all questions about a charge, newest first. The caller has checked access to the charge. */
    public List<FirmQuestion> allOn(UUID subject) {
        return table.aboutSubject(subject);
    }

    /** Returns when the firm was last mailed about a need. The caller has checked access to the need. */
    public Optional<Instant> lastSentAt(UUID subject) {
        return table.aboutSubject(subject).stream().map(FirmQuestion::askedAt).findFirst();
    }

    /** Closes the open questions about a subject and ends their tasks. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void cancelAboutSubject(UUID subject) {
        openOn(subject).forEach(it -> {
            table.close(it.id(), clock.instant());
            calls.stop(it);
        });
    }

    /** Closes one firm's open questions about an event. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<FirmQuestion> cancelAboutEvent(UUID firmEvent, UUID firm) {
        return cancelAboutEvent(table.openAbout(firmEvent).stream()
                .filter(it -> it.firm().id().equals(firm))
                .toList());
    }

    /** Closes and returns the open questions about a firm event. Their links still show the current state. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<FirmQuestion> cancelAboutEvent(UUID firmEvent) {
        return cancelAboutEvent(table.openAbout(firmEvent));
    }

    private List<FirmQuestion> cancelAboutEvent(List<FirmQuestion> open) {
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

    private static NotFound notFound() {
        return new NotFound("problem.question-not-found");
    }
}

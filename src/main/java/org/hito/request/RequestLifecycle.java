package org.hito.request;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.engine.StartableProcess;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.hito.workflow.task.answer.AnswerHistory;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Updates the status of a {@link Request} (a run of a chamber-defined process) when its process or its initiative changes. */
@Component
class RequestLifecycle {

    /** The language in which models are drawn. */
    static final Locale MODEL_LANGUAGE = Locale.forLanguageTag("es");

    private final RequestTable table;
    private final RequestVotes votes;
    private final Processes processes;
    private final Models models;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final Clock clock;
    private final Reviews reviews;
    private final RequesterNotifier notifier;

    RequestLifecycle(
            RequestTable table,
            RequestVotes votes,
            Processes processes,
            Models models,
            FormEntries entries,
            DeployedForms forms,
            Clock clock,
            Reviews reviews,
            RequesterNotifier notifier) {
        this.table = table;
        this.votes = votes;
        this.processes = processes;
        this.models = models;
        this.entries = entries;
        this.forms = forms;
        this.clock = clock;
        this.reviews = reviews;
        this.notifier = notifier;
    }

    /** False if it was cancelled already. The row changes first, so that the end of the process is no outcome. */
    boolean cancel(Request request, @Nullable String grounds) {
        boolean cancelled = table.cancel(request.id(), grounds, now());
        processes.end(request.type(), List.of(request.id().toString()));
        return cancelled;
    }

    @EventListener
    void on(StartableProcess.Ended event) {
        String end = event.endEvent();
        table.ofProcess(event.businessKey()).ifPresent(request -> {
            Function<Locale, String> label =
                    language -> end == null ? "" : models.labelIn(request.definition(), end, language);
            String outcome = label.apply(MODEL_LANGUAGE);
            if (table.end(request.id(), end, outcome, now())) {
                // Another branch may have ended the process while the council was still voting.
                votes.withdraw(request, outcome);
                notifier.ended(table.find(request.id()).orElseThrow(), outcome, label);
            }
        });
    }

    @EventListener
    void on(TaskSubmitted event) {
        TaskRow task = event.task();
        if (TaskAssignment.isOwn(task.process())) {
            table.ofProcess(task.businessKey()).ifPresent(this::answered);
        }
    }

    /** A request is named after the current answers to its start form. */
    private void answered(Request request) {
        List<FormEntry> all = entries.about(request.id().toString());
        AnswerHistory history = reviews.history(all);
        FormEntry start = all.get(0);
        history.current(start.form())
                .flatMap(it -> RequestSubject.of(
                        forms.in(start.deployment(), start.form()).schema(), it))
                .filter(it -> !it.equals(request.subject()))
                .ifPresent(it -> table.changeSubject(request.id(), it));
        notifier.changed(request, history.replacedByNewest());
    }

    @EventListener
    void on(InitiativeClosed event) {
        table.openIn(event.initiative()).forEach(it -> cancel(it, null));
    }

    @EventListener
    void on(InitiativeHeld event) {
        table.openIn(event.initiative())
                .forEach(it -> processes.suspendAll(it.type(), it.id().toString()));
    }

    @EventListener
    void on(InitiativeResumed event) {
        table.openIn(event.initiative())
                .forEach(it -> processes.activateAll(it.type(), it.id().toString()));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MICROS);
    }
}

package org.hito.creation.revision;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Applies the council's decision, a recall or the closing of the initiative to its open revision. */
@Component
class RevisionMatter implements Recallable {

    private final RevisionTable table;
    private final RevisionSubmissions submissions;
    private final RevisionWriter writer;
    private final Initiatives initiatives;
    private final InitiativeLocks locks;
    private final DirectorTodos todos;
    private final ApplicationEventPublisher events;
    private final MessageSource messages;
    private final Clock clock;

    RevisionMatter(
            RevisionTable table,
            RevisionSubmissions submissions,
            RevisionWriter writer,
            Initiatives initiatives,
            InitiativeLocks locks,
            DirectorTodos todos,
            ApplicationEventPublisher events,
            MessageSource messages,
            Clock clock) {
        this.table = table;
        this.submissions = submissions;
        this.writer = writer;
        this.initiatives = initiatives;
        this.locks = locks;
        this.todos = todos;
        this.events = events;
        this.messages = messages;
        this.clock = clock;
    }

    /** A revision passes to the next director. */
    @Override
    public UUID recaller(Item item) {
        return initiatives.get(Objects.requireNonNull(item.initiative())).directing();
    }

    @Override
    public boolean isRecallableAfterLapse() {
        return true;
    }

    @Override
    public void recalled(Item item, String grounds) {
        lockSubmitted(item.id())
                .ifPresent(it -> writer.save(
                        it.withStatus(RevisionStatus.DRAFT, clock.instant()), CreationAuditEvents.REVISION_RECALLED));
    }

    @Override
    public MatterType type() {
        return MatterType.STRATEGY_REVISION;
    }

    @Override
    public void decided(RoundClosed event) {
        lockSubmitted(event.item().id())
                .ifPresent(it -> decided(it.withStatus(RevisionStatus.of(event.outcome()), event.at()), event));
    }

    @EventListener
    void on(InitiativeClosed event) {
        table.open(event.initiative())
                .ifPresent(it -> writer.save(
                        it.withStatus(RevisionStatus.DISCARDED, clock.instant()), CreationAuditEvents.REVISION_ENDED));
    }

    private Optional<StrategyRevision> lockSubmitted(UUID item) {
        return table.ofItem(item)
                .flatMap(it -> {
                    locks.lock(it.initiative());
                    return table.ofItem(item);
                })
                .filter(it -> it.status() == RevisionStatus.SUBMITTED);
    }

    private void decided(StrategyRevision revision, RoundClosed event) {
        if (revision.status().approved()) {
            writer.save(revision, CreationAuditEvents.REVISION_APPROVED);
            announce(revision);
        } else if (revision.status() == RevisionStatus.RETURNED) {
            writer.save(revision, CreationAuditEvents.REVISION_RETURNED);
            String title = messages.getMessage(
                    "revision.todo.returned", new Object[] {revision.number()}, LocaleContextHolder.getLocale());
            todos.raise(RevisionWriter.returnedTodo(revision), revision.initiative(), title, event.reasons());
        } else {
            writer.save(revision, CreationAuditEvents.REVISION_REJECTED);
        }
    }

    private void announce(StrategyRevision revision) {
        List<RevisionContent.Step> steps = submissions.of(revision).stream()
                .filter(it -> it.item().equals(revision.item()))
                .flatMap(it -> submissions.content(it).stream())
                .flatMap(it -> it.steps().stream())
                .toList();
        events.publishEvent(new StrategyRevised(
                revision.initiative(),
                revision.id(),
                steps.stream().collect(Collectors.toMap(RevisionContent.Step::form, RevisionContent.Step::before)),
                steps.stream().collect(Collectors.toMap(RevisionContent.Step::form, RevisionContent.Step::data))));
    }
}

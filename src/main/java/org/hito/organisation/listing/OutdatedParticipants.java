package org.hito.organisation.listing;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.organisation.merge.ParticipantRemoval;
import org.hito.organisation.register.FactsCorrector;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.teamwork.DirectorTodos;
import org.hito.workflow.teamwork.TodoCompleted;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Tells each director which participants differ from her newest lists. Up to Hito 0.6.0, a rework removed nobody, and a
 * changed row left the directory as it was. Those that are left out leave only when she completes the to-do.
 */
@Component
record OutdatedParticipants(
        FormEntries entries,
        Initiatives initiatives,
        ListedParticipants listed,
        ParticipantRegister register,
        FactsCorrector corrector,
        DirectorTodos todos,
        ParticipantRemoval removal,
        InitiativeLocks locks,
        CurrentUser currentUser,
        PlausibilityWarnings warnings,
        MessageSource messages)
        implements UpgradeStep {

    @Override
    public int number() {
        return 8;
    }

    @Override
    public List<Work> find() {
        List<String> forms =
                Stream.of(ParticipantList.values()).map(it -> it.form).toList();
        return Work.perInitiative(entries.initiativesThatRevised(forms), this::report);
    }

    private void report(UUID initiative) {
        if (initiatives.status(initiative) == InitiativeStatus.CLOSED) {
            return;
        }
        List<ListedAnswers> revised = revised(initiative);
        List<UUID> changed = revised.stream()
                .flatMap(it -> corrector.preview(initiative, it.factsChanges()).stream())
                .map(Organisation::id)
                .toList();
        String details = Stream.concat(
                        paragraph("actor.list.todo.left-out", leftOut(initiative, revised)),
                        paragraph("actor.list.todo.changed", participants(initiative, changed)))
                .collect(Collectors.joining("\n\n"));
        if (!details.isEmpty()) {
            todos.raise(key(initiative), initiative, message("actor.list.todo"), details);
        }
    }

    /** This is the only way to remove them once their step can no longer be corrected. */
    @EventListener
    void on(TodoCompleted event) {
        UUID initiative = event.initiative();
        if (!event.hasKey(key(initiative))) {
            return;
        }
        locks.lock(initiative);
        List<RegisteredParticipant> leaving = leftOut(initiative, revised(initiative));
        if (leaving.isEmpty()) {
            return;
        }
        if (!currentUser.person().equals(initiatives.get(initiative).directing())) {
            throw new NotAllowed("problem.left-out-director");
        }
        warnings.raise("PARTICIPANTS_REMOVED", names(leaving));
        leaving.forEach(it -> removal.leave(initiative, it.organisation(), message("actor.list.changed")));
    }

    private List<ListedAnswers> revised(UUID initiative) {
        List<FormEntry> stored = entries.of(initiative);
        return FormEntry.versions(stored).stream()
                .filter(it -> it.size() > 1 && ParticipantList.isIn(it.get(0).form()))
                .map(it -> listed.answers(initiative, stored, it.get(0), List.of()))
                .toList();
    }

    private List<RegisteredParticipant> leftOut(UUID initiative, List<ListedAnswers> revised) {
        return participants(
                initiative,
                revised.stream()
                        .flatMap(it -> listed.leftOut(initiative, it).stream())
                        .toList());
    }

    private List<RegisteredParticipant> participants(UUID initiative, List<UUID> organisations) {
        return register.of(initiative).stream()
                .filter(it -> organisations.contains(it.organisation()) && it.standing() != Standing.LEFT)
                .toList();
    }

    private Stream<String> paragraph(String key, List<RegisteredParticipant> participants) {
        return participants.isEmpty() ? Stream.empty() : Stream.of(message(key, names(participants)));
    }

    private static String names(List<RegisteredParticipant> participants) {
        return participants.stream().map(it -> it.actor().name()).collect(Collectors.joining("; "));
    }

    private static String key(UUID initiative) {
        return "participants differ " + initiative;
    }

    private String message(String key, Object... arguments) {
        Locale locale = LocaleContextHolder.getLocale();
        return messages.getMessage(key, arguments, locale);
    }
}

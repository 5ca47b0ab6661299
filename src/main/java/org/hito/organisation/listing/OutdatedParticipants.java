package org.hito.organisation.listing;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.FactsCorrector;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Tells each director which participants differ from her newest lists. Up to Hito 0.6.0, a rework removed nobody, and a
 * changed row left the directory as it was. The participants themselves do not change.
 */
@Component
record OutdatedParticipants(
        FormEntries entries,
        Initiatives initiatives,
        ListedParticipants listed,
        ParticipantRegister register,
        FactsCorrector corrector,
        DirectorTodos todos,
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
        List<FormEntry> stored = entries.of(initiative);
        List<ListedAnswers> revised = FormEntry.versions(stored).stream()
                .filter(it -> it.size() > 1 && ParticipantList.isIn(it.get(0).form()))
                .map(it -> listed.answers(initiative, stored, it.get(0), List.of()))
                .toList();
        List<UUID> leftOut = revised.stream()
                .flatMap(it -> listed.leftOut(initiative, it).stream())
                .toList();
        List<UUID> changed = revised.stream()
                .flatMap(it -> corrector.preview(initiative, it.factsChanges()).stream())
                .map(Organisation::id)
                .toList();
        List<RegisteredParticipant> participants = register.of(initiative);
        String details = Stream.concat(
                        paragraph("actor.list.todo.left-out", participants, leftOut),
                        paragraph("actor.list.todo.changed", participants, changed))
                .collect(Collectors.joining("\n\n"));
        if (!details.isEmpty()) {
            todos.raise("participants differ " + initiative, initiative, message("actor.list.todo"), details);
        }
    }

    private Stream<String> paragraph(String key, List<RegisteredParticipant> participants, List<UUID> named) {
        String names = participants.stream()
                .filter(it -> named.contains(it.organisation()) && it.standing() != Standing.LEFT)
                .map(it -> it.actor().name())
                .collect(Collectors.joining("; "));
        return names.isEmpty() ? Stream.empty() : Stream.of(message(key, names));
    }

    private String message(String key, Object... arguments) {
        Locale locale = LocaleContextHolder.getLocale();
        return messages.getMessage(key, arguments, locale);
    }
}

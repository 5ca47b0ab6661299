package org.hito.organisation.listing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.form.ListIds;
import org.hito.organisation.listing.ParticipantList.Row;
import org.hito.organisation.merge.ParticipantRemoval;
import org.hito.organisation.register.FactsChange;
import org.hito.organisation.register.FactsCorrector;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes the participants what they would be if a step's new answers had been its first. The handlers of the forms in
 * {@link ParticipantList} call it, so a rework and a correction have the same effects.
 */
@Component
public class ListedParticipants {

    private final FormEntries entries;
    private final ParticipantRegister register;
    private final ParticipantRenamer renamer;
    private final FactsCorrector corrector;
    private final ParticipantRemoval removal;
    private final MessageSource messages;
    private final JsonMapper json;

    ListedParticipants(
            FormEntries entries,
            ParticipantRegister register,
            ParticipantRenamer renamer,
            FactsCorrector corrector,
            ParticipantRemoval removal,
            MessageSource messages,
            JsonMapper json) {
        this.entries = entries;
        this.register = register;
        this.renamer = renamer;
        this.corrector = corrector;
        this.removal = removal;
        this.messages = messages;
        this.json = json;
    }

    /**
     * Renames and corrects the organisations of the earlier answers, applies the new ones, and removes those that are left out.
     *
     * @param form the new answers, which are not stored yet
     * @param effects does what a first completion does. It gets the organisations that the rows describe
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void apply(TaskFacts task, Record form, ListIds rowIds, Consumer<List<OrganisationFacts>> effects) {
        UUID initiative = task.initiativeId();
        ObjectNode data = json.valueToTree(form);
        List<Row> rows = ParticipantList.rows(task.form(), rowIds.applyTo(data));
        Runnable firstCompletion = () -> effects.accept(
                rows.stream().filter(Row::describes).map(Row::facts).toList());
        FormEntry previous =
                entries.newestSubmitted(task.businessKey(), task.form()).orElse(null);
        if (previous == null) {
            firstCompletion.run();
            return;
        }
        List<FormEntry> stored = entries.of(initiative);
        Supplier<ListedAnswers> answers = () -> answers(initiative, stored, previous, List.of(rows));
        String grounds = messages.getMessage("actor.list.changed", null, LocaleContextHolder.getLocale());

        renamer.freeReusedNames(
                answers.get(),
                FormEntry.latest(stored).stream()
                        .filter(it ->
                                ParticipantList.isIn(it.form()) && !it.id().equals(previous.id()))
                        .toList());
        Map<UUID, RenamedRow> notRenamed = renamer.rename(initiative, answers.get(), grounds);
        ListedAnswers renamed = answers.get();
        renamed.possiblyRenamedRows()
                .forEach(row -> renamed.organisation(row.was()).ifPresent(it -> notRenamed.putIfAbsent(it, row)));
        corrector.correct(initiative, renamed.factsChanges(), firstCompletion);
        removeLeftOut(initiative, renamed, grounds);
        renamer.askAboutThoseThatStay(initiative, notRenamed);
    }

    private void removeLeftOut(UUID initiative, ListedAnswers answers, String grounds) {
        leftOut(initiative, answers).forEach(it -> removal.leave(initiative, it, grounds));
        register.keepAsContributors(
                initiative,
                answers.everListed().stream()
                        .filter(it -> onlyContributes(answers.rowsOf(it)))
                        .toList());
    }

    private static boolean onlyContributes(List<Row> rows) {
        return !rows.isEmpty() && rows.stream().noneMatch(it -> it.describes() || it.commitsToTakePart());
    }

    /** The organisations that no step lists any more, and that have no other part in the initiative. */
    List<UUID> leftOut(UUID initiative, ListedAnswers answers) {
        return answers.everListed().stream()
                .filter(it -> answers.rowsOf(it).isEmpty() && !removal.hasAnyPart(initiative, it))
                .toList();
    }

    /** The organisations whose directory data these rows would correct, if they replaced the initiative's list with that key. */
    public List<Organisation> corrected(UUID initiative, String list, JsonNode rows) {
        return Stream.of(ParticipantList.ACTORS, ParticipantList.BENEFICIARIES)
                .filter(it -> it.key.equals(list))
                .findFirst()
                .flatMap(it -> changes(initiative, it, rows))
                .map(it -> corrector.preview(initiative, it))
                .orElse(List.of());
    }

    private Optional<List<FactsChange>> changes(UUID initiative, ParticipantList list, JsonNode rows) {
        List<Row> unsaved =
                ParticipantList.rows(list.form, json.createObjectNode().set(list.key, rows));
        return entries.newestSubmitted(initiative.toString(), list.form)
                .map(it -> answers(initiative, entries.of(initiative), it, List.of(unsaved)))
                .map(ListedAnswers::factsChanges);
    }

    ListedAnswers answers(UUID initiative, List<FormEntry> stored, FormEntry step, List<List<Row>> unsaved) {
        return new ListedAnswers(stored, step, unsaved, names -> register.resolveAll(initiative, names));
    }
}

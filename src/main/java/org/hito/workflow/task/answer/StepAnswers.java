package org.hito.workflow.task.answer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Loads submitted forms for display, with their labels, authors and files, in the current language. Callers check who may
 * read them.
 */
@Component
public class StepAnswers {

    private final FormEntries entries;
    private final WaivedSteps waived;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final Documents documents;
    private final People people;
    private final MessageSource messages;
    private final Reviews reviews;
    private final AnswerDifferences differences;

    StepAnswers(
            FormEntries entries,
            WaivedSteps waived,
            DeployedForms forms,
            FormTextSource texts,
            Documents documents,
            People people,
            MessageSource messages,
            Reviews reviews,
            AnswerDifferences differences) {
        this.entries = entries;
        this.waived = waived;
        this.forms = forms;
        this.texts = texts;
        this.documents = documents;
        this.people = people;
        this.messages = messages;
        this.reviews = reviews;
        this.differences = differences;
    }

    /** What those who decide on a record read: the chamber's own steps, and then the waived ones. */
    public List<DoneStep> about(String businessKey) {
        return Stream.concat(own(businessKey).stream(), waived(businessKey).stream())
                .toList();
    }

    /** The latest answers to the chamber's own steps of a record. */
    public List<DoneStep> own(String businessKey) {
        return own(entries.withoutBallots(businessKey));
    }

    /** The latest answers to the chamber's own steps among all entries of a record. */
    public List<DoneStep> own(List<FormEntry> all) {
        return of(
                FormEntry.versions(all).stream()
                        .filter(it -> it.get(0).isOwnStep())
                        .flatMap(this::latest)
                        .toList(),
                all);
    }

    /** Two reviews that share a form are two steps, while a correction replaces the form's earlier answers. */
    private Stream<FormEntry> latest(List<FormEntry> versions) {
        Map<String, FormEntry> byStep = new LinkedHashMap<>();
        versions.forEach(it -> byStep.put(reviews.isReview(it) ? it.element() : "", it));
        return byStep.values().stream();
    }

    public List<DoneStep> waived(String businessKey) {
        String label = messages.getMessage("steps.waived", null, LocaleContextHolder.getLocale());
        return waived.about(businessKey).stream()
                .map(it -> new DoneStep(
                        it.step(),
                        null,
                        it.at(),
                        List.of(FormValue.of("grounds", label, it.grounds())),
                        false,
                        List.of(),
                        null))
                .toList();
    }

    /** The first form of a record, with the changes that later forms have made to its answers. */
    public DoneStep currentStart(String businessKey) {
        return currentStart(entries.about(businessKey));
    }

    /** The same, from these entries of the record. */
    public DoneStep currentStart(List<FormEntry> all) {
        List<FormEntry> versions = FormEntry.versions(all).get(0);
        FormEntry start = versions.getLast();
        return of(List.of(start.with(reviews.history(all).current(start.form()).orElse(start.data()))), all)
                .get(0);
    }

    /**
     * One step for each entry. All entries belong to one initiative.
     *
     * @param all the entries of their record, with their earlier versions
     */
    public List<DoneStep> of(List<FormEntry> steps, List<FormEntry> all) {
        UUID initiative = steps.isEmpty() ? null : steps.get(0).initiative();
        if (initiative == null) {
            return List.of();
        }
        Map<String, FormDocument> files = documents.views(initiative, strings(steps)).stream()
                .map(it -> new FormDocument(
                        it.id().toString(), it.name(), Math.max(1, it.size() / 1024) + " KB", "/documents/" + it.id()))
                .collect(Collectors.toMap(FormDocument::id, it -> it));
        Map<UUID, PersonView> authors =
                people.all(steps.stream().map(FormEntry::author).collect(Collectors.toSet()));
        return steps.stream()
                .map(it -> view(it, all, authors.get(it.author()), files))
                .toList();
    }

    private DoneStep view(
            FormEntry entry, List<FormEntry> all, @Nullable PersonView author, Map<String, FormDocument> files) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForms.DeployedForm form = forms.in(entry.deployment(), entry.form());
        FormSchema schema = form.schema().localised(texts.of(form, locale));
        List<ReplacedAnswer> sinceReview = reviews.changedSince(entry, all);
        boolean outdated = !sinceReview.isEmpty();
        return new DoneStep(
                schema.title(),
                author == null ? null : author.displayName(),
                entry.at(),
                FormValues.of(schema, entry.data(), id -> Optional.ofNullable(files.get(id)), messages, locale),
                outdated,
                differences.of(
                        Objects.requireNonNull(entry.initiative()),
                        outdated ? sinceReview : reviews.replacementsOf(entry, all)),
                outdated ? entry.task() : null);
    }

    public static List<String> strings(List<FormEntry> steps) {
        return steps.stream().flatMap(it -> it.strings().stream()).toList();
    }
}

package org.hito.project.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.Spendings;
import org.hito.form.FormDataValidator;
import org.hito.form.FormValidationResult;
import org.hito.project.register.Project;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds a project's evidence files in its submitted forms, expenses and contributions. */
@Component
class ProjectFiles {

    /** @param use a description of what the file was first attached to */
    record AttachedFile(DocumentView document, String use) {}

    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final Spendings spendings;
    private final Contributions contributions;
    private final Documents documents;
    private final ProjectTexts projectTexts;

    ProjectFiles(
            FormEntries entries,
            DeployedForms forms,
            FormTextSource texts,
            Spendings spendings,
            Contributions contributions,
            Documents documents,
            ProjectTexts projectTexts) {
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
        this.spendings = spendings;
        this.contributions = contributions;
        this.documents = documents;
        this.projectTexts = projectTexts;
    }

    /** Returns the ids of the files, including withdrawn ones. */
    Set<String> ids(Project project) {
        return uses(project).keySet();
    }

    private Map<String, String> uses(Project project) {
        Map<String, String> uses = ofFormsAndPledges(project);
        spendings
                .all(project.id())
                .forEach(it -> it.evidence()
                        .forEach(file ->
                                uses.putIfAbsent(file, projectTexts.text("project.document.spent", it.concept()))));
        contributions
                .ofProject(project.id())
                .forEach(given -> contributions
                        .movements(given.id())
                        .forEach(it -> it.evidence().forEach(file -> uses.putIfAbsent(file, use(given)))));
        return uses;
    }

    private Map<String, String> ofFormsAndPledges(Project project) {
        Map<String, String> uses = new LinkedHashMap<>();
        entries.about(project.id().toString()).forEach(it -> submitted(it, uses));
        contributions
                .ofProject(project.id())
                .forEach(given -> given.evidence().forEach(file -> uses.putIfAbsent(file, use(given))));
        return uses;
    }

    private String use(Contribution given) {
        return projectTexts.text("project.document.given", given.contributor());
    }

    /** Returns the files in the order in which they were first attached. */
    List<AttachedFile> of(Project project) {
        return stored(project, uses(project));
    }

    /** Leaves out the invoices and receipts of single ledger entries, which councils and advisers may not read. */
    List<AttachedFile> withoutMovements(Project project) {
        return stored(project, ofFormsAndPledges(project));
    }

    private List<AttachedFile> stored(Project project, Map<String, String> uses) {
        Map<String, DocumentView> known = new LinkedHashMap<>();
        documents
                .views(project.initiative(), uses.keySet())
                .forEach(it -> known.put(it.id().toString(), it));
        return uses.entrySet().stream()
                .flatMap(it ->
                        Stream.ofNullable(known.get(it.getKey())).map(file -> new AttachedFile(file, it.getValue())))
                .toList();
    }

    boolean contains(Project project, UUID document) {
        return of(project).stream().anyMatch(it -> it.document().id().equals(document));
    }

    /** Collects the files from the file fields of a submitted form. An id in any other field is not a file. */
    private void submitted(FormEntry entry, Map<String, String> uses) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForms.DeployedForm form = forms.in(entry.deployment(), entry.form());
        String use = form.schema().localised(texts.of(form, locale)).title();
        FormDataValidator.check(form.schema(), entry.data(), entry.data(), FormDataValidator.Mode.DRAFT)
                .documents()
                .stream()
                .map(FormValidationResult.NamedDocument::id)
                .forEach(it -> uses.putIfAbsent(it, use));
    }
}

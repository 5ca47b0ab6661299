package org.hito.project.document;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectSheet;
import org.hito.project.register.ProjectStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lists a project's documents. Users who may see its work in progress, such as the team, get its working files too;
 * council members and advisers get only what was submitted to them.
 */
@Component
public class ListProjectDocuments {

    private final ProjectAccess access;
    private final ProjectFiles files;
    private final ProjectSheetContent content;
    private final Documents documents;
    private final People people;
    private final ProjectTexts projectTexts;

    ListProjectDocuments(
            ProjectAccess access,
            ProjectFiles files,
            ProjectSheetContent content,
            Documents documents,
            People people,
            ProjectTexts projectTexts) {
        this.access = access;
        this.files = files;
        this.content = content;
        this.documents = documents;
        this.people = people;
        this.projectTexts = projectTexts;
    }

    /** Oldest first. */
    @Transactional(readOnly = true)
    public List<ProjectDocument> of(UUID id) {
        Project project = access.visible(id);
        boolean work = access.seesWork(project);
        List<ProjectSheet> shown = access.sheets(project);
        List<ProjectDocument> projectDocuments = new ArrayList<>(named(files(project, shown)));
        shown.forEach(it -> projectDocuments.add(new ProjectDocument(
                ProjectDocument.Kind.SHEET,
                "sheet-" + it.number(),
                projectTexts.text("project.item.paper", project.reference(), it.number()),
                projectTexts.text(
                        it.item() == null ? "project.document.advice" : "project.document.council",
                        it.gate().name()),
                null,
                it.at(),
                null,
                it.sha256(),
                "/projects/" + id + "/sheets/" + it.number())));
        Instant ended = project.endedAt();
        if (work && project.status() == ProjectStatus.CLOSED && ended != null) {
            projectDocuments.add(new ProjectDocument(
                    ProjectDocument.Kind.REPORT,
                    "report",
                    projectTexts.text("project.report"),
                    projectTexts.text("project.document.report"),
                    null,
                    ended,
                    null,
                    null,
                    "/projects/" + id + "/report.pdf"));
        }
        projectDocuments.sort(Comparator.comparing(ProjectDocument::at));
        return List.copyOf(projectDocuments);
    }

    private List<ProjectFiles.AttachedFile> files(Project project, List<ProjectSheet> shown) {
        if (access.seesExpenses(project)) {
            return files.of(project);
        }
        return access.seesWork(project) ? files.withoutMovements(project) : submittedFiles(project, shown);
    }

    private List<ProjectFiles.AttachedFile> submittedFiles(Project project, List<ProjectSheet> shown) {
        Map<String, String> uses = shown.stream()
                .flatMap(it -> content.files(it).stream())
                .collect(Collectors.toMap(it -> it.id().toString(), ProjectSheetFile::use, (one, same) -> one));
        return documents.views(project.initiative(), uses.keySet()).stream()
                .map(it -> new ProjectFiles.AttachedFile(
                        it, Objects.requireNonNull(uses.get(it.id().toString()))))
                .toList();
    }

    private List<ProjectDocument> named(List<ProjectFiles.AttachedFile> found) {
        Map<UUID, PersonView> known =
                people.all(found.stream().map(it -> it.document().uploadedBy()).collect(Collectors.toSet()));
        return found.stream()
                .map(it -> {
                    DocumentView file = it.document();
                    PersonView by = known.get(file.uploadedBy());
                    return new ProjectDocument(
                            ProjectDocument.Kind.FILE,
                            file.id().toString(),
                            file.name(),
                            it.use(),
                            by == null ? null : by.displayName(),
                            file.uploadedAt(),
                            file.size(),
                            file.sha256(),
                            "/documents/" + file.id());
                })
                .toList();
    }
}

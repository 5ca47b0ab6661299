package org.hito.project.document;

import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundAccess;
import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.document.FileNamingTexts;
import org.hito.initiative.document.ReadGrant;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.project.register.DecidedProjects;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.springframework.stereotype.Component;

/**
 * Lets members of a working group read the files of their projects, and members of a council read the files submitted
 * to it with a project.
 */
@Component
class ProjectFileReadGrant implements ReadGrant, FileNamingTexts {

    private final Projects projects;
    private final ProjectFiles files;
    private final ProjectSheets sheets;
    private final ProjectSheetContent content;
    private final WorkingGroups groups;
    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final CurrentUser currentUser;
    private final DecidedProjects decided;

    ProjectFileReadGrant(
            Projects projects,
            ProjectFiles files,
            ProjectSheets sheets,
            ProjectSheetContent content,
            WorkingGroups groups,
            InitiativeAccess access,
            RoundAccess rounds,
            CurrentUser currentUser,
            DecidedProjects decided) {
        this.projects = projects;
        this.files = files;
        this.sheets = sheets;
        this.content = content;
        this.groups = groups;
        this.access = access;
        this.rounds = rounds;
        this.currentUser = currentUser;
        this.decided = decided;
    }

    @Override
    public Stream<String> namingTexts() {
        return Stream.of(
                "SELECT b.content FROM project_sheet b JOIN project p ON p.id = b.project WHERE p.initiative = :owner");
    }

    @Override
    public boolean mayRead(DocumentView document) {
        UUID person = currentUser.person();
        return ofGroup(document, groups.groupsOf(person), person) || submittedTo(access.bodiesOf(person), document);
    }

    @Override
    public Stream<UUID> otherInitiatives() {
        UUID person = currentUser.person();
        return Stream.of(
                        groups.ofPerson(person).stream().map(WorkingGroup::initiative),
                        projects.all(decided.by(person)).stream().map(Project::initiative),
                        sheets.initiativesBefore(access.bodiesOf(person)).stream())
                .flatMap(Function.identity());
    }

    private boolean ofGroup(DocumentView document, Collection<UUID> mine, UUID person) {
        return !mine.isEmpty()
                && projects.carriedBy(document.initiative(), mine).stream()
                        .anyMatch(it -> document.uploadedBy().equals(person) || files.contains(it, document.id()));
    }

    private record SheetsBefore(UUID initiative, Set<UUID> bodies) {}

    /**
     * Whether the file was submitted to one of these bodies. A conflict of interest in the project
     * also hides the advisers' copy.
     */
    private boolean submittedTo(Set<UUID> bodies, DocumentView document) {
        return RequestCache.read(
                        new SheetsBefore(document.initiative(), bodies),
                        () -> sheets.submittedTo(document.initiative(), bodies))
                .stream()
                .filter(it -> content.listsFile(it, document.id()))
                .anyMatch(it -> rounds.mayReadDocuments(MatterType.PROJECT, it.project()));
    }
}

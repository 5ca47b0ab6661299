package org.hito.project.document;

import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.AuditStream;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/**
 * Declares the retention and tamper checks of project sheets (the frozen descriptions submitted to councils), and the
 * pages on which a project's files are listed.
 */
@Component
class ProjectDocumentRecords implements RecordDeclaration {

    private static final List<PagePath> PAGES =
            List.of(new PagePath("/projects/{id}"), new PagePath("/projects/{id}/documents"));

    private static final Pattern SHEET = Pattern.compile("(/projects/[^/]+)/sheets/(\\d{1,9})");

    private final Projects projects;
    private final ProjectSheets sheets;
    private final ProjectFiles files;

    ProjectDocumentRecords(Projects projects, ProjectSheets sheets, ProjectFiles files) {
        this.projects = projects;
        this.sheets = sheets;
        this.files = files;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("project-sheet", "project_sheet")
                .comparedAs("dossier")
                .retainedAs(DECISIONS)
                .files(PageFiles.onPage("/projects/{id}/sheets/{number}", """
                                SELECT content FROM project_sheet WHERE project = CAST(:id AS uuid) AND number = CAST(:number AS integer)
                                """))
                .files(PageFiles.onPage(
                        "/projects/{id}/diagram/{process}/steps/{element}",
                        "SELECT data FROM inbox_entry WHERE business_key = :id AND element = :element"))
                .files(PageFiles.places("""
                                SELECT 2, '/projects/' || p.id || '/documents', e.data
                                FROM project p JOIN inbox_entry e ON e.business_key = p.id::text WHERE p.initiative = :id
                                """))
                .shownOn(this::summary));
    }

    private Optional<DisplayedRecords> summary(String page) {
        Matcher sheet = SHEET.matcher(page);
        return sheet.matches()
                ? project(sheet.group(1)).flatMap(it -> sheet(it, Integer.parseInt(sheet.group(2))))
                : project(page).map(this::files);
    }

    private Optional<Project> project(String page) {
        return PAGES.stream()
                .flatMap(it -> it.thing(page).stream())
                .findFirst()
                .flatMap(id -> projects.all(List.of(id)).stream().findFirst());
    }

    /** Identifies the sheet by the matter or consultation that it was frozen for. */
    private Optional<DisplayedRecords> sheet(Project project, int number) {
        return sheets.of(project.id()).stream()
                .filter(it -> it.number() == number)
                .findFirst()
                .map(it -> it.item() == null
                        ? Map.entry("request", String.valueOf(it.request()))
                        : Map.entry("item", it.item().toString()))
                .map(entry -> new DisplayedRecords(
                        AuditStream.initiative(project.initiative()),
                        Set.of("dossier"),
                        it -> entry.getValue().equals(it.ids().get(entry.getKey()))));
    }

    private DisplayedRecords files(Project project) {
        return DisplayedRecords.listing(
                Set.of(AuditStream.initiative(project.initiative())), PageFiles.KIND, () -> files.ids(project));
    }
}

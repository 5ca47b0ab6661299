package org.hito.project.document;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.audit.record.SearchScope;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.workflow.task.answer.AnswerPassages;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lets the search find what a project's page says, and the sheets that councils and advisers received. */
@Component
class ProjectPassages implements PassageSource.Declaration {

    private static final String PROJECTS = """
            SELECT p.id AS record, 0 AS part, p.initiative, p.proposed_at AS at, p.xmin || %s AS version
            FROM project p WHERE p.initiative = :owner
            """.formatted(PassageSource.versionOf(
            AnswerPassages.rowsOf("p.id"),
            "project_decision WHERE project = p.id",
            "project_deliverable WHERE project = p.id",
            "project_flag WHERE project = p.id",
            "project_partner WHERE project = p.id",
            "project_result WHERE project = p.id"));
    private static final String SHEETS = """
            SELECT p.id AS record, b.number AS part, p.initiative, b.at, b.xmin AS version
            FROM project p JOIN project_sheet b ON b.project = p.id WHERE p.initiative = :owner
            """;
    private static final String SUBMITTED =
            " OR EXISTS (SELECT 1 FROM project_sheet b WHERE b.project = s.record AND b.body = ANY (:bodies))";

    private final Projects projects;
    private final ProjectAccess access;
    private final ReadProject read;
    private final ProjectSheets sheets;
    private final ReadProjectSheet readSheet;
    private final ProjectSheetContent content;
    private final ProjectTexts texts;

    ProjectPassages(
            Projects projects,
            ProjectAccess access,
            ReadProject read,
            ProjectSheets sheets,
            ReadProjectSheet readSheet,
            ProjectSheetContent content,
            ProjectTexts texts) {
        this.projects = projects;
        this.access = access;
        this.read = read;
        this.sheets = sheets;
        this.readSheet = readSheet;
        this.content = content;
        this.texts = texts;
    }

    @Override
    public List<PassageSource> passageSources() {
        return List.of(
                new PassageSource(
                        "project",
                        Kind.ANSWER,
                        PROJECTS,
                        this::worksOn,
                        it -> passages(read.withoutMoney(projects.get(it.record()))),
                        this::work),
                new PassageSource(
                        "project-sheet",
                        Kind.SUBMITTED,
                        SHEETS,
                        it -> worksOn(it) + SUBMITTED,
                        it -> sheets.text(path(it)).stream()
                                .map(content::project)
                                .flatMap(this::passages),
                        this::sheet));
    }

    private String worksOn(SearchScope scope) {
        scope.bind(access::bind);
        return "%s OR cardinality(:groups) + cardinality(:decided) > 0 AND (SELECT %s FROM project p WHERE p.id = s.record)"
                .formatted(scope.worksIn("s.initiative"), ProjectAccess.WORKS_ON);
    }

    private Optional<Text> work(Ref ref) {
        Project project = access.atWork(ref.record());
        return Optional.of(new Text(
                project.id(),
                project.name(),
                "/projects/" + project.id(),
                passages(read.withoutMoney(project)).toList()));
    }

    private Optional<Text> sheet(Ref ref) {
        ProjectView sheet = readSheet.of(ref.record(), ref.part()).project();
        String title = texts.text("search.place.submission", sheet.name(), ref.part());
        return Optional.of(
                new Text(ref.record(), title, path(ref), passages(sheet).toList()));
    }

    private static String path(Ref sheet) {
        return "/projects/" + sheet.record() + "/sheets/" + sheet.part();
    }

    private Stream<Passage> passages(ProjectView project) {
        return Stream.of(
                        Stream.of(
                                        project.summary(),
                                        project.objective(),
                                        project.bottleneck(),
                                        project.targetPublic(),
                                        project.findings(),
                                        project.lessons())
                                .flatMap(it -> row("idea", it)),
                        rows(project.flags()).flatMap(it -> row("flags", it.answer())),
                        rows(project.partners()).flatMap(it -> row("partners", it.name(), it.part())),
                        rows(project.deliverables())
                                .flatMap(it -> row("deliverables", it.deliverable(), it.owner(), it.deviation())),
                        rows(project.results())
                                .flatMap(it -> row("results", it.result(), it.indicator(), it.comment())),
                        AnswerPassages.of(project.steps()),
                        // A council's reasons are found in its matter, which follows the rule of recusal.
                        rows(project.decisions())
                                .filter(it -> it.item() == null)
                                .flatMap(it -> row("decisions", it.grounds())))
                .flatMap(Function.identity());
    }

    private Stream<Passage> row(String section, @Nullable String... cells) {
        return Passage.of(texts.text("search.place.project." + section), "#" + section + "-title", cells);
    }

    /** Sheets of earlier releases lack some lists. */
    private static <T> Stream<T> rows(@Nullable List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }
}

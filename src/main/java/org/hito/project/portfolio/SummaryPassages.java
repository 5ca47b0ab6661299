package org.hito.project.portfolio;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/** Lets a council find the projects that their teams have shared with it. */
@Component
class SummaryPassages implements PassageSource.Declaration {

    private static final String SHARED = """
            SELECT p.id AS record, 0 AS part, p.initiative, p.proposed_at AS at, p.xmin AS version
            FROM project p JOIN project_sharing s ON s.project = p.id AND s.shared WHERE p.initiative = :owner
            """;

    private final SharedSummaries summaries;
    private final Projects projects;
    private final ProjectAccess access;

    SummaryPassages(SharedSummaries summaries, Projects projects, ProjectAccess access) {
        this.summaries = summaries;
        this.projects = projects;
        this.access = access;
    }

    @Override
    public List<PassageSource> passageSources() {
        return List.of(new PassageSource(
                "project-summary",
                Kind.SUBMITTED,
                SHARED,
                it -> "s.initiative IN (SELECT id FROM initiative_view WHERE body = ANY (:bodies))",
                it -> passages(projects.get(it.record())),
                this::read));
    }

    /** Those who see the work find the project itself. */
    private Optional<Text> read(Ref ref) {
        SharedSummary summary = summaries.readable(ref.record());
        return Optional.of(projects.get(summary.id()))
                .filter(it -> !access.seesWork(it))
                .map(it -> new Text(
                        it.id(),
                        it.name(),
                        "/projects/" + it.id() + "/summary",
                        passages(it).toList()));
    }

    private static Stream<Passage> passages(Project project) {
        return Stream.of(project.name(), project.idea().summary()).flatMap(it -> Passage.of("", "", it));
    }
}

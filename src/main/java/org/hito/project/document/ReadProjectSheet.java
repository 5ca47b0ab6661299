package org.hito.project.document;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.springframework.stereotype.Component;

/** Loads a project sheet: the frozen description of a project, as it was submitted to a council or to advisers. */
@Component
public class ReadProjectSheet {

    /** @param intact whether the content still has the hash that its readers were given */
    public record Sheet(
            int number,
            Gate gate,
            Instant at,
            String sha256,
            boolean intact,
            ProjectView project,
            List<ProjectSheetFile> documents) {}

    private final ProjectAccess access;
    private final ProjectSheetContent content;
    private final AsOfReader asOfReader;

    ReadProjectSheet(ProjectAccess access, ProjectSheetContent content, AsOfReader asOfReader) {
        this.asOfReader = asOfReader;
        this.access = access;
        this.content = content;
    }

    public Sheet of(UUID project, int number) {
        Project visible = access.visible(project);
        return asOfReader.one(Sheet::at, () -> known(visible, number));
    }

    private Sheet known(Project project, int number) {
        return access.sheetsWithAdvice(project).stream()
                .filter(it -> it.number() == number)
                .findFirst()
                .map(it -> new Sheet(
                        it.number(),
                        it.gate(),
                        it.at(),
                        it.sha256(),
                        it.intact(),
                        content.project(it),
                        content.files(it)))
                .orElseThrow(() -> new NotFound("problem.project-not-found"));
    }
}

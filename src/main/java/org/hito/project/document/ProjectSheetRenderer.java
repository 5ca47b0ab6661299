package org.hito.project.document;

import java.util.Optional;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.project.register.ProjectSheets;
import org.springframework.stereotype.Component;

/** Renders a project sheet (the frozen description submitted to a council) in readable form, as its page shows it. */
@Component
class ProjectSheetRenderer implements FrozenDocumentRenderer {

    private final ProjectSheets sheets;
    private final ProjectSheetContent content;

    ProjectSheetRenderer(ProjectSheets sheets, ProjectSheetContent content) {
        this.sheets = sheets;
        this.content = content;
    }

    @Override
    public Optional<RenderedDocument> read(String path) {
        return sheets.text(path).map(text -> {
            ProjectView project = content.project(text);
            return new RenderedDocument(
                    project.name(),
                    "project/facts :: facts",
                    project,
                    content.files(text).stream()
                            .map(it -> new File(it.id(), it.name(), it.use()))
                            .toList());
        });
    }
}

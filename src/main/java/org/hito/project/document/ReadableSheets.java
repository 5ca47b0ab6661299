package org.hito.project.document;

import java.util.Optional;
import org.hito.council.item.ReadablePapers;
import org.hito.project.register.ProjectSheets;
import org.springframework.stereotype.Component;

/** Provides a submitted project sheet in readable form, as its page shows it. */
@Component
class ReadableSheets implements ReadablePapers {

    private final ProjectSheets sheets;
    private final SheetContent content;

    ReadableSheets(ProjectSheets sheets, SheetContent content) {
        this.sheets = sheets;
        this.content = content;
    }

    @Override
    public Optional<Readable> read(String path) {
        return sheets.text(path).map(text -> {
            ProjectView project = content.project(text);
            return new Readable(
                    project.name(),
                    "project/facts :: facts",
                    project,
                    content.files(text).stream()
                            .map(it -> new File(it.id(), it.name(), it.use()))
                            .toList());
        });
    }
}

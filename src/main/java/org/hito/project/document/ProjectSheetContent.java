package org.hito.project.document;

import java.util.List;
import java.util.UUID;
import org.hito.project.assessment.GateBasisReader;
import org.hito.project.assessment.GateWarning;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheet;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds and parses the JSON of a project sheet, the frozen description of a project that a council receives. It holds
 * the project's view, its gate warnings, its risks and its evidence files with their hashes.
 */
@Component
public class ProjectSheetContent {

    private static final String DOCUMENTS = "documents";
    private static final String RISKS = "risks";
    private static final String WARNINGS = "warnings";

    private final ReadProject read;
    private final ProjectFiles files;
    private final GateBasisReader bases;
    private final JsonMapper json;
    private final FormEntries entries;

    ProjectSheetContent(
            ReadProject read, ProjectFiles files, GateBasisReader bases, JsonMapper json, FormEntries entries) {
        this.read = read;
        this.files = files;
        this.bases = bases;
        this.json = json;
        this.entries = entries;
    }

    /** The content of a new sheet. */
    public JsonNode of(Project project) {
        ObjectNode content = json.valueToTree(read.sheet(project));
        content.set(
                DOCUMENTS,
                json.valueToTree(files.withoutMovements(project).stream()
                        .filter(it -> !it.document().withdrawn())
                        .map(it -> new ProjectSheetFile(
                                it.document().id(),
                                it.document().name(),
                                it.use(),
                                it.document().size(),
                                it.document().sha256()))
                        .toList()));
        content.set(WARNINGS, json.valueToTree(bases.of(project).warnings()));
        entries.newestAbout(project.id().toString(), "formulate-project")
                .map(it -> it.data().path(RISKS))
                .filter(it -> !it.isEmpty())
                .ifPresent(it -> content.set(RISKS, it));
        return content;
    }

    /** The warnings that a sheet's readers were shown. Sheets of earlier releases have none. */
    public List<GateWarning> warnings(String text) {
        return json.readTree(text)
                .path(WARNINGS)
                .valueStream()
                .map(it -> GateWarning.valueOf(it.asString()))
                .toList();
    }

    ProjectView project(ProjectSheet sheet) {
        return project(sheet.content());
    }

    ProjectView project(String text) {
        return json.readValue(text, ProjectView.class);
    }

    /** Returns the files that were submitted with the sheet. */
    List<ProjectSheetFile> files(ProjectSheet sheet) {
        return files(sheet.content());
    }

    List<ProjectSheetFile> files(String text) {
        return json.readTree(text)
                .path(DOCUMENTS)
                .valueStream()
                .map(it -> json.treeToValue(it, ProjectSheetFile.class))
                .toList();
    }

    boolean listsFile(ProjectSheet sheet, UUID document) {
        return files(sheet).stream().anyMatch(it -> it.id().equals(document));
    }
}

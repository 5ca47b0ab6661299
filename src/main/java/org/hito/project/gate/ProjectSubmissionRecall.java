package org.hito.project.gate;

import java.util.Optional;
import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.matter.Recallable;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/**
 * Handles a project that its submitter takes back from the council before the vote ends. It reopens the project's planning
 * form, whereas a return by the council would send the project back to the previous gate.
 */
@Component
class ProjectSubmissionRecall implements Recallable {

    private final Projects projects;
    private final ProjectSheets sheets;
    private final AuditLog auditLog;

    ProjectSubmissionRecall(Projects projects, ProjectSheets sheets, AuditLog auditLog) {
        this.projects = projects;
        this.sheets = sheets;
        this.auditLog = auditLog;
    }

    @Override
    public boolean covers(Item item) {
        return item.kind() == ItemKind.PROJECT && sheets.ofItem(item.id()).isPresent();
    }

    /** A project that waited for an adjourned vote becomes active again. */
    @Override
    public void recalled(Item item, String grounds) {
        projects.change(sheets.ofItem(item.id()).orElseThrow().project(), project -> {
            project.adjourned(false);
            auditLog.record(ProjectAuditWriter.moved(project, ProjectAuditEvents.SUBMISSION_RECALLED)
                    .with("item", item.id().toString())
                    .with("grounds", grounds));
            return project;
        });
    }

    @Override
    public Optional<String> reopenedForm() {
        return Optional.of("formulate-project");
    }
}

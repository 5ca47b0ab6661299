package org.hito.project.imported;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.Amendable;
import org.hito.audit.AuditLog;
import org.hito.finance.contribution.AnnulledProjectMoney;
import org.hito.platform.ProblemException;
import org.hito.platform.Savepoints;
import org.hito.platform.StateConflict;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.Projects;
import org.hito.register.RowRemoval;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;

/**
 * Deletes the projects of an annulled import, unless they have been worked on. They remain in the audit log and in as-of
 * views.
 */
@Component
class ProjectImportReversal implements ImportReversal {

    /** What an import stores. Answers, assessments and decisions come from later work, and prevent the removal. */
    private static final Set<String> PARTS = Set.of("project_part", "project_result", "project_deliverable");

    private final Projects projects;
    private final AnnulledProjectMoney money;
    private final RowRemoval removal;
    private final Processes processes;
    private final Savepoints savepoints;
    private final AuditLog auditLog;

    ProjectImportReversal(
            Projects projects,
            AnnulledProjectMoney money,
            RowRemoval removal,
            Processes processes,
            Savepoints savepoints,
            AuditLog auditLog) {
        this.projects = projects;
        this.money = money;
        this.removal = removal;
        this.processes = processes;
        this.savepoints = savepoints;
        this.auditLog = auditLog;
    }

    @Override
    public String type() {
        return ImportedProjects.TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        for (ImportItem item : items) {
            try {
                savepoints.run(() -> remove(item.record(), grounds));
            } catch (ProblemException used) {
                kept.put(item.record(), KeptReason.USED);
            }
        }
        return kept;
    }

    private Project remove(UUID id, String grounds) {
        Project project = projects.locked(id);
        money.remove(id, grounds);
        if (removal.isUsed("project", PARTS, id)) {
            throw new StateConflict("KeptReason.USED");
        }
        processes.end(ProjectModels.GATING, List.of(id.toString()));
        removal.removeIfUnused("project", PARTS, id);
        auditLog.record(ProjectAuditWriter.of(project, ProjectAuditWriter.REMOVED)
                .with(Amendable.RECORD, id.toString())
                .with("grounds", grounds));
        return project;
    }

    @Override
    public Optional<Link> link(UUID id) {
        return Optional.ofNullable(projects.names(List.of(id)).get(id)).map(it -> new Link(it, "/projects/" + id));
    }
}

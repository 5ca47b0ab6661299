package org.hito.project.imported;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.Amendable;
import org.hito.audit.AuditLog;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.platform.NotFound;
import org.hito.platform.ProblemException;
import org.hito.platform.Savepoints;
import org.hito.platform.StateConflict;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectRemoval;
import org.hito.project.register.Projects;
import org.hito.register.RowRemoval;
import org.hito.workflow.task.FormEntries;
import org.springframework.stereotype.Component;

/**
 * Deletes the projects of an annulled import, unless they have been worked on or still have money. They remain in the audit log and in as-of
 * views.
 */
@Component
class ProjectImportReversal implements ImportReversal {

    private final Projects projects;
    private final RowRemoval removal;
    private final Savepoints savepoints;
    private final AuditLog auditLog;
    private final ProjectRemoval preparation;
    private final ImportedRecordAnnuller unchanged;
    private final Contributions contributions;
    private final FormEntries entries;
    private final History history;

    ProjectImportReversal(
            Projects projects,
            RowRemoval removal,
            Savepoints savepoints,
            AuditLog auditLog,
            ProjectRemoval preparation,
            ImportedRecordAnnuller unchanged,
            Contributions contributions,
            FormEntries entries,
            History history) {
        this.projects = projects;
        this.removal = removal;
        this.savepoints = savepoints;
        this.auditLog = auditLog;
        this.preparation = preparation;
        this.unchanged = unchanged;
        this.contributions = contributions;
        this.entries = entries;
        this.history = history;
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
                Project project = projects.locked(item.record());
                if (wasCorrected(project)) {
                    kept.put(item.record(), KeptReason.CHANGED);
                } else {
                    savepoints.run(() -> remove(project, grounds));
                }
            } catch (NotFound annulledAlready) {
                // Somebody has annulled it on its own.
            } catch (ProblemException used) {
                kept.put(item.record(), KeptReason.USED);
            }
        }
        return kept;
    }

    private boolean wasCorrected(Project project) {
        return !history.of(
                        ChangeLog.ofInitiative(project.initiative(), ProjectAuditWriter.CORRECTED)
                                .about(project.id()),
                        1)
                .isEmpty();
    }

    private Project remove(Project project, String grounds) {
        UUID id = project.id();
        // A running project keeps its only pledge from a firm, so that pledge can go only once the project has ended.
        projects.change(id, it -> {
            it.kill(it.proposedAt());
            return it;
        });
        unchanged.annulKept(
                id, contributions.ofProject(id).stream().map(Contribution::id).toList(), grounds);
        preparation.prepare(id, grounds);
        if (!entries.about(id.toString()).isEmpty() || !removal.removeIfUnused("project", ProjectRemoval.PARTS, id)) {
            throw new StateConflict("KeptReason.USED");
        }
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

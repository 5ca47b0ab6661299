package org.hito.project.imported;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.batch.CompoundImportReversal;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.Amendable;
import org.hito.audit.AuditLog;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectRemoval;
import org.hito.project.register.Projects;
import org.hito.register.RowRemoval;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;

/**
 * Deletes the projects of an annulled import, unless they have been worked on or still have money. They remain in the audit log and in as-of
 * views.
 */
@Component
class ProjectImportReversal implements CompoundImportReversal {

    private final Projects projects;
    private final RowRemoval removal;
    private final AuditLog auditLog;
    private final ProjectRemoval projectRemoval;
    private final Contributions contributions;
    private final FormEntries entries;
    private final History history;
    private final LedgerEntries ledger;

    ProjectImportReversal(
            Projects projects,
            RowRemoval removal,
            AuditLog auditLog,
            ProjectRemoval projectRemoval,
            Contributions contributions,
            FormEntries entries,
            History history,
            LedgerEntries ledger) {
        this.projects = projects;
        this.removal = removal;
        this.auditLog = auditLog;
        this.projectRemoval = projectRemoval;
        this.contributions = contributions;
        this.entries = entries;
        this.history = history;
        this.ledger = ledger;
    }

    @Override
    public String type() {
        return ImportedProjects.TYPE;
    }

    @Override
    public Set<UUID> parts(UUID project) {
        List<UUID> pledges =
                contributions.ofProject(project).stream().map(Contribution::id).toList();
        Set<UUID> parts = new HashSet<>(pledges);
        ledger.of(pledges, List.of(project)).forEach(it -> parts.add(it.id()));
        return parts;
    }

    /** A running project keeps its only pledge from a firm, so that pledge can go only once the project has ended. */
    @Override
    public void releaseParts(UUID project) {
        if (exists(project)) {
            projects.change(project, it -> {
                it.kill(it.proposedAt());
                return it;
            });
        }
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        items.stream()
                .map(ImportItem::record)
                .filter(this::exists)
                .map(projects::locked)
                .forEach(project -> {
                    if (wasCorrected(project)) {
                        kept.put(project.id(), KeptReason.CHANGED);
                    } else if (!remove(project, grounds)) {
                        kept.put(project.id(), KeptReason.USED);
                    }
                });
        return kept;
    }

    /** False if somebody has annulled it on its own. */
    private boolean exists(UUID project) {
        return link(project).isPresent();
    }

    private boolean wasCorrected(Project project) {
        return !history.of(
                        ChangeLog.ofInitiative(project.initiative(), ProjectAuditEvents.CORRECTED)
                                .about(project.id()),
                        1)
                .isEmpty();
    }

    private boolean remove(Project project, String grounds) {
        UUID id = project.id();
        projectRemoval.prepare(id, grounds);
        if (!entries.about(id.toString()).isEmpty() || !removal.removeIfUnused("project", ProjectRemoval.PARTS, id)) {
            return false;
        }
        auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.IMPORT_REVERSED)
                .with(Amendable.RECORD, id.toString())
                .with("grounds", grounds));
        return true;
    }

    @Override
    public Optional<Link> link(UUID id) {
        return Optional.ofNullable(projects.names(List.of(id)).get(id)).map(it -> new Link(it, "/projects/" + id));
    }
}

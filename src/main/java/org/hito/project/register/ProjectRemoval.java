package org.hito.project.register;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.contribution.AnnulledProjectMoney;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Prepares the deletion of a project that should not exist. It stays in the audit log and in as-of views. */
@Component
public class ProjectRemoval {

    /** The tables of what a project has before its first decision. A row in any other table prevents the removal. */
    public static final Set<String> PARTS = Set.of(
            "project_part",
            "project_result",
            "project_deliverable",
            "project_answer",
            "project_assessment",
            "project_sharing");

    private final AnnulledProjectMoney money;
    private final Processes processes;
    private final InAppNotifications inAppNotifications;

    ProjectRemoval(AnnulledProjectMoney money, Processes processes, InAppNotifications inAppNotifications) {
        this.money = money;
        this.processes = processes;
        this.inAppNotifications = inAppNotifications;
    }

    /** The caller rolls this back if the project turns out to be in use. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void prepare(UUID project, String grounds) {
        money.remove(project, grounds);
        processes.end(ProjectModels.GATING, List.of(project.toString()));
        inAppNotifications.withdraw("/projects/" + project);
    }
}

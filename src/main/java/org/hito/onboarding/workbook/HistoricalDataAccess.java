package org.hito.onboarding.workbook;

import java.util.UUID;
import org.hito.annulment.batch.ImportKind;
import org.hito.creation.importing.ImportedWorkbook;
import org.hito.creation.importing.ImportedWorkbooks;
import org.hito.creation.importing.InitiativeImportTable;
import org.hito.creation.importing.InitiativeNotImported;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.ReleaseCondition;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Decides who may import an initiative's historical data or undo that import. It also blocks releases of project money until
 * the council has confirmed the imported data.
 */
@Component
public class HistoricalDataAccess implements ReleaseCondition {

    static final String KIND = "workbook";

    private final InitiativeAccess access;
    private final InitiativeImportTable importTable;
    private final ImportedWorkbooks workbooks;

    HistoricalDataAccess(InitiativeAccess access, InitiativeImportTable importTable, ImportedWorkbooks workbooks) {
        this.access = access;
        this.importTable = importTable;
        this.workbooks = workbooks;
    }

    @Bean
    ImportKind workbookImportKind(TeamAccess team) {
        return new ImportKind(
                KIND,
                it -> team.readsConfidential(it.owner()),
                it -> permission(access.visible(it.owner())),
                it -> uploadPath(it.owner()));
    }

    static String uploadPath(UUID initiative) {
        return "/initiatives/" + initiative + "/arrival/workbook";
    }

    /** The initiative, if it was brought in and the current user directs it. */
    public Initiative importable(UUID id) {
        Initiative initiative = access.visible(id);
        permission(initiative)
                .unless(importTable.of(id).isEmpty(), InitiativeNotImported::new)
                .require();
        return initiative;
    }

    private Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission());
    }

    @Override
    public Permission toRelease(UUID initiative) {
        return Permission.granted()
                .unless(
                        workbooks.of(initiative).stream().anyMatch(ImportedWorkbook::isPending),
                        () -> new StateConflict("problem.past-not-confirmed"));
    }
}

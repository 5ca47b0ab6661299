package org.hito.creation.importing.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.creation.importing.InitiativeImport;
import org.hito.creation.importing.InitiativeImportTable;
import org.hito.creation.importing.InitiativeNotImported;
import org.hito.creation.importing.PassedMilestone;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that reads the earlier history of an imported initiative. */
@RestController
@RequestMapping("/api/initiatives")
class InitiativeImportApi {

    /**
     * @param phase its phase at the import, or null if it was already operating
     * @param item the latest matter that asks the council to confirm it, or null
     */
    @Schema(name = "ArrivalJson")
    record InitiativeImportJson(
            @Nullable Phase phase,
            UUID broughtBy,
            Instant broughtAt,
            @Nullable UUID item,
            InitiativeImport.Confirmation confirmation,
            List<PassedJson> milestones) {

        static InitiativeImportJson of(InitiativeImport it) {
            return new InitiativeImportJson(
                    it.phase(),
                    it.broughtBy(),
                    it.broughtAt(),
                    it.item(),
                    it.confirmation(),
                    it.passed().stream().map(PassedJson::of).toList());
        }
    }

    /**
     * @param decidedBy as free text
     * @param files ids of documents
     * @param undocumented whether it has no record of its own. It is then unknown when and by whom it was decided
     */
    record PassedJson(
            Phase phase,
            @Nullable LocalDate decided,
            @Nullable String decidedBy,
            @Nullable String minutes,
            List<String> files,
            boolean undocumented) {

        static PassedJson of(PassedMilestone it) {
            return it.undocumented()
                    ? new PassedJson(it.phase(), null, null, it.minutes(), it.files(), true)
                    : new PassedJson(it.phase(), it.day(), it.decidedBy(), it.minutes(), it.files(), false);
        }
    }

    private final InitiativeAccess access;
    private final InitiativeImportTable importTable;

    InitiativeImportApi(InitiativeAccess access, InitiativeImportTable importTable) {
        this.access = access;
        this.importTable = importTable;
    }

    @GetMapping("/{id}/arrival")
    @Operation(
            operationId = "arrival_arrival",
            summary = "Read the earlier history of an initiative that was brought in",
            description = "Returns 404 for an initiative that began in Hito.")
    InitiativeImportJson arrival(@PathVariable String id) {
        return importTable
                .of(access.visible(Ids.ofInitiative(id)).id())
                .map(InitiativeImportJson::of)
                .orElseThrow(InitiativeNotImported::new);
    }

    @Component
    static class InitiativeImportView implements ApiView<InitiativeImport, InitiativeImportJson> {

        @Override
        public InitiativeImportJson view(InitiativeImport initiativeImport) {
            return InitiativeImportJson.of(initiativeImport);
        }
    }

    @Component
    static class MilestoneView implements ApiView<PassedMilestone, PassedJson> {

        @Override
        public PassedJson view(PassedMilestone milestone) {
            return PassedJson.of(milestone);
        }
    }
}

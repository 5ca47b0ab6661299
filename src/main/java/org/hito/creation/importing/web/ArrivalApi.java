package org.hito.creation.importing.web;
import io.swagger.v3.oas.annotations.media.Schema;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.creation.importing.Arrival;
import org.hito.creation.importing.ArrivalRegister;
import org.hito.creation.importing.NotBroughtIn;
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
class ArrivalApi {

    /**
     * @param phase its phase at the import, or null if it was already operating
     * @param item the latest matter that asks the council to confirm it, or null
     */
    @Schema(name = "ArrivalJson")
    record ArrivalJson(
            @Nullable Phase phase,
            UUID broughtBy,
            Instant broughtAt,
            @Nullable UUID item,
            Arrival.Confirmation confirmation,
            List<PassedJson> milestones) {

        static ArrivalJson of(Arrival it) {
            return new ArrivalJson(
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
     */
    record PassedJson(Phase phase, LocalDate decided, String decidedBy, @Nullable String minutes, List<String> files) {

        static PassedJson of(PassedMilestone it) {
            return new PassedJson(it.phase(), it.day(), it.decidedBy(), it.minutes(), it.files());
        }
    }

    private final InitiativeAccess access;
    private final ArrivalRegister arrivals;

    ArrivalApi(InitiativeAccess access, ArrivalRegister arrivals) {
        this.access = access;
        this.arrivals = arrivals;
    }

    @GetMapping("/{id}/arrival")
    @Operation(operationId = "arrival_arrival", 
            summary = "Read the earlier history of an initiative that was brought in",
            description = "Returns 404 for an initiative that began in Hito.")
    ArrivalJson arrival(@PathVariable String id) {
        return arrivals.of(access.visible(Ids.ofInitiative(id)).id())
                .map(ArrivalJson::of)
                .orElseThrow(NotBroughtIn::new);
    }

    @Component
    static class ArrivalView implements ApiView<Arrival, ArrivalJson> {

        @Override
        public ArrivalJson view(Arrival arrival) {
            return ArrivalJson.of(arrival);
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

package org.hito.results.design.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.hito.results.design.EvaluationDesign;
import org.hito.results.design.EvaluationDesignPart;
import org.hito.results.design.EvaluationDesigns;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that read an initiative's evaluation design. */
@RestController
@RequestMapping("/api/initiatives/{id}/evaluation-design")
class DesignApi {

    private final EvaluationDesigns designs;
    private final InitiativeAccess access;

    DesignApi(EvaluationDesigns designs, InitiativeAccess access) {
        this.designs = designs;
        this.access = access;
    }

    /**
     * @param version from 1; the highest is current
     * @param person the author of this version
     */
    record DesignJson(
            int version, EvaluationDesignPart initiative, EvaluationDesignPart cluster, UUID person, Instant at) {

        static DesignJson of(EvaluationDesign it) {
            return new DesignJson(it.version(), it.own(), it.cluster(), it.person(), it.at());
        }
    }

    @GetMapping
    @Operation(summary = "Read the current evaluation design of an initiative")
    DesignJson last(@PathVariable String id) {
        return designs.last(access.visible(Ids.ofInitiative(id)).id())
                .map(DesignJson::of)
                .orElseThrow(() -> new NotFound("problem.evaluation-design-missing"));
    }

    @GetMapping("/versions")
    @Operation(summary = "List the versions of an evaluation design, newest first")
    List<DesignJson> versions(@PathVariable String id) {
        return designs.versions(access.visible(Ids.ofInitiative(id)).id()).stream()
                .map(DesignJson::of)
                .toList();
    }

    @Component
    static class View implements ApiView<EvaluationDesign, DesignJson> {

        @Override
        public DesignJson view(EvaluationDesign design) {
            return DesignJson.of(design);
        }
    }
}

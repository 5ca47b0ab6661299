package org.hito.organisation.overview.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.web.OrganisationQuery;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the directory of organisations. Request bodies follow the form {@code register-actor}. */
@RestController
@RequestMapping("/api/actors")
class OrganisationApi {

    private final Organisations organisations;
    private final OrganisationViews views;

    OrganisationApi(Organisations organisations, OrganisationViews views) {
        this.organisations = organisations;
        this.views = views;
    }

    @GetMapping
    @Operation(
            operationId = "actor_list",
            summary = "List organisations by name",
            description =
                    "`q` matches words of the name or the start of the tax id. `initiative` selects the participants of that initiative.")
    PageOf<OrganisationJson> list(
            @ParameterObject @ModelAttribute OrganisationQuery asked,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return organisations.page(asked.filter(), after, PageLimit.of(limit)).map(OrganisationViews::listed);
    }

    @GetMapping("/{id}")
    @Operation(operationId = "actor_actor", summary = "Read an organisation")
    OrganisationJson actor(@PathVariable String id) {
        return views.view(organisations.get(Ids.of(id, "problem.actor-not-found")));
    }
}

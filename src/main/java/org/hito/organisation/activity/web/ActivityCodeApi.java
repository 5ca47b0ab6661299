package org.hito.organisation.activity.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.organisation.activity.OrganisationActivities;
import org.hito.organisation.activity.OrganisationActivity;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that returns an organisation's economic activity codes (CIIU, Colombia's ISIC). */
@RestController
class ActivityCodeApi {

    private final OrganisationActivities activities;
    private final Organisations organisations;

    ActivityCodeApi(OrganisationActivities activities, Organisations organisations) {
        this.activities = activities;
        this.organisations = organisations;
    }

    @GetMapping("/api/actors/{id}/activity-codes")
    @Operation(summary = "Read the CIIU codes of an organisation")
    OrganisationActivity read(@PathVariable String id) {
        return activities.of(organisations.get(Ids.of(id, "problem.actor-not-found")));
    }
}

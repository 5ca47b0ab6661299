package org.hito.organisation.enrolment.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for enrolments. Request bodies follow the form {@code request-enrolment}. */
@RestController
class EnrolmentApi {

    private final Enrolments enrolments;
    private final EnrolmentViews views;
    private final Organisations organisations;

    EnrolmentApi(Enrolments enrolments, EnrolmentViews views, Organisations organisations) {
        this.enrolments = enrolments;
        this.views = views;
        this.organisations = organisations;
    }

    @GetMapping("/api/initiatives/{id}/enrolments")
    @Operation(summary = "List the enrolments of an initiative, newest first")
    PageOf<EnrolmentView> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return page(enrolments.of(Ids.ofInitiative(id)), after, limit);
    }

    @GetMapping("/api/actors/{id}/enrolments")
    @Operation(summary = "List the enrolments of a firm, newest first")
    PageOf<EnrolmentView> ofFirm(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID firm = organisations.get(Ids.of(id, "problem.actor-not-found")).id();
        return page(enrolments.ofFirm(firm), after, limit);
    }

    private PageOf<EnrolmentView> page(List<Enrolment> all, @Nullable String after, @Nullable Integer limit) {
        return PageOf.of(all, after, PageLimit.of(limit), Enrolment::id).map(views::view);
    }

    @GetMapping("/api/enrolments/{id}")
    @Operation(summary = "Read an enrolment")
    EnrolmentView enrolment(@PathVariable String id) {
        return views.view(enrolments.visible(of(id)));
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.enrolment-not-found");
    }
}

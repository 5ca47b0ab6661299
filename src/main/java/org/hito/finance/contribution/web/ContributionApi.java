package org.hito.finance.contribution.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.Optional;
import java.util.UUID;
import org.hito.finance.contribution.ContributionList;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading contributions: the cash or goods that organisations pledge to initiatives. */
@RestController
@RequestMapping("/api")
class ContributionApi {

    private final ContributionList list;
    private final ContributionViews views;
    private final Organisations organisations;

    ContributionApi(ContributionList list, ContributionViews views, Organisations organisations) {
        this.list = list;
        this.views = views;
        this.organisations = organisations;
    }

    @GetMapping("/contributions")
    @Operation(
            summary = "List contributions, newest first",
            description =
                    "For the team and auditors. Withdrawn contributions are listed only with `status=WITHDRAWN`, and applications with `APPLIED` or `REFUSED`.")
    PageOf<ContributionJson> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String project,
            @RequestParam(required = false) @Nullable String organisation,
            @RequestParam(defaultValue = "") String source,
            @RequestParam(defaultValue = "") String status,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        ContributionSource from = EnumParser.ofNullable(ContributionSource.values(), source);
        ContributionStatus now = EnumParser.ofNullable(ContributionStatus.values(), status);
        Optional<Ids.Filter> of = Ids.filter(initiative);
        Optional<Ids.Filter> about = Ids.filter(project);
        Optional<Ids.Filter> by = Ids.filter(organisation);
        int rows = PageLimit.of(limit);
        if (of.isEmpty() || about.isEmpty() || by.isEmpty()) {
            return PageOf.empty();
        }
        return page(
                new ContributionList.Filter(
                        of.get().id(), about.get().id(), by.get().id(), from, now),
                after,
                rows);
    }

    @GetMapping("/actors/{id}/contributions")
    @Operation(summary = "List the contributions of an organisation, newest first")
    PageOf<ContributionJson> ofActor(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID organisationId =
                organisations.get(Ids.of(id, "problem.actor-not-found")).id();
        return page(new ContributionList.Filter(null, null, organisationId, null, null), after, PageLimit.of(limit));
    }

    private PageOf<ContributionJson> page(ContributionList.Filter filter, @Nullable String after, int limit) {
        return list.page(filter, after, limit).with(views::all);
    }

    @GetMapping("/contributions/{id}")
    @Operation(summary = "Read a contribution")
    ContributionJson contribution(@PathVariable String id) {
        return views.view(views.readable(id));
    }
}

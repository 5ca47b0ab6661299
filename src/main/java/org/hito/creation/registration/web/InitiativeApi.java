package org.hito.creation.registration.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.command.NotACommand;
import org.hito.creation.phase.ReplanMilestone;
import org.hito.creation.phase.ReplanMilestoneRequest;
import org.hito.creation.phase.web.InitiativeJson;
import org.hito.creation.phase.web.InitiativeViews;
import org.hito.creation.phase.web.PlanPreview;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that list and read initiatives and preview a change of plan. */
@RestController
@RequestMapping("/api/initiatives")
class InitiativeApi {

    private final InitiativeList list;
    private final InitiativeViews views;
    private final ReplanMilestone replan;

    InitiativeApi(InitiativeList list, InitiativeViews views, ReplanMilestone replan) {
        this.list = list;
        this.views = views;
        this.replan = replan;
    }

    @GetMapping
    @Operation(summary = "List initiatives", description = "`annulled=true` lists the annulled ones instead.")
    PageOf<InitiativeJson> list(
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(defaultValue = "false") boolean late,
            @RequestParam(defaultValue = "false") boolean mine,
            @RequestParam(defaultValue = "false") boolean annulled,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        InitiativeList.Filter filter = new InitiativeList.Filter(
                EnumParser.ofNullable(InitiativeStatus.values(), status),
                EnumParser.ofNullable(Phase.values(), phase),
                q,
                late,
                mine);
        return list.page(filter.onlyAnnulled(annulled), after, PageLimit.of(limit))
                .map(InitiativeList.Row::id)
                .with(views::of);
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read an initiative with its milestones")
    InitiativeJson initiative(@PathVariable String id) {
        return views.of(Ids.ofInitiative(id));
    }

    @PostMapping("/{id}/plan/preview")
    @NotACommand(NotACommand.Reason.READ_ONLY)
    @Operation(summary = "Preview a change to the planned date of a milestone")
    PlanPreview preview(@PathVariable String id, @RequestBody ReplanMilestoneRequest sent) {
        return PlanPreview.of(replan.preview(Ids.ofInitiative(id), sent));
    }
}

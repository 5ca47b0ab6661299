package org.hito.creation.registration.web;

import java.net.URI;
import org.hito.creation.phase.web.InitiativeActs;
import org.hito.creation.phase.web.InitiativeJson;
import org.hito.creation.phase.web.InitiativeViews;
import org.hito.creation.phase.web.PlanPreview;
import org.hito.creation.phase.web.SentPlan;
import org.hito.creation.registration.RegisterInitiativeStart;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.Constants;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentAct;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Initiatives by API. */
@RestController
@RequestMapping("/api/initiatives")
class InitiativeApi {

    private final RegisterInitiativeStart start;
    private final InitiativeList list;
    private final InitiativeViews views;
    private final InitiativeActs acts;

    InitiativeApi(RegisterInitiativeStart start, InitiativeList list, InitiativeViews views, InitiativeActs acts) {
        this.start = start;
        this.list = list;
        this.views = views;
        this.acts = acts;
    }

    @PostMapping
    ResponseEntity<InitiativeJson> register(@RequestBody SentForm sent) {
        Initiative initiative = start.submitted(sent);
        return ResponseEntity.created(URI.create("/api/initiatives/" + initiative.id()))
                .body(views.of(initiative));
    }

    @GetMapping
    PageOf<InitiativeJson> list(
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(defaultValue = "false") boolean late,
            @RequestParam(defaultValue = "false") boolean mine,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        InitiativeList.Filter filter = new InitiativeList.Filter(
                Constants.ifNamed(InitiativeStatus.values(), status),
                Constants.ifNamed(Phase.values(), phase),
                q,
                late,
                mine);
        return list.page(filter, after, PageLimit.of(limit))
                .map(InitiativeList.Row::id)
                .with(views::of);
    }

    @GetMapping("/{id}")
    InitiativeJson initiative(@PathVariable String id) {
        return views.of(Ids.ofInitiative(id));
    }

    @PostMapping("/{id}/hold")
    InitiativeJson hold(@PathVariable String id, @RequestBody SentAct sent) {
        acts.hold(Ids.ofInitiative(id), sent);
        return views.of(Ids.ofInitiative(id));
    }

    @PostMapping("/{id}/resume")
    InitiativeJson resume(@PathVariable String id, @RequestBody SentAct sent) {
        acts.resume(Ids.ofInitiative(id), sent);
        return views.of(Ids.ofInitiative(id));
    }

    @PostMapping("/{id}/withdraw")
    InitiativeJson withdraw(@PathVariable String id, @RequestBody SentAct sent) {
        acts.withdraw(Ids.ofInitiative(id), sent);
        return views.of(Ids.ofInitiative(id));
    }

    @PostMapping("/{id}/plan")
    InitiativeJson plan(@PathVariable String id, @RequestBody SentPlan sent) {
        acts.plan(Ids.ofInitiative(id), sent);
        return views.of(Ids.ofInitiative(id));
    }

    /** What the same body would move if it were sent to {@code /plan}; changes nothing. */
    @PostMapping("/{id}/plan/preview")
    PlanPreview preview(@PathVariable String id, @RequestBody SentPlan sent) {
        return acts.preview(Ids.ofInitiative(id), sent);
    }
}

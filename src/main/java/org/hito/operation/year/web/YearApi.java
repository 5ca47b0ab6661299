package org.hito.operation.year.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.action.ActionAccess;
import org.hito.operation.year.action.ActionProgressRequest;
import org.hito.operation.year.action.ReportActionProgress;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for an initiative's operating years. */
@RestController
@RequestMapping("/api/initiatives/{id}/years")
class YearApi {

    private final VisibleYears years;
    private final YearActions actions;
    private final ReadYear read;
    private final CommunityCalendar calendar;
    private final ActionAccess access;
    private final ReportActionProgress reportActionProgress;

    YearApi(
            VisibleYears years,
            YearActions actions,
            ReadYear read,
            CommunityCalendar calendar,
            ActionAccess access,
            ReportActionProgress reportActionProgress) {
        this.years = years;
        this.actions = actions;
        this.read = read;
        this.calendar = calendar;
        this.access = access;
        this.reportActionProgress = reportActionProgress;
    }

    @InitBinder
    void numbers(WebDataBinder binder) {
        binder.registerCustomEditor(int.class, new YearNumberEditor());
    }

    @GetMapping
    @Operation(summary = "List the operating years of an initiative, newest first")
    PageOf<YearJson> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        PageOf<OperatingYear> page =
                PageOf.of(years.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), OperatingYear::number);
        Map<UUID, List<YearAction>> plans =
                actions.of(page.items().stream().map(OperatingYear::id).toList());
        return page.map(it -> YearJson.of(it, plans.getOrDefault(it.id(), List.of()), calendar));
    }

    @GetMapping("/{year}")
    @Operation(summary = "Read an operating year with its plan, reports and evaluation")
    YearView one(@PathVariable String id, @PathVariable int year) {
        return read.of(years.of(Ids.ofInitiative(id), year));
    }

    @GetMapping("/{year}/papers/{number}")
    @Operation(summary = "Read a document of an operating year as it was submitted")
    VisibleYears.FrozenDocument paper(@PathVariable String id, @PathVariable int year, @PathVariable int number) {
        return years.document(Ids.ofInitiative(id), year, number);
    }

    @PostMapping("/{year}/actions/{action}/preview")
    @NotACommand(NotACommand.Reason.READ_ONLY)
    @Operation(summary = "Preview how a progress report would change the plan's dates")
    ActionPreview preview(
            @PathVariable String id,
            @PathVariable int year,
            @PathVariable String action,
            @RequestBody ActionProgressRequest sent) {
        return ActionPreview.of(
                reportActionProgress.preview(access.find(Ids.ofInitiative(id), year, ofAction(action)), sent));
    }

    private static UUID ofAction(String id) {
        return Ids.of(id, "problem.action-not-found");
    }
}

package org.hito.operation.year.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import org.hito.command.NotACommand;
import org.hito.form.FormInvalid;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.operation.year.action.ActionBaselines;
import org.hito.operation.year.action.ActionLinks;
import org.hito.operation.year.action.ActionProgressRequest;
import org.hito.operation.year.action.ProgressRules;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.InvalidData;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The page on which the owner of an annual plan's action reports progress through a secret link, without signing in. It
 * shows only that action, and viewing it changes nothing. An unknown link gives 404.
 */
@Controller
@RequestMapping("/progress/{secret}")
class ActionOwnerPages {

    private final ActionLinks links;
    private final ActionBaselines baselines;
    private final UnfinishedPredecessors predecessors;
    private final Initiatives initiatives;
    private final CommunityCalendar calendar;
    private final ProgressRules rules;

    ActionOwnerPages(
            ActionLinks links,
            ActionBaselines baselines,
            UnfinishedPredecessors predecessors,
            Initiatives initiatives,
            CommunityCalendar calendar,
            ProgressRules rules) {
        this.links = links;
        this.baselines = baselines;
        this.predecessors = predecessors;
        this.initiatives = initiatives;
        this.calendar = calendar;
        this.rules = rules;
    }

    @GetMapping
    String read(@PathVariable String secret, HttpServletResponse response, Model model) {
        ActionLinks.LinkedAction linkedAction = links.open(secret);
        return show(
                secret,
                linkedAction,
                new ActionProgressRequest(linkedAction.action().progress(), null, null, false, null, null),
                response,
                model);
    }

    @PostMapping
    @NotACommand(
            value = NotACommand.Reason.SECRET_LINK,
            api = "POST /api/initiatives/{id}/years/{year}/actions/{action}")
    String tell(
            @PathVariable String secret,
            @RequestParam(required = false) @Nullable Integer progress,
            @RequestParam(required = false) @Nullable String note,
            HttpServletResponse response,
            Model model) {
        ActionLinks.LinkedAction linkedAction = links.open(secret);
        ActionProgressRequest sent = new ActionProgressRequest(progress, note, null, false, null, null);
        try {
            var progressReport = rules.read(linkedAction.year(), linkedAction.action(), sent);
            links.reportProgress(secret, progressReport.progress(), progressReport.note());
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("errors", invalid.errors());
            return show(secret, linkedAction, sent, response, model);
        }
        model.addAttribute("thanked", true);
        return show(secret, linkedAction, sent, response, model);
    }

    private String show(
            String secret,
            ActionLinks.LinkedAction linkedAction,
            ActionProgressRequest sent,
            HttpServletResponse response,
            Model model) {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Robots-Tag", "noindex");
        response.setHeader("Referrer-Policy", "no-referrer");
        model.addAttribute("secret", secret);
        model.addAttribute("action", linkedAction.action());
        model.addAttribute(
                "initiative", initiatives.get(linkedAction.year().initiative()).name());
        model.addAttribute(
                "missing",
                Optional.ofNullable(baselines
                                .missing(linkedAction.year(), linkedAction.action())
                                .orElse(null))
                        .map(ActionBaselines.MissingBaseline::indicator)
                        .orElse(null));
        model.addAttribute(
                "awaited",
                linkedAction.action().ahead()
                        ? predecessors.awaited(
                                linkedAction.year(), linkedAction.action().id())
                        : List.of());
        model.addAttribute("late", linkedAction.action().late(calendar.today()));
        model.addAttribute("sent", sent);
        if (!model.containsAttribute("errors")) {
            model.addAttribute("errors", List.<InvalidData.Error>of());
        }
        return "operation/owner";
    }
}

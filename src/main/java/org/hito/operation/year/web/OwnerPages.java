package org.hito.operation.year.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import org.hito.command.NotACommand;
import org.hito.form.FormInvalid;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.ActionLinks;
import org.hito.operation.year.ActionStart;
import org.hito.operation.year.ProgressRules;
import org.hito.operation.year.SentProgress;
import org.hito.operation.year.WaitingActions;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.InvalidData;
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
 * The page at an action's secret link, where its owner reports progress. It shows only that action, and viewing it changes
 * nothing. Any other link is not found.
 */
@Controller
@RequestMapping("/progress/{secret}")
class OwnerPages {

    private final ActionLinks links;
    private final ActionStart start;
    private final WaitingActions waiting;
    private final Initiatives initiatives;
    private final CommunityCalendar calendar;
    private final ProgressRules rules;

    OwnerPages(
            ActionLinks links,
            ActionStart start,
            WaitingActions waiting,
            Initiatives initiatives,
            CommunityCalendar calendar,
            ProgressRules rules) {
        this.links = links;
        this.start = start;
        this.waiting = waiting;
        this.initiatives = initiatives;
        this.calendar = calendar;
        this.rules = rules;
    }

    @GetMapping
    String read(@PathVariable String secret, HttpServletResponse response, Model model) {
        ActionLinks.Opened opened = links.open(secret);
        return show(
                secret,
                opened,
                new SentProgress(opened.action().progress(), null, null, false, null, null),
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
        ActionLinks.Opened opened = links.open(secret);
        SentProgress sent = new SentProgress(progress, note, null, false, null, null);
        try {
            var told = rules.read(opened.year(), opened.action(), sent);
            links.tell(secret, told.progress(), told.note());
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("errors", invalid.errors());
            return show(secret, opened, sent, response, model);
        }
        model.addAttribute("thanked", true);
        return show(secret, opened, sent, response, model);
    }

    private String show(
            String secret, ActionLinks.Opened opened, SentProgress sent, HttpServletResponse response, Model model) {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Robots-Tag", "noindex");
        response.setHeader("Referrer-Policy", "no-referrer");
        model.addAttribute("secret", secret);
        model.addAttribute("action", opened.action());
        model.addAttribute(
                "initiative", initiatives.get(opened.year().initiative()).name());
        model.addAttribute(
                "missing",
                Optional.ofNullable(
                                start.missing(opened.year(), opened.action()).orElse(null))
                        .map(ActionStart.Missing::indicator)
                        .orElse(null));
        model.addAttribute(
                "awaited",
                opened.action().ahead()
                        ? waiting.awaited(opened.year(), opened.action().id())
                        : List.of());
        model.addAttribute("late", opened.action().late(calendar.today()));
        model.addAttribute("sent", sent);
        if (!model.containsAttribute("errors")) {
            model.addAttribute("errors", List.<InvalidData.Error>of());
        }
        return "operation/owner";
    }
}

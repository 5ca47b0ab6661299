package org.hito.operation.year.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.schedule.DateMove;
import org.hito.initiative.schedule.DateMoves;
import org.hito.initiative.schedule.PostponementBreakdown;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.action.ActionAccess;
import org.hito.operation.year.action.ActionProgressRequest;
import org.hito.operation.year.action.PlannedAction;
import org.hito.operation.year.action.ReportActionProgress;
import org.hito.operation.year.amendment.DropAction;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The page on which an initiative's team reports the progress of an action in the annual plan, and previews which other
 * actions a delay would move.
 */
@Controller
@RequestMapping("/initiatives/{id}/years/{year}/actions/{action}")
class ActionPages {

    private static final String PAGE = "operation/action";

    private final ReportActionProgress reportActionProgress;
    private final InitiativeFrames frames;
    private final ActionAccess access;
    private final Commands commands;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final DateMoves dateMoves;
    private final ActionPrerequisitesSection prerequisites;
    private final DropAction dropAction;

    ActionPages(
            ReportActionProgress reportActionProgress,
            InitiativeFrames frames,
            ActionAccess access,
            Commands commands,
            CommunityCalendar calendar,
            WorkingDays days,
            DateMoves dateMoves,
            ActionPrerequisitesSection prerequisites,
            DropAction dropAction) {
        this.reportActionProgress = reportActionProgress;
        this.frames = frames;
        this.access = access;
        this.commands = commands;
        this.calendar = calendar;
        this.days = days;
        this.dateMoves = dateMoves;
        this.prerequisites = prerequisites;
        this.dropAction = dropAction;
    }

    /** The action that the path names. */
    private record ActionPath(UUID initiative, int year, UUID action) {

        static ActionPath of(String id, int year, String action) {
            return new ActionPath(Ids.ofInitiative(id), year, Ids.of(action, "problem.action-not-found"));
        }

        Target target() {
            return Target.of(initiative).with("year", year).with("action", action);
        }
    }

    private PlannedAction find(ActionPath actionPath) {
        return access.find(actionPath.initiative, actionPath.year, actionPath.action);
    }

    @GetMapping
    String form(@PathVariable String id, @PathVariable int year, @PathVariable String action, Model model) {
        ActionPath actionPath = ActionPath.of(id, year, action);
        PlannedAction subject = find(actionPath);
        addChanges(subject, model);
        Optional<ProblemException> rests =
                reportActionProgress.permission(subject).denial().filter(StateConflict.class::isInstance);
        if (rests.isPresent()) {
            model.addAttribute("rests", rests.get());
            model.addAttribute("initiative", frames.of(actionPath.initiative));
            model.addAttribute("year", year);
            model.addAttribute("action", subject.action());
            model.addAttribute("earlierMoves", moves(subject));
            return PAGE;
        }
        return show(
                subject, new ActionProgressRequest(subject.action().progress(), null, null, true, null, null), model);
    }

    @PostMapping
    String change(
            @PathVariable String id,
            @PathVariable int year,
            @PathVariable String action,
            @RequestParam(required = false) @Nullable Integer progress,
            @RequestParam(required = false) @Nullable String note,
            @RequestParam(required = false) @Nullable String end,
            @RequestParam(defaultValue = "false") boolean following,
            @RequestParam(defaultValue = "") String grounds,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        ActionPath actionPath = ActionPath.of(id, year, action);
        ActionProgressRequest sent = new ActionProgressRequest(progress, note, end, following, grounds, null);
        try {
            commands.run(ReportActionProgress.class, actionPath.target(), sent);
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("errors", invalid.errors());
            return show(find(actionPath), sent, model);
        }
        flash.addFlashAttribute("notice", "operation.tell.done");
        flash.addFlashAttribute("noticeTone", "good");
        return "redirect:/initiatives/" + id + "/years/" + year;
    }

    /**
     * Renders the same page with the moves. A script swaps in only that part, so errors are also returned as a normal
     * response.
     */
    @PostMapping("/preview")
    @NotACommand(NotACommand.Reason.READ_ONLY)
    String preview(
            @PathVariable String id,
            @PathVariable int year,
            @PathVariable String action,
            @RequestParam(required = false) @Nullable Integer progress,
            @RequestParam(required = false) @Nullable String note,
            @RequestParam(required = false) @Nullable String end,
            @RequestParam(defaultValue = "false") boolean following,
            @RequestParam(defaultValue = "") String grounds,
            Model model) {
        ActionPath actionPath = ActionPath.of(id, year, action);
        ActionProgressRequest sent = new ActionProgressRequest(progress, note, end, following, grounds, null);
        PlannedAction subject = find(actionPath);
        model.addAttribute("previewing", true);
        try {
            List<ActionPreview.MovedAction> moves = ActionPreview.of(reportActionProgress.preview(
                            subject, new ActionProgressRequest(progress, note, end, following, null, null)))
                    .moves();
            model.addAttribute("moves", moves);
            moves.stream()
                    .findFirst()
                    .flatMap(it ->
                            PostponementBreakdown.of(it.from(), calendar.today(), calendar.today(), it.to(), days))
                    .ifPresent(it -> model.addAttribute("split", it));
        } catch (FormInvalid invalid) {
            model.addAttribute("errors", invalid.errors());
        }
        return show(subject, sent, model);
    }

    private String show(PlannedAction subject, ActionProgressRequest sent, Model model) {
        reportActionProgress.permission(subject).require();
        OperatingYear operatingYear = subject.year();
        YearAction action = subject.action();
        model.addAttribute("initiative", frames.of(operatingYear.initiative()));
        model.addAttribute("year", operatingYear.number());
        model.addAttribute("action", action);
        model.addAttribute("earlierMoves", moves(subject));
        prerequisites.addTo(model, operatingYear, action);
        addChanges(subject, model);
        model.addAttribute("sent", sent);
        if (!model.containsAttribute("errors")) {
            model.addAttribute("errors", List.<InvalidData.Error>of());
        }
        return PAGE;
    }

    private void addChanges(PlannedAction subject, Model model) {
        model.addAttribute("mayChange", commands.permits(DropAction.class, subject));
        model.addAttribute("mayAnnul", dropAction.canBeAnnulled(subject));
    }

    private List<DateMove> moves(PlannedAction subject) {
        return dateMoves.in(subject.year().initiative()).of(subject.action().id());
    }
}

package org.hito.creation.phase.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.creation.phase.PlanLaunch;
import org.hito.creation.phase.ReplanMilestone;
import org.hito.creation.phase.ReplanMilestoneRequest;
import org.hito.form.FormInvalid;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.schedule.LaunchDates;
import org.hito.initiative.schedule.MilestonePlan;
import org.hito.initiative.schedule.MilestonePlanHistory;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.hito.initiative.schedule.PostponementBreakdown;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.InvalidData;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page on which the director previews and changes the planned date of a milestone. */
@Controller
class PlanPages {

    private static final Pattern DAYS = Pattern.compile("\\+?[0-9]{1,4}");
    private static final ReplanMilestoneRequest NOTHING = new ReplanMilestoneRequest(null, null, null, true, null);

    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final MilestonePlanHistory plan;
    private final Outlooks outlooks;
    private final LaunchDates launches;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final Commands commands;
    private final ReplanMilestone replan;

    PlanPages(
            InitiativeAccess access,
            InitiativeFrames frames,
            MilestonePlanHistory plan,
            Outlooks outlooks,
            LaunchDates launches,
            CommunityCalendar calendar,
            WorkingDays days,
            Commands commands,
            ReplanMilestone replan) {
        this.access = access;
        this.frames = frames;
        this.plan = plan;
        this.outlooks = outlooks;
        this.launches = launches;
        this.calendar = calendar;
        this.days = days;
        this.commands = commands;
        this.replan = replan;
    }

    /** @param added previews what moves if the running phase takes this many working days more */
    @TodayOnly
    @GetMapping("/initiatives/{id}/plan")
    String form(
            @PathVariable String id,
            @RequestParam(name = "days", required = false) @Nullable String added,
            Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        Phase phase = openPhase(initiative);
        if (phase == null || added == null) {
            return show(initiative.id(), NOTHING, model);
        }
        String typed = added.strip();
        model.addAttribute("days", typed);
        if (!DAYS.matcher(typed).matches()) {
            model.addAttribute("daysInvalid", true);
            return show(initiative.id(), NOTHING, model);
        }
        LocalDate later = days.plus(from(initiative, initiative.milestone(phase).planned()), Integer.parseInt(typed));
        return preview(id, new ReplanMilestoneRequest(phase.name(), later.toString(), null, true, null), model);
    }

    /** The running phase, unless its milestone is approved already. */
    private static @Nullable Phase openPhase(Initiative initiative) {
        Phase phase = initiative.phase();
        return phase == null || initiative.milestone(phase).status().approved() ? null : phase;
    }

    private Optional<PostponementBreakdown> split(Initiative initiative, MilestonePlan.Move move) {
        LocalDate earliest = move.phase() == initiative.phase() ? from(initiative, move.from()) : calendar.today();
        return PostponementBreakdown.of(move.from(), calendar.today(), earliest, move.to(), days);
    }

    /** The planned date, or the currently expected one if that is later; never a past date. */
    private LocalDate from(Initiative initiative, LocalDate planned) {
        Optional<LocalDate> expected =
                Optional.ofNullable(outlooks.of(initiative).next()).map(Outlook.MilestoneForecast::expected);
        return Stream.of(planned, calendar.today(), expected.orElse(planned))
                .max(Comparator.naturalOrder())
                .orElse(planned);
    }

    @PostMapping("/initiatives/{id}/plan")
    String change(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable String planned,
            @RequestParam(required = false) @Nullable String grounds,
            @RequestParam(defaultValue = "false") boolean following,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        ReplanMilestoneRequest sent = new ReplanMilestoneRequest(phase, planned, grounds, following, null);
        try {
            commands.run(ReplanMilestone.class, Target.of(Ids.ofInitiative(id)), sent);
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return refused(id, sent, invalid, model);
        }
        flash.addFlashAttribute("notice", "creation.replanned");
        flash.addFlashAttribute("noticeTone", "good");
        return "redirect:/initiatives/" + id;
    }

    /** Shows the page with the dates that would move. A script swaps in that part, so the response is a success, not an error. */
    @PostMapping("/initiatives/{id}/plan/preview")
    @NotACommand(NotACommand.Reason.READ_ONLY)
    String preview(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable String planned,
            @RequestParam(required = false) @Nullable String grounds,
            @RequestParam(defaultValue = "false") boolean following,
            Model model) {
        return preview(id, new ReplanMilestoneRequest(phase, planned, grounds, following, null), model);
    }

    private String preview(String id, ReplanMilestoneRequest sent, Model model) {
        model.addAttribute("previewing", true);
        try {
            Initiative initiative = access.visible(Ids.ofInitiative(id));
            List<MilestonePlan.Move> moves = replan.preview(initiative.id(), sent);
            model.addAttribute("moves", PlanPreview.of(moves).moves());
            moves.stream()
                    .findFirst()
                    .flatMap(it -> split(initiative, it))
                    .ifPresent(it -> model.addAttribute("split", it));
        } catch (FormInvalid invalid) {
            return refused(id, sent, invalid, model);
        }
        return show(Ids.ofInitiative(id), sent, model);
    }

    private String refused(String id, ReplanMilestoneRequest sent, FormInvalid invalid, Model model) {
        model.addAttribute("errors", invalid.errors());
        return show(Ids.ofInitiative(id), sent, model);
    }

    private String show(UUID id, ReplanMilestoneRequest sent, Model model) {
        Initiative initiative = access.visible(id);
        replan.permission(initiative).require();
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute(
                "dates",
                initiative.status() == InitiativeStatus.CLOSED
                        ? List.of()
                        : plan.of(initiative).stream()
                                .filter(it -> it.reached() == null)
                                .toList());
        model.addAttribute("sent", sent);
        model.addAttribute("launch", commands.permits(PlanLaunch.class, initiative) ? launches.of(id) : null);
        model.addAttribute("saved", replan.fields(initiative, Target.NONE));
        model.addAttribute("running", openPhase(initiative));
        model.addAttribute("today", calendar.today());
        if (!model.containsAttribute("errors")) {
            model.addAttribute("errors", List.<InvalidData.Error>of());
        }
        return "creation/plan";
    }
}

package org.hito.creation.progress.web;

import java.util.Optional;
import java.util.stream.Stream;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.TeamStep;
import org.hito.creation.progress.TeamSteps;
import org.hito.initiative.Initiative;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.page.TaskCorrections;
import org.hito.workflow.teamwork.StepTodos;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows any of the four phases, and leads from a step to the page on which its reader can do the most. */
@Controller
@RequestMapping("/initiatives/{id}")
class PhasePages {

    private final TeamSteps steps;
    private final PhaseViews views;
    private final StepPageView view;
    private final InitiativeFrames frames;
    private final ObjectProvider<TaskCorrections> corrections;
    private final StepTodos todos;

    PhasePages(
            TeamSteps steps,
            PhaseViews views,
            StepPageView view,
            InitiativeFrames frames,
            ObjectProvider<TaskCorrections> corrections,
            StepTodos todos) {
        this.steps = steps;
        this.views = views;
        this.view = view;
        this.frames = frames;
        this.corrections = corrections;
        this.todos = todos;
    }

    @GetMapping("/phases/{phase}")
    String phase(@PathVariable String id, @PathVariable String phase, Model model) {
        Initiative initiative = steps.initiative(id);
        model.addAttribute("phaseView", views.page(initiative, PhaseViews.phase(phase)));
        model.addAttribute("initiative", frames.of(initiative));
        return "creation/phase";
    }

    /** @param correct whether a completed step opens for a correction, where that is allowed */
    @GetMapping("/steps/{step}")
    @TodayOnly
    String step(
            @PathVariable String id,
            @PathVariable String step,
            @RequestParam(defaultValue = "false") boolean correct,
            Model model) {
        Initiative initiative = steps.initiative(id);
        TeamStep found = steps.lookUp(initiative, step).orElse(null);
        if (found == null) {
            // A migration may have removed a step that is still among somebody's tasks.
            return "redirect:"
                    + todos.open(initiative.id(), step)
                            .orElseThrow(TeamSteps::notFound)
                            .path();
        }
        if (found.permissionToDraft().isGranted()) {
            return "redirect:" + found.url();
        }
        Optional<String> correction = Stream.ofNullable(found.step().lastDone())
                .flatMap(task -> corrections.stream().flatMap(it -> it.page(task.facts()).stream()))
                .findFirst();
        if (correct && correction.isPresent()) {
            return "redirect:" + correction.get();
        }
        model.addAttribute("correction", correction.orElse(null));
        return view.readOnly(found, model);
    }
}

package org.hito.creation.revision.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.creation.revision.OpenRevision;
import org.hito.creation.revision.RevisionSteps;
import org.hito.creation.revision.RevisionSubmission;
import org.hito.creation.revision.StrategyRevision;
import org.hito.creation.revision.VisibleRevisions;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The pages of an initiative's strategy revisions. */
@Controller
@RequestMapping("/initiatives/{id}/strategy-revisions")
class RevisionPages {

    private final InitiativeAccess access;
    private final VisibleRevisions revisions;
    private final RevisionSteps steps;
    private final RevisionViews views;
    private final InitiativeFrames frames;
    private final Commands commands;

    RevisionPages(
            InitiativeAccess access,
            VisibleRevisions revisions,
            RevisionSteps steps,
            RevisionViews views,
            InitiativeFrames frames,
            Commands commands) {
        this.access = access;
        this.revisions = revisions;
        this.steps = steps;
        this.views = views;
        this.frames = frames;
        this.commands = commands;
    }

    @GetMapping
    String list(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<StrategyRevision> visible = revisions.of(initiative);
        boolean noneOpen = visible.stream().noneMatch(it -> it.status().open());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("revisions", visible);
        model.addAttribute("noneOpen", noneOpen);
        model.addAttribute(
                "obstacle", StrategyRevision.revisable(initiative).denial().orElse(null));
        model.addAttribute(
                "options",
                noneOpen && commands.permits(OpenRevision.class, initiative)
                        ? steps.options(initiative.id(), null)
                        : List.of());
        return "creation/revisions";
    }

    @GetMapping("/{revision}")
    String revision(@PathVariable String id, @PathVariable String revision, Model model) {
        return show(revisions.get(id, revision), null, model);
    }

    @GetMapping("/{revision}/submissions/{number}")
    String submission(
            @PathVariable String id, @PathVariable String revision, @PathVariable String number, Model model) {
        StrategyRevision found = revisions.get(id, revision);
        return show(found, revisions.submission(found, number), model);
    }

    private String show(StrategyRevision revision, @Nullable RevisionSubmission submission, Model model) {
        Initiative initiative = access.visible(revision.initiative());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("view", views.page(initiative, revision, submission));
        return "creation/revision";
    }
}

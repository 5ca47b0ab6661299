package org.hito.operation.continuity.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.operation.continuity.AddBacking;
import org.hito.operation.continuity.Backing;
import org.hito.operation.continuity.BackingPreparationRequest;
import org.hito.operation.continuity.BackingPreparations;
import org.hito.operation.continuity.BackingRequest;
import org.hito.operation.continuity.PrepareBackingEnd;
import org.hito.platform.Ids;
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
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The page of the policies, plans and governments that back an initiative, with their end dates and the preparations for
 * them.
 */
@Controller
@RequestMapping("/initiatives/{id}/continuity")
class ContinuityPages {

    private final BackingPreparations preparations;
    private final InitiativeFrames frames;
    private final InitiativeAccess access;
    private final Commands commands;

    ContinuityPages(
            BackingPreparations preparations, InitiativeFrames frames, InitiativeAccess access, Commands commands) {
        this.preparations = preparations;
        this.frames = frames;
        this.access = access;
        this.commands = commands;
    }

    @GetMapping
    String all(@PathVariable String id, Model model) {
        return show(Ids.ofInitiative(id), model);
    }

    @PostMapping
    String add(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String kind,
            @RequestParam(required = false) @Nullable String name,
            @RequestParam(name = "ends", required = false) @Nullable String day,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        BackingRequest sent = new BackingRequest(kind, name, day, null);
        model.addAttribute("sent", sent);
        return done(
                id,
                "operation.backing.done.added",
                response,
                model,
                flash,
                it -> commands.run(AddBacking.class, it, sent));
    }

    @PostMapping("/{backing}")
    String prepare(
            @PathVariable String id,
            @PathVariable String backing,
            @RequestParam(required = false) @Nullable String prepared,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        UUID of = Ids.of(backing, "problem.backing-not-found");
        model.addAttribute("preparing", of);
        model.addAttribute("typed", prepared);
        return done(
                id,
                "operation.backing.done.prepared",
                response,
                model,
                flash,
                it -> commands.run(
                        PrepareBackingEnd.class,
                        it.with("backing", of),
                        new BackingPreparationRequest(prepared, null)));
    }

    private String done(
            String id,
            String flashMessage,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash,
            Consumer<Target> command) {
        UUID initiative = Ids.ofInitiative(id);
        try {
            command.accept(Target.of(initiative));
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("errors", invalid.errors());
            return show(initiative, model);
        }
        flash.addFlashAttribute("notice", flashMessage);
        flash.addFlashAttribute("noticeTone", "good");
        return "redirect:/initiatives/" + initiative + "/continuity";
    }

    private String show(UUID initiative, Model model) {
        Initiative shown = access.visible(initiative);
        model.addAttribute("initiative", frames.of(shown));
        model.addAttribute("lines", preparations.lines(initiative));
        model.addAttribute("acts", commands.permits(AddBacking.class, shown));
        model.addAttribute("kinds", Backing.Kind.values());
        if (!model.containsAttribute("errors")) {
            model.addAttribute("errors", List.<InvalidData.Error>of());
        }
        return "operation/continuity";
    }
}

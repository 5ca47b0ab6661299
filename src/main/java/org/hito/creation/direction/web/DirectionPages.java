package org.hito.creation.direction.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.body.MoveInitiative;
import org.hito.creation.direction.AddTeamMember;
import org.hito.creation.direction.DirectedInitiative;
import org.hito.creation.direction.RemoveTeamMember;
import org.hito.creation.direction.TeamRoster;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.team.TeamGaps;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows the team of an initiative and its deciding council. */
@Controller
@RequestMapping("/initiatives/{id}/direction")
class DirectionPages {

    private final DirectionViews views;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final TeamRoster roster;
    private final Bodies bodies;
    private final MoveInitiative move;
    private final Commands commands;
    private final TeamGaps gaps;

    DirectionPages(
            DirectionViews views,
            InitiativeAccess access,
            InitiativeFrames frames,
            TeamRoster roster,
            Bodies bodies,
            MoveInitiative move,
            Commands commands,
            TeamGaps gaps) {
        this.views = views;
        this.access = access;
        this.frames = frames;
        this.roster = roster;
        this.bodies = bodies;
        this.move = move;
        this.commands = commands;
        this.gaps = gaps;
    }

    @GetMapping
    String direction(@PathVariable String id, Model model) {
        Initiative initiative = access.requireNameAccess(Ids.ofInitiative(id));
        DirectedInitiative subject = new DirectedInitiative(initiative);
        model.addAttribute("shown", views.view(subject));
        if (access.seesMoreThanName(initiative)) {
            model.addAttribute("initiative", frames.of(initiative));
        }
        model.addAttribute("missing", initiative.status().open() ? gaps.missing(initiative.id()) : List.of());
        model.addAttribute("members", roster.of(initiative));
        model.addAttribute(
                "mayRemove",
                commands.permits(RemoveTeamMember.class, new RemoveTeamMember.Removal(subject, "", "", "")));
        model.addAttribute(
                "candidates",
                commands.permits(AddTeamMember.class, subject) ? roster.candidates(initiative) : Map.of());
        addCouncil(initiative, model);
        return "creation/direction";
    }

    private void addCouncil(Initiative initiative, Model model) {
        UUID council = initiative.body();
        model.addAttribute("council", council == null ? null : bodies.get(council));
        MoveInitiative.Movable movable = new MoveInitiative.Movable(initiative);
        List<Body> destinations = move.permission(movable).isGranted() ? move.destinations(initiative) : List.of();
        model.addAttribute("destinations", destinations);
        model.addAttribute(
                "movable", !destinations.isEmpty() && move.precondition(movable).isGranted());
    }
}

package org.hito.project.group.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.web.ListExport;
import org.hito.project.group.FormWorkingGroup;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Lists the working groups of an initiative. */
@Controller
@RequestMapping("/initiatives/{id}/groups")
class GroupPages {

    private final GroupViews groups;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final Commands commands;

    GroupPages(GroupViews groups, InitiativeFrames frames, Initiatives initiatives, Commands commands) {
        this.groups = groups;
        this.frames = frames;
        this.initiatives = initiatives;
        this.commands = commands;
    }

    @GetMapping
    String list(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("shown", frames.of(initiative));
        List<GroupViews.GroupView> all = groups.of(initiative);
        model.addAttribute("groups", all);
        model.addAttribute("mayForm", commands.permits(FormWorkingGroup.class, initiatives.get(initiative)));
        ListExport.offer(model, "groups", all)
                .column("topic", it -> it.theme())
                .column("purpose", it -> it.purpose())
                .column("members", it -> it.members().size())
                .column("projects", it -> it.projects().size())
                .column("end", it -> it.closedAt());
        return "project/groups";
    }
}

package org.hito.project.group.web;

import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.project.group.ChangeWorkingGroup;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.WorkingGroup;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page of a working group, which shows its members and projects to the members and the team. */
@Controller
@RequestMapping("/groups/{id}")
class WorkingGroupPages {

    private final GroupViews groups;
    private final ProjectAccess access;
    private final Initiatives initiatives;
    private final InitiativeAccess initiativeAccess;
    private final Commands commands;

    WorkingGroupPages(
            GroupViews groups,
            ProjectAccess access,
            Initiatives initiatives,
            InitiativeAccess initiativeAccess,
            Commands commands) {
        this.groups = groups;
        this.access = access;
        this.initiatives = initiatives;
        this.initiativeAccess = initiativeAccess;
        this.commands = commands;
    }

    @GetMapping
    String group(@PathVariable String id, Model model) {
        WorkingGroup group = visibleGroup(id);
        Initiative initiative = initiatives.get(group.initiative());
        model.addAttribute("group", groups.view(group));
        model.addAttribute("initiativeName", initiative.name());
        model.addAttribute("seesInitiative", initiativeAccess.seesMoreThanName(initiative));
        model.addAttribute("mayChange", commands.permits(ChangeWorkingGroup.class, group));
        model.addAttribute("mayPropose", group.open() && commands.permits(ProposeProjectStart.class, initiative));
        return "project/group";
    }

    private WorkingGroup visibleGroup(String id) {
        return access.group(Ids.of(id, "problem.group-not-found"));
    }
}

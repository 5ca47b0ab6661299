package org.hito.project.group.web;

import java.util.UUID;
import org.hito.command.Commands;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.project.group.FormWorkingGroup;
import org.hito.project.group.web.GroupViews.GroupView;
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
    private final Lists lists;

    GroupPages(GroupViews groups, InitiativeFrames frames, Initiatives initiatives, Commands commands, Lists lists) {
        this.groups = groups;
        this.frames = frames;
        this.initiatives = initiatives;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping
    String list(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("mayForm", commands.permits(FormWorkingGroup.class, initiatives.get(initiative)));
        RecordList<GroupView> list = lists.of("groups", groups.of(initiative));
        Column<GroupView> topic = list.text("topic", GroupView::theme)
                .searched()
                .link(it -> "/groups/" + it.id())
                .drawnBy("project/groups :: closed");
        list.text("purpose", GroupView::purpose).searched().below(topic);
        list.number("members", it -> it.members().size()).exportOnly();
        list.number("projects", it -> it.projects().size()).exportOnly();
        list.time("end", GroupView::closedAt).exportOnly();
        list.text(
                        "member-names",
                        it -> it.members().stream()
                                .map(GroupViews.Member::displayName)
                                .toList())
                .heading("project.group.members")
                .searched()
                .unsorted()
                .pageOnly();
        list.text(
                        "project-names",
                        it -> it.projects().stream()
                                .map(GroupViews.GroupProject::name)
                                .toList())
                .heading("export.column.projects")
                .drawnBy("project/groups :: projects")
                .searched()
                .unsorted()
                .pageOnly();
        list.empty("users-group", "project.groups.none", "project.groups.none.text")
                .addTo(model);
        return "project/groups";
    }
}

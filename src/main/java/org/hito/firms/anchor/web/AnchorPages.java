package org.hito.firms.anchor.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.anchor.AnchorFirm;
import org.hito.firms.anchor.AnchorFirms;
import org.hito.firms.anchor.AnchorMapBuilder;
import org.hito.firms.anchor.ChangeAnchorFirm;
import org.hito.firms.anchor.NameAnchor;
import org.hito.identity.People;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The map and table of an initiative's anchor firms, and one anchor firm with its history. */
@Controller
class AnchorPages {

    private final AnchorFirms anchors;
    private final AnchorMapBuilder anchorMapBuilder;
    private final InitiativeFrames frames;
    private final People people;
    private final Initiatives initiatives;
    private final Commands commands;

    AnchorPages(
            AnchorFirms anchors,
            AnchorMapBuilder anchorMapBuilder,
            InitiativeFrames frames,
            People people,
            Initiatives initiatives,
            Commands commands) {
        this.anchors = anchors;
        this.anchorMapBuilder = anchorMapBuilder;
        this.frames = frames;
        this.people = people;
        this.initiatives = initiatives;
        this.commands = commands;
    }

    @GetMapping("/initiatives/{id}/anchors")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<AnchorFirm> all = anchors.of(initiative);
        model.addAttribute("all", all);
        model.addAttribute("map", anchorMapBuilder.map(initiative, all));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", commands.permits(NameAnchor.class, initiatives.get(initiative)));
        ListExport.offer(model, "anchors", all)
                .column("firm", it -> it.firm().name())
                .column("firms", it -> it.firms())
                .column("yearly", it -> it.yearly());
        return "firms/anchors";
    }

    @GetMapping("/anchors/{id}")
    String one(@PathVariable String id, Model model) {
        List<AnchorFirm> versions = anchors.versions(AnchorApi.of(id));
        AnchorFirm last = versions.get(0);
        model.addAttribute("it", last);
        model.addAttribute("versions", versions);
        model.addAttribute(
                "people", people.all(versions.stream().map(AnchorFirm::person).toList()));
        model.addAttribute("initiative", frames.of(last.initiative()));
        model.addAttribute("records", commands.permits(ChangeAnchorFirm.class, last));
        return "firms/anchor";
    }
}

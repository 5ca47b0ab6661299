package org.hito.operation.outreach.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.operation.outreach.Communication;
import org.hito.operation.outreach.Communications;
import org.hito.operation.outreach.PublicAudience;
import org.hito.operation.outreach.RecordCommunication;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows an initiative's past and planned communications. */
@Controller
@RequestMapping("/initiatives/{id}/communications")
class CommunicationPages {

    private final Communications communications;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final Lists lists;

    CommunicationPages(
            Communications communications,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands,
            Lists lists) {
        this.communications = communications;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping
    String all(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<Communication> done = communications.of(initiative.id());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("planned", communications.planned(initiative.id()));
        model.addAttribute("done", done);
        model.addAttribute(
                "reached", done.stream().mapToLong(Communication::reach).sum());
        boolean mayRecord = commands.permits(RecordCommunication.class, initiative);
        model.addAttribute("recorded", mayRecord);
        RecordList<Communication> list = lists.of("communications", done);
        list.date("date", Communication::onDay).filter();
        list.text("description", Communication::told)
                .title()
                .heading("outreach.message")
                .searched()
                .drawnBy("operation/communications :: material");
        Column<Communication> audience = list.label("audience", PublicAudience.class, Communication::audience)
                .labels("Audience")
                .filter();
        list.text("channels", Communication::means).below(audience).searched();
        list.number("reach", Communication::reach).total();
        list.records("communication", initiative.id(), Communication::id)
                .writable(mayRecord)
                .empty("outreach.done.none")
                .addTo(model);
        return "operation/communications";
    }
}

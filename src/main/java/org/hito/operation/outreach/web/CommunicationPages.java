package org.hito.operation.outreach.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.operation.outreach.Communication;
import org.hito.operation.outreach.Communications;
import org.hito.operation.outreach.RecordCommunication;
import org.hito.platform.Ids;
import org.hito.platform.web.ListExport;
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

    CommunicationPages(
            Communications communications, InitiativeAccess access, InitiativeFrames frames, Commands commands) {
        this.communications = communications;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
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
        model.addAttribute("recorded", commands.permits(RecordCommunication.class, initiative));
        ListExport.offer(model, "communications", done)
                .column("date", it -> it.onDay())
                .column("description", it -> it.told())
                .column("audience", it -> ListExport.text("Audience." + it.audience()))
                .column("channels", it -> it.means())
                .column("reach", it -> it.reach());
        return "operation/communications";
    }
}

package org.hito.firms.commitment.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.commitment.CheckCommitments;
import org.hito.firms.commitment.Commitments;
import org.hito.firms.commitment.FollowedCommitment;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.web.ListExport;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Lists the commitments of an initiative. */
@Controller
class CommitmentPages {

    private final Commitments commitments;
    private final InitiativeFrames frames;
    private final Commands commands;

    CommitmentPages(Commitments commitments, InitiativeFrames frames, Commands commands) {
        this.commitments = commitments;
        this.frames = frames;
        this.commands = commands;
    }

    @GetMapping("/initiatives/{id}/commitments")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<FollowedCommitment> all = commitments.of(initiative);
        model.addAttribute("all", all);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", !all.isEmpty() && commands.permits(CheckCommitments.class, all.get(0)));
        ListExport.offer(model, "commitments", all)
                .column("organisation", it -> it.by().name())
                .column("description", it -> it.commitment().description())
                .column("hours", it -> it.commitment().hoursPerMonth())
                .column("amount", it -> it.commitment().amount())
                .column("currency", it -> it.commitment().currency())
                .column("until", it -> it.commitment().until())
                .column("status", it -> it.standing());
        return "business/commitments";
    }
}

package org.hito.firms.commitment.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.commitment.CheckCommitments;
import org.hito.firms.commitment.CommitmentStatus;
import org.hito.firms.commitment.CommitmentWithResult;
import org.hito.firms.commitment.Commitments;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.organisation.register.CommitmentKind;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page that lists what organisations have promised to an initiative, and whether they kept it. */
@Controller
class CommitmentPages {

    private final Commitments commitments;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final Lists lists;

    CommitmentPages(Commitments commitments, InitiativeFrames frames, Commands commands, Lists lists) {
        this.commitments = commitments;
        this.frames = frames;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/commitments")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<CommitmentWithResult> all = commitments.of(initiative);
        model.addAttribute("initiative", frames.of(initiative));
        RecordList<CommitmentWithResult> list = lists.of("commitments", all);
        Column<CommitmentWithResult> organisation = list.text(
                        "organisation", it -> it.by().name())
                .searched()
                .link(it -> "/actors/" + it.by().id())
                .drawnBy("firms/commitments :: anchor");
        list.text("description", it -> it.commitment().description())
                .searched()
                .unsorted()
                .below(organisation);
        list.number("hours", it -> it.commitment().hoursPerMonth()).exportOnly();
        list.number("amount", it -> it.commitment().amount()).exportOnly();
        list.text("currency", it -> it.commitment().currency()).exportOnly();
        list.date("until", it -> it.commitment().until()).exportOnly();
        list.label("kind", CommitmentKind.class, it -> it.commitment().kind())
                .heading("commitment.promised")
                .filter()
                .drawnBy("firms/commitments :: promise")
                .pageOnly();
        list.status("status", CommitmentStatus.class, CommitmentWithResult::standing)
                .filter()
                .drawnBy("firms/commitments :: result");
        if (!all.isEmpty() && commands.permits(CheckCommitments.class, all.get(0))) {
            list.buttons("firms/commitments :: record");
        }
        list.empty("heart-handshake", "commitment.none", "commitment.none.text").addTo(model);
        return "firms/commitments";
    }
}

package org.hito.firms.commitment.web;

import java.util.UUID;
import org.hito.firms.commitment.CheckCommitments;
import org.hito.firms.commitment.Commitments;
import org.hito.firms.commitment.FollowedCommitment;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Commitments of an initiative, and the form that says what became of one. */
@Controller
class CommitmentPages {

    private final Commitments commitments;
    private final CheckCommitments check;
    private final InitiativeFrames frames;
    private final StartFormPage page;

    CommitmentPages(Commitments commitments, CheckCommitments check, InitiativeFrames frames, StartFormPage page) {
        this.commitments = commitments;
        this.check = check;
        this.frames = frames;
        this.page = page;
    }

    @GetMapping("/initiatives/{id}/commitments")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("all", commitments.of(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", commitments.records(initiative));
        return "business/commitments";
    }

    @GetMapping("/commitments/{id}/result")
    String untold(@PathVariable String id, Model model) {
        FollowedCommitment it = commitments.get(CommitmentApi.of(id));
        return page.blank(around(it), check.handed(it.id()), model);
    }

    @PostMapping("/commitments/{id}/result")
    String tell(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        FollowedCommitment it = commitments.get(CommitmentApi.of(id));
        return page.sent(around(it), check.handed(it.id()), request, model, data -> {
            check.submitted(it.id(), data);
            flash.addFlashAttribute("notice", "commitment.told");
            return "redirect:" + list(it);
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/commitments/{id}/result/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        FollowedCommitment it = commitments.get(CommitmentApi.of(id));
        return page.fields(around(it), check.handed(it.id()), params, model);
    }

    private static Around around(FollowedCommitment it) {
        return new Around(
                "commitment.tell",
                null,
                "commitment.tell.do",
                it.by().name(),
                "/commitments/" + it.id() + "/result",
                true,
                new Around.Crumb(list(it), it.by().name()),
                null);
    }

    private static String list(FollowedCommitment it) {
        return "/initiatives/" + it.initiative() + "/commitments";
    }
}

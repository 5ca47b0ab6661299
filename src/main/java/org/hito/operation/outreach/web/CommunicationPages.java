package org.hito.operation.outreach.web;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamAccess;
import org.hito.operation.outreach.Communication;
import org.hito.operation.outreach.Communications;
import org.hito.operation.outreach.RecordCommunication;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Whom an initiative told what, whom it is to tell next, and the form that records it. */
@Controller
@RequestMapping("/initiatives/{id}/communications")
class CommunicationPages {

    private final Communications communications;
    private final RecordCommunication record;
    private final TeamAccess team;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final StartFormPage page;

    CommunicationPages(
            Communications communications,
            RecordCommunication record,
            TeamAccess team,
            InitiativeAccess access,
            InitiativeFrames frames,
            StartFormPage page) {
        this.communications = communications;
        this.record = record;
        this.team = team;
        this.access = access;
        this.frames = frames;
        this.page = page;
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
        model.addAttribute("recorded", team.records(initiative));
        return "operation/communications";
    }

    @GetMapping("/new")
    String blank(@PathVariable String id, @RequestParam(required = false) @Nullable String audience, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative), record.handed(initiative, audience), model);
    }

    @PostMapping("/new")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative), record.handed(initiative), request, model, data -> {
            record.submitted(initiative, data);
            flash.addFlashAttribute("notice", "outreach.recorded");
            return "redirect:/initiatives/" + id + "/communications";
        });
    }

    private Around around(UUID id) {
        String path = "/initiatives/" + id + "/communications";
        return new Around(
                "outreach.record",
                "outreach.record.lead",
                "outreach.record.do",
                null,
                path + "/new",
                false,
                new Around.Crumb(path, access.visible(id).name()),
                id);
    }
}

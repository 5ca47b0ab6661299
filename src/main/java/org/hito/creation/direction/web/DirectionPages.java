package org.hito.creation.direction.web;

import java.util.List;
import java.util.UUID;
import org.hito.creation.direction.EndStandIn;
import org.hito.creation.direction.NameDirector;
import org.hito.creation.direction.Naming;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.node.ObjectNode;

/** Who directs an initiative, and naming somebody else. */
@Controller
@RequestMapping("/initiatives/{id}/direction")
class DirectionPages {

    private final Naming naming;
    private final NameDirector nameDirector;
    private final EndStandIn endStandIn;
    private final DirectionViews views;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final FormSubmission submission;
    private final StartFormPage page;
    private final MessageSource messages;

    DirectionPages(
            Naming naming,
            NameDirector nameDirector,
            EndStandIn endStandIn,
            DirectionViews views,
            Initiatives initiatives,
            InitiativeAccess access,
            FormSubmission submission,
            StartFormPage page,
            MessageSource messages) {
        this.naming = naming;
        this.nameDirector = nameDirector;
        this.endStandIn = endStandIn;
        this.views = views;
        this.initiatives = initiatives;
        this.access = access;
        this.submission = submission;
        this.page = page;
        this.messages = messages;
    }

    @GetMapping
    String direction(@PathVariable String id, Model model) {
        Initiative initiative = naming.visible(Ids.ofInitiative(id));
        model.addAttribute("shown", views.of(initiative));
        model.addAttribute("opens", access.seesMoreThanName(initiative));
        return "creation/direction";
    }

    @GetMapping("/new")
    String blank(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative), nameDirector.handed(initiative), model);
    }

    @PostMapping("/new/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.fields(around(initiative), nameDirector.handed(initiative), params, model);
    }

    @PostMapping("/new")
    String name(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative), nameDirector.handed(initiative), request, model, data -> {
            nameDirector.submitted(initiative, data);
            flash.addFlashAttribute("notice", "creation.direction.named");
            flash.addFlashAttribute("noticeTone", "good");
            return back(initiative);
        });
    }

    @PostMapping("/end")
    String end(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String grounds,
            RedirectAttributes flash) {
        UUID initiative = naming.visible(Ids.ofInitiative(id)).id();
        Act act = submission.act("end-stand-in", null);
        String why = act.grounds(grounds);
        act.refuseIfInvalid();
        endStandIn.execute(initiative, why);
        flash.addFlashAttribute("notice", "creation.direction.ended");
        flash.addFlashAttribute("noticeTone", "good");
        return back(initiative);
    }

    /** Whoever passed it on for good may see it no more. */
    private String back(UUID id) {
        boolean sees = access.sight(initiatives.get(id)) != InitiativeAccess.Sight.NONE;
        return "redirect:/initiatives" + (sees ? "/" + id + "/direction" : "");
    }

    private Around around(UUID id) {
        Initiative initiative = naming.visible(id);
        String path = "/initiatives/" + id + "/direction";
        return new Around(
                        "creation.direction.new",
                        "creation.direction.new.lead",
                        "creation.direction.new.do",
                        initiative.name(),
                        path + "/new",
                        true,
                        new Around.Crumb(path, initiative.name()),
                        null)
                .warning(data -> warnings(id, data));
    }

    private List<String> warnings(UUID initiative, ObjectNode data) {
        return nameDirector.losesVote(initiative, data.path("person").asString(""))
                ? List.of(String.valueOf(
                        messages.getMessage("creation.direction.loses-vote", null, LocaleContextHolder.getLocale())))
                : List.of();
    }
}

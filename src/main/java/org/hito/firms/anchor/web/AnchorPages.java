package org.hito.firms.anchor.web;

import java.util.List;
import java.util.UUID;
import org.hito.firms.anchor.AnchorFirm;
import org.hito.firms.anchor.AnchorFirms;
import org.hito.firms.anchor.DrawAnchors;
import org.hito.firms.anchor.NameAnchor;
import org.hito.identity.People;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Anchor firms on the map with a table, one with its history, and the form that names and changes them. */
@Controller
class AnchorPages {

    private final AnchorFirms anchors;
    private final DrawAnchors draw;
    private final NameAnchor name;
    private final InitiativeFrames frames;
    private final People people;
    private final StartFormPage page;

    AnchorPages(
            AnchorFirms anchors,
            DrawAnchors draw,
            NameAnchor name,
            InitiativeFrames frames,
            People people,
            StartFormPage page) {
        this.anchors = anchors;
        this.draw = draw;
        this.name = name;
        this.frames = frames;
        this.people = people;
        this.page = page;
    }

    @GetMapping("/initiatives/{id}/anchors")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<AnchorFirm> all = anchors.of(initiative);
        model.addAttribute("all", all);
        model.addAttribute("map", draw.map(initiative, all));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", anchors.records(initiative));
        return "business/anchors";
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
        model.addAttribute("records", anchors.records(last.initiative()));
        return "business/anchor";
    }

    @GetMapping("/initiatives/{id}/anchors/new")
    String blank(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(naming(initiative), name.handed(initiative), model);
    }

    @PostMapping("/initiatives/{id}/anchors/new")
    String name(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(naming(initiative), name.handed(initiative), request, model, data -> {
            flash.addFlashAttribute("notice", "anchor.recorded");
            return "redirect:/anchors/" + name.submitted(initiative, data).id();
        });
    }

    @GetMapping("/anchors/{id}/change")
    String asItStands(@PathVariable String id, Model model) {
        AnchorFirm last = anchors.versions(AnchorApi.of(id)).get(0);
        return page.blank(changing(last), name.handed(last.id()), model);
    }

    @PostMapping("/anchors/{id}/change")
    String change(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        AnchorFirm last = anchors.versions(AnchorApi.of(id)).get(0);
        return page.sent(changing(last), name.handed(last.id()), request, model, data -> {
            flash.addFlashAttribute("notice", "anchor.recorded");
            return "redirect:/anchors/" + name.submitted(last.id(), data).id();
        });
    }

    private Around naming(UUID id) {
        InitiativeFrame initiative = frames.of(id);
        String back = initiative.path() + "/anchors";
        return around("anchor.name", initiative.name(), back + "/new", new Crumb(back, initiative.name()));
    }

    private static Around changing(AnchorFirm it) {
        String back = "/anchors/" + it.id();
        return around(
                "anchor.change",
                it.firm().name(),
                back + "/change",
                new Crumb(back, it.firm().name()));
    }

    private static Around around(String title, String about, String path, Crumb back) {
        return new Around(title, null, "anchor.name.do", about, path, false, back, null);
    }
}

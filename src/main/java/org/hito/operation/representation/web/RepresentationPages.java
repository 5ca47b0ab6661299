package org.hito.operation.representation.web;

import java.util.List;
import java.util.UUID;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.operation.representation.ReadRepresentations;
import org.hito.operation.representation.RecordRepresentation;
import org.hito.operation.representation.Representation;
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

/** What is said to governments in the name of firms, for reading, and the form by which it is recorded. */
@Controller
class RepresentationPages {

    private final ReadRepresentations read;
    private final RecordRepresentation record;
    private final InitiativeFrames frames;
    private final Documents documents;
    private final People people;
    private final StartFormPage page;

    RepresentationPages(
            ReadRepresentations read,
            RecordRepresentation record,
            InitiativeFrames frames,
            Documents documents,
            People people,
            StartFormPage page) {
        this.read = read;
        this.record = record;
        this.frames = frames;
        this.documents = documents;
        this.people = people;
        this.page = page;
    }

    @GetMapping("/initiatives/{id}/representation")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("all", read.of(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", read.records(initiative));
        return "operation/representations";
    }

    @GetMapping("/representations/{id}")
    String one(@PathVariable String id, Model model) {
        List<Representation> versions = read.versions(RepresentationApi.of(id));
        Representation last = versions.get(0);
        model.addAttribute("it", last);
        model.addAttribute("versions", versions);
        model.addAttribute(
                "people",
                people.all(versions.stream().map(Representation::person).toList()));
        model.addAttribute("evidence", documents.views(last.initiative(), last.evidence()));
        model.addAttribute("initiative", frames.of(last.initiative()));
        model.addAttribute("records", read.records(last.initiative()));
        return "operation/representation";
    }

    @GetMapping("/initiatives/{id}/representation/new")
    String blank(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(begun(initiative), record.handed(initiative), model);
    }

    @PostMapping("/initiatives/{id}/representation/new")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(begun(initiative), record.handed(initiative), request, model, data -> {
            flash.addFlashAttribute("notice", "representation.recorded");
            return "redirect:/representations/" + record.submitted(initiative, data);
        });
    }

    @GetMapping("/representations/{id}/change")
    String asItStands(@PathVariable String id, Model model) {
        Representation last = read.versions(RepresentationApi.of(id)).get(0);
        return page.blank(changed(last), record.handed(last.id()), model);
    }

    @PostMapping("/representations/{id}/change")
    String change(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Representation last = read.versions(RepresentationApi.of(id)).get(0);
        return page.sent(changed(last), record.handed(last.id()), request, model, data -> {
            flash.addFlashAttribute("notice", "representation.recorded");
            return "redirect:/representations/" + record.submitted(last.id(), data);
        });
    }

    private Around begun(UUID id) {
        InitiativeFrame initiative = frames.of(id);
        String back = initiative.path() + "/representation";
        return around(initiative.name(), back + "/new", new Crumb(back, initiative.name()), id);
    }

    private static Around changed(Representation it) {
        String back = "/representations/" + it.id();
        return around(it.topic(), back + "/change", new Crumb(back, it.topic()), it.initiative());
    }

    private static Around around(String about, String path, Crumb back, UUID initiative) {
        return new Around(
                "representation.record", null, "representation.record.do", about, path, false, back, initiative);
    }
}

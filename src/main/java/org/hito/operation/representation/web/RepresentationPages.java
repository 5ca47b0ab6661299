package org.hito.operation.representation.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.operation.representation.ChangeRepresentation;
import org.hito.operation.representation.ReadRepresentations;
import org.hito.operation.representation.RecordRepresentation;
import org.hito.operation.representation.Representation;
import org.hito.operation.representation.RepresentationOutcome;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Shows the matters in which an initiative represents its firms before governments. */
@Controller
class RepresentationPages {

    private final ReadRepresentations read;
    private final InitiativeFrames frames;
    private final Documents documents;
    private final People people;
    private final InitiativeAccess access;
    private final Commands commands;
    private final Lists lists;

    RepresentationPages(
            ReadRepresentations read,
            InitiativeFrames frames,
            Documents documents,
            People people,
            InitiativeAccess access,
            Commands commands,
            Lists lists) {
        this.read = read;
        this.frames = frames;
        this.documents = documents;
        this.people = people;
        this.access = access;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/representation")
    String all(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", commands.permits(RecordRepresentation.class, initiative));
        RecordList<Representation> list = lists.of("representation", read.of(initiative.id()));
        list.text("topic", Representation::topic).searched().link(it -> "/representations/" + it.id());
        list.text("forum", Representation::forum).searched();
        list.label("outcome", RepresentationOutcome.class, Representation::outcome)
                .filter()
                .drawnBy("operation/representations :: outcome");
        boolean open = initiative.status().open();
        list.empty(
                        "building-bank",
                        open ? "representation.none" : "representation.never",
                        open ? "representation.none.text" : "representation.never.text")
                .addTo(model);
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
        model.addAttribute("records", commands.permits(ChangeRepresentation.class, last));
        return "operation/representation";
    }
}

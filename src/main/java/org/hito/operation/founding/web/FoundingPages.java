package org.hito.operation.founding.web;

import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.operation.founding.ReadFoundings;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/**
 * The page of an initiative's progress in setting up its advisory council, director and working groups, with links to the
 * remaining tasks.
 */
@Controller
class FoundingPages {

    private final ReadFoundings read;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final Bodies bodies;

    FoundingPages(ReadFoundings read, InitiativeFrames frames, Initiatives initiatives, Bodies bodies) {
        this.read = read;
        this.frames = frames;
        this.initiatives = initiatives;
        this.bodies = bodies;
    }

    @GetMapping("/initiatives/{id}/founding")
    String founding(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("founding", read.of(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        UUID council = initiatives.get(initiative).body();
        model.addAttribute("council", council == null ? "" : bodies.get(council).name());
        return "operation/founding";
    }
}

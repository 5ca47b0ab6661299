package org.hito.dashboard.departure.web;

import java.util.UUID;
import org.hito.dashboard.departure.SimulateDeparture;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page that simulates an institution's departure from an initiative. */
@Controller
class DepartureSimulationPages {

    private final SimulateDeparture simulateDeparture;
    private final InitiativeFrames frames;

    DepartureSimulationPages(SimulateDeparture simulateDeparture, InitiativeFrames frames) {
        this.simulateDeparture = simulateDeparture;
        this.frames = frames;
    }

    @GetMapping("/initiatives/{id}/drill")
    String drill(@PathVariable String id, @RequestParam(defaultValue = "") String institution, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        SimulateDeparture.Answer answer = simulateDeparture.execute(initiative, institution);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("institutions", answer.institutions());
        model.addAttribute("drill", answer.drill());
        model.addAttribute("asked", institution.strip());
        return "dashboard/drill";
    }
}

package org.hito.operation.agreement.web;

import java.util.UUID;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.operation.agreement.ReadAgreement;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows the agreement of members, and who has signed it. */
@Controller
@RequestMapping("/initiatives/{id}/agreement")
class AgreementPages {

    private final ReadAgreement read;
    private final InitiativeFrames frames;

    AgreementPages(ReadAgreement read, InitiativeFrames frames) {
        this.read = read;
        this.frames = frames;
    }

    @GetMapping
    String agreement(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("agreement", read.of(initiative));
        model.addAttribute("over", read.over(initiative));
        if (read.seesInitiative(initiative)) {
            model.addAttribute("initiative", frames.of(initiative));
        }
        return "operation/agreement";
    }
}

package org.hito.dashboard.drill.web;

import org.hito.dashboard.drill.RunDrill;
import org.hito.platform.BadInput;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What an initiative loses if an institution leaves, for programs. */
@RestController
class DrillApi {

    private final RunDrill run;

    DrillApi(RunDrill run) {
        this.run = run;
    }

    /** The institutions to choose from, and what happens if the named one leaves. */
    @GetMapping("/api/initiatives/{id}/drill")
    RunDrill.Answer of(@PathVariable String id, @RequestParam(defaultValue = "") String institution) {
        RunDrill.Answer answer = run.execute(Ids.ofInitiative(id), institution);
        if (!institution.isBlank() && answer.drill() == null) {
            throw new BadInput("problem.institution-unknown", institution);
        }
        return answer;
    }
}

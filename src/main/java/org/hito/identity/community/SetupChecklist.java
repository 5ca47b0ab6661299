package org.hito.identity.community;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.springframework.stereotype.Component;

/** The setup checklist of a new community, shown until its first council has met. */
@Component
public class SetupChecklist {

    private final List<SetupStep> setupSteps;
    private final People people;

    SetupChecklist(List<SetupStep> setupSteps, People people) {
        this.setupSteps = setupSteps;
        this.people = people;
    }

    /**
     * @param byOthers whether a user other than the administrator must do it
     * @param next whether it is the first required step that is still open
     */
    @Schema(name = "FirstStepStanding")
    public record SetupStepStatus(
            String name, String path, boolean done, boolean canWait, boolean byOthers, boolean next) {}

    /** The steps in order. Empty once the setup is complete. */
    public List<SetupStepStatus> statuses() {
        people.require(Role.ADMINISTRATOR);
        return statuses(setupSteps);
    }

    static List<SetupStepStatus> statuses(List<SetupStep> setupSteps) {
        if (setupSteps.stream().anyMatch(it -> it.endsTheBeginning() && it.done())) {
            return List.of();
        }
        List<SetupStepStatus> steps = setupSteps.stream()
                .map(it -> new SetupStepStatus(it.name(), it.path(), it.done(), it.canWait(), it.byOthers(), false))
                .toList();
        String next = steps.stream()
                .filter(it -> !it.done && !it.canWait)
                .map(SetupStepStatus::name)
                .findFirst()
                .orElse("");
        return steps.stream()
                .map(it ->
                        new SetupStepStatus(it.name, it.path, it.done, it.canWait, it.byOthers, it.name.equals(next)))
                .toList();
    }
}

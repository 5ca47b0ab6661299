package org.hito.identity.community;
import io.swagger.v3.oas.annotations.media.Schema;

import java.util.List;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.springframework.stereotype.Component;

/** The setup checklist of a new community, shown until its first council has met. */
@Component
public class FirstSteps {

    private final List<FirstStep> all;
    private final People people;

    FirstSteps(List<FirstStep> all, People people) {
        this.all = all;
        this.people = people;
    }

    /**
     * @param byOthers whether a user other than the administrator must do it
     * @param next whether it is the first required step that is still open
     */
    @Schema(name = "FirstStepStanding")
    public record FirstStepStanding(
            String name, String path, boolean done, boolean canWait, boolean byOthers, boolean next) {}

    /** The steps in order. Empty once the setup is complete. */
    public List<FirstStepStanding> standing() {
        people.require(Role.ADMINISTRATOR);
        return standing(all);
    }

    static List<FirstStepStanding> standing(List<FirstStep> all) {
        if (all.stream().anyMatch(it -> it.endsTheBeginning() && it.done())) {
            return List.of();
        }
        List<FirstStepStanding> steps = all.stream()
                .map(it -> new FirstStepStanding(it.name(), it.path(), it.done(), it.canWait(), it.byOthers(), false))
                .toList();
        String next = steps.stream()
                .filter(it -> !it.done && !it.canWait)
                .map(FirstStepStanding::name)
                .findFirst()
                .orElse("");
        return steps.stream()
                .map(it ->
                        new FirstStepStanding(it.name, it.path, it.done, it.canWait, it.byOthers, it.name.equals(next)))
                .toList();
    }
}

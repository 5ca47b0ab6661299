package org.hito.identity.community;

import java.util.List;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.springframework.stereotype.Component;

/** What a new community still has to do, until its first council has met. */
@Component
public class FirstSteps {

    private final List<FirstStep> all;
    private final People people;

    FirstSteps(List<FirstStep> all, People people) {
        this.all = all;
        this.people = people;
    }

    /**
     * @param byOthers whoever administers can only see to it
     * @param next the first of those that are still to do and cannot wait
     */
    public record FirstStepStanding(
            String name, String path, boolean done, boolean canWait, boolean byOthers, boolean next) {}

    /** In their order; nothing once the beginning is over. */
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

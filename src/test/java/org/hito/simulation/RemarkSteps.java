package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Chooses the steps that a vote to return names. */
final class RemarkSteps {

    private RemarkSteps() {}

    /** Up to two of the steps that the member's voting task offers. Other matters than milestones offer none. */
    static List<String> choose(Attempt attempt, String member) {
        Chamber chamber = attempt.chamber;
        if (!attempt.fill("{round/item/kind}").equals("MILESTONE")
                || !Who.everybody(chamber).contains(member)) {
            return List.of();
        }
        List<String> offered = Tasks.of(chamber, member).stream()
                .filter(is("/form", "vote-on-milestone")
                        .and(is("/initiative/id", attempt.fill("{round/item/initiative/id}"))))
                .map(it -> chamber.client
                        .get(member, "/tasks/" + text(it, "/id") + "/form")
                        .body())
                .flatMap(RemarkSteps::offeredBy)
                .toList();
        return offered.isEmpty()
                ? List.of()
                : Stream.generate(() -> chamber.pick(offered))
                        .limit(chamber.between(0, 2))
                        .distinct()
                        .toList();
    }

    private static Stream<String> offeredBy(JsonNode form) {
        return form.at("/schema/components")
                .valueStream()
                .filter(is("/key", "steps"))
                .flatMap(it -> it.path("values").valueStream())
                .map(it -> text(it, "/value"));
    }
}

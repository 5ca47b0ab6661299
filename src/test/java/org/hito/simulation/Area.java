package org.hito.simulation;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A group of operations. People who have done one often go on with another of the same area. */
record Area(String name, List<Operation> operations) {

    static final List<Area> ALL = List.of(
            new Area("initiatives", InitiativeOperations.LIFE_CYCLE),
            new Area("phases", PhaseOperations.STEPS),
            new Area("revisions", RevisionOperations.REVISE),
            new Area("years", InitiativeOperations.YEARS),
            new Area("team", InitiativeOperations.TEAM),
            new Area("votes", CouncilOperations.VOTES),
            new Area("councils", CouncilOperations.BODIES),
            new Area("sessions", SessionOperations.SESSIONS),
            new Area("minutes", SessionOperations.OF_MINUTES),
            new Area("money", MoneyOperations.MONEY),
            new Area("projects", ProjectOperations.PROJECTS),
            new Area("requests", ProjectOperations.REQUESTS),
            new Area("imports", ImportOperations.IMPORTS),
            new Area("models", ModelOperations.MODELS),
            new Area("workers", ModelOperations.WORKERS),
            new Area("settings", ModelOperations.SETTINGS),
            new Area("firms", RecordOperations.FIRMS),
            new Area("services", RecordOperations.SERVICES),
            new Area("results", RecordOperations.RESULTS),
            new Area("teamwork", RecordOperations.TEAMWORK));

    private static final Set<String> ALWAYS_ON = Set.of("initiatives", "phases", "revisions", "votes", "projects");

    /** A random part of the areas and of their operations, so that rare pairs meet often (swarm testing). */
    static List<Area> swarm(Chamber chamber) {
        return ALL.stream()
                .filter(it -> ALWAYS_ON.contains(it.name) || chamber.chance(55))
                .map(area -> new Area(
                        area.name,
                        area.operations.stream()
                                .filter(it -> it.essential || chamber.chance(70))
                                .toList()))
                .filter(it -> !it.operations.isEmpty())
                .toList();
    }

    /** The most operations in a row. Much happens in a session within one day. */
    int longestVisit() {
        return name.equals("sessions") ? 10 : 4;
    }

    Operation pick(Chamber chamber) {
        return chamber.pick(operations.stream()
                .flatMap(it -> Collections.nCopies(it.weight, it).stream())
                .toList());
    }
}

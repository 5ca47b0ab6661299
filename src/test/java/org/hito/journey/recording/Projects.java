package org.hito.journey.recording;

import tools.jackson.databind.JsonNode;

/** The director's work on the projects of one initiative. */
record Projects(Chamber chamber, String initiative) {

    /** Proposes a project, and takes these decisions at its gates. */
    String propose(String proposal, String... decisions) {
        String project = chamber.start(
                "propose-project?initiative=" + initiative, "/api/initiatives/" + initiative + "/projects", proposal);
        for (String decision : decisions) {
            workUntilGate(project);
            complete(project, "{decision: '%s'}".formatted(decision));
        }
        return project;
    }

    void workUntilGate(String project) {
        while (!task(project).path("definition").asString().equals("decide-gate")) {
            complete(project, "{}");
        }
    }

    void complete(String project, String answers) {
        chamber.complete("director", initiative, task(project), answers);
    }

    private JsonNode task(String project) {
        return chamber.task("director", initiative, "/project/id", project);
    }
}

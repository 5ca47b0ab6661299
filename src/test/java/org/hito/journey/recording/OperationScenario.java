package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.today;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Adds open work to the two operating initiatives of the demonstration. */
record OperationScenario(Chamber chamber) {

    void play() {
        String textile = chamber.initiative("Textil");
        String energy = chamber.initiative("Energ");
        completeStep(textile, "meet-condition");
        enrolments(textile, energy);
        projects(textile, energy);
        teamwork(energy);
        chamber.start(
                "record-need?initiative=" + energy,
                "/api/initiatives/" + energy + "/needs",
                "{what: 'Un laboratorio que certifique transformadores'}");
        chamber.start(
                "record-interaction?initiative=" + energy,
                "/api/initiatives/" + energy + "/interactions",
                "{kind: 'VISIT', subject: 'Planta nueva', followUp: 'Enviar la lista de laboratorios', followUpDue: '%s'}"
                        .formatted(today().plusDays(15)));
    }

    /** One to decide on, and one of a firm that takes part elsewhere. */
    private void enrolments(String one, String other) {
        List<String> firms = chamber.get("director", "/api/actors?kind=FIRM&limit=100")
                .path("items")
                .valueStream()
                .map(it -> it.path("taxId").asString(""))
                .filter(it -> !it.isEmpty())
                .toList();
        enrol(one, firms.get(0));
        completeStep(one, "decide-enrolment");
        enrol(one, firms.get(1));
        enrol(other, firms.get(0));
    }

    private void enrol(String initiative, String taxId) {
        chamber.post(
                "director",
                "/api/initiatives/" + initiative + "/enrolments",
                "{data: {taxId: '%s', chainLink: 'RAW_MATERIAL'}}".formatted(taxId),
                201);
    }

    private void completeStep(String initiative, String step) {
        chamber.complete("director", initiative, chamber.task("director", initiative, "/definition", step), "{}");
    }

    /** A project before each kind of work, one before its council and one before its advisers. */
    private void projects(String initiative, String advised) {
        Projects projects = new Projects(chamber, initiative);
        projects.propose("{name: 'Idea por ajustar'}", "GO", "RECYCLE");
        projects.propose("{name: 'Revisión por hacer'}", "GO");
        projects.propose("{name: 'Cancelado por error'}", "GO", "KILL");
        projects.complete(projects.propose("{name: 'Fuera del alcance'}", "GO"), "{purpose: 'JOBS'}");
        projects.complete(projects.propose("{name: 'De una sola empresa'}", "GO"), "{severalFirms: false}");
        projects.propose("{name: 'Formulación por hacer'}", "GO", "GO");
        projects.propose("{name: 'Avance por informar'}", "GO", "GO", "GO");
        projects.propose("{name: 'Resultados por informar'}", "GO", "GO", "GO", "GO");
        String large = "{name: 'Ante el Consejo Promotor', executionEstimate: 2000000000}";
        projects.complete(projects.propose(large, "GO", "GO"), "{}");
        Projects others = new Projects(chamber, advised);
        others.complete(others.propose("{name: 'Ante el Consejo Asesor'}", "GO", "GO"), "{}");
    }

    /** A to-do with a comment, and a saved view of the task list. */
    private void teamwork(String initiative) {
        JsonNode todo = chamber.post(
                "director",
                "/api/initiatives/" + initiative + "/todos",
                "{data: {title: 'Confirmar el auditorio', assignee: '%s', due: '%s'}}"
                        .formatted(chamber.person("professional"), today().plusDays(20)),
                201);
        chamber.post("professional", "/api/comments/todos/" + Chamber.id(todo), "{text: 'Ya pedí la cotización'}", 201);
        chamber.post("director", "/api/inbox/views", "{name: 'Esta semana', due: 'WEEK'}", 201);
    }
}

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
        project(initiative, "{name: 'Idea por ajustar'}", "GO", "RECYCLE");
        project(initiative, "{name: 'Revisión por hacer'}", "GO");
        project(initiative, "{name: 'Cancelado por error'}", "GO", "KILL");
        complete(initiative, project(initiative, "{name: 'Fuera del alcance'}", "GO"), "{purpose: 'JOBS'}");
        complete(initiative, project(initiative, "{name: 'De una sola empresa'}", "GO"), "{severalFirms: false}");
        project(initiative, "{name: 'Formulación por hacer'}", "GO", "GO");
        project(initiative, "{name: 'Avance por informar'}", "GO", "GO", "GO");
        project(initiative, "{name: 'Resultados por informar'}", "GO", "GO", "GO", "GO");
        String large = "{name: 'Ante el Consejo Promotor', executionEstimate: 2000000000}";
        complete(initiative, project(initiative, large, "GO", "GO"), "{}");
        complete(advised, project(advised, "{name: 'Ante el Consejo Asesor'}", "GO", "GO"), "{}");
    }

    private String project(String initiative, String proposal, String... decisions) {
        String project = chamber.start(
                "propose-project?initiative=" + initiative, "/api/initiatives/" + initiative + "/projects", proposal);
        for (String decision : decisions) {
            while (!task(initiative, project).path("definition").asString().equals("decide-gate")) {
                complete(initiative, project, "{}");
            }
            complete(initiative, project, "{decision: '%s'}".formatted(decision));
        }
        return project;
    }

    private JsonNode task(String initiative, String project) {
        return chamber.task("director", initiative, "/project/id", project);
    }

    private void complete(String initiative, String project, String answers) {
        chamber.complete("director", initiative, task(initiative, project), answers);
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

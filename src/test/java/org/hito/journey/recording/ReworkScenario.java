package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.find;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.today;

import tools.jackson.databind.JsonNode;

/** Drafts ahead, reworks and revises. The team works on the pages, so that rows have the ids that a browser gives them. */
record ReworkScenario(Chamber chamber) {

    private static final String PLAN = """
            {actions: [
              {axis: 'INTERNATIONALISATION', action: 'Feria de Seattle', deliverable: 'Diez citas', %1$s},
              {axis: 'INNOVATION', action: 'Comprar tostadora', deliverable: 'Una tostadora', %1$s},
              {axis: 'NETWORKS_COOPERATION', action: 'Mesa de catadores', deliverable: 'Seis catas', %1$s}]}
            """;

    private static final String ACTORS = """
            {actors: [
              {name: 'Cultivos de %1$s', kind: 'FIRM', chainLink: 'RAW_MATERIAL', constituted: true, municipality: 'Envigado'},
              {name: 'Envasadora de %1$s', kind: 'FIRM', chainLink: 'FINAL_GOODS', constituted: true, municipality: 'Envigado'},
              {name: 'Alcaldía de %1$s', kind: 'PUBLIC_LOCAL'},
              {name: 'Universidad de %1$s', kind: 'ACADEMIA'},
              {name: 'Corporación de %1$s', kind: 'SUPPORT_PRIVATE'}]}
            """;

    void play() throws Exception {
        prioritiesDraftedAhead();
        resourcesDraftedAhead();
        reworkedActors();
        openSeats();
        openRevision();
    }

    /** One priority is set during the vote on milestone 3. After a return, the plan changes one action and loses another. */
    private void prioritiesDraftedAhead() throws Exception {
        String initiative = chamber.name("draftedAhead", chamber.register("Cafés de Altura", 2));
        String term = "owner: 'Dirección', start: '%s', end: '%s'".formatted(today(), today().plusMonths(6));
        chamber.answer(initiative, "plan-actions", PLAN.formatted(term));
        chamber.submit(initiative);
        draft(initiative, "prioritise-activities")
                .type("priorities[2].priority", "HIGH")
                .save();

        rework(initiative, "plan-actions", "La tostadora no es del clúster")
                .type("actions[0].axis", "BUSINESS_DEVELOPMENT")
                .remove("actions[1]")
                .complete();
    }

    /** One cell of phase III's cash is filled in ahead, and then the other row's pledge is withdrawn. */
    private void resourcesDraftedAhead() throws Exception {
        String initiative = chamber.name("draftedResources", chamber.register("Plátano de Urabá", 0));
        String pledge = """
                {actor: '%1$s', kindOfCommitment: 'MONEY', description: 'Aporte de %1$s', amount: %2$s, currency: 'COP',
                 signatory: 'Gerencia', until: '%3$s'}
                """;
        chamber.answer(initiative, "identify-actors", ACTORS.formatted("Riomar"));
        chamber.answer(
                initiative,
                "record-commitments",
                "{commitments: [%s, %s]}"
                        .formatted(
                                pledge.formatted("Alcaldía de Riomar", 80_000_000, today().plusYears(1)),
                                pledge.formatted("Corporación de Riomar", 50_000_000, today().plusYears(1))));
        chamber.passMilestone(initiative);
        chamber.passMilestone(initiative);
        draft(initiative, "secure-resources").type("cash[0].status", "SIGNED").save();

        JsonNode pledges = chamber.get("director", "/api/contributions?initiative=" + initiative)
                .path("items");
        String withdrawn = chamber.name("withdrawnPledge", id(find(pledges, "/amount", "50000000")));
        chamber.post("director", "/api/contributions/" + withdrawn + "/withdraw", "{grounds: 'Cambió su junta'}", 200);
    }

    /** The returned list renames a firm, and loses its only university. */
    private void reworkedActors() throws Exception {
        String initiative = chamber.name("reworkedActors", chamber.register("Apicultura del Norte", 0));
        chamber.answer(initiative, "identify-actors", ACTORS.formatted("Valleflor"));
        chamber.answer(initiative, "record-commitments", """
                {commitments: [{actor: 'Cultivos de Valleflor', kindOfCommitment: 'TIME', description: 'Convoca a los apicultores',
                                hoursPerMonth: 6, signatory: 'Gerencia', until: '%s'}]}
                """.formatted(today().plusYears(1)));
        chamber.submit(initiative);

        rework(initiative, "identify-actors", "La universidad no ha confirmado")
                .type("actors[1].name", "Mieles del Altiplano")
                .remove("actors[3]")
                .complete();
    }

    /** One advisory seat has a holder, and the page leaves the others empty. */
    private void openSeats() throws Exception {
        String initiative = chamber.name("openSeats", chamber.register("Fresas de Pradoalto", 0));
        chamber.answer(initiative, "identify-actors", ACTORS.formatted("Pradoalto"));
        chamber.passMilestone(initiative);
        chamber.passMilestone(initiative);
        page(chamber.workUntil(initiative, "design-organisation"))
                .type("advisorySeats[0].firm", "Cultivos de Pradoalto")
                .type("advisorySeats[0].holder", "Nubia Cardona")
                .type("advisorySeats[0].position", "MANAGER")
                .type("directorName", "Camilo Yepes")
                .type("directorProfile", "EXPERIENCE")
                .type("premises", "Casa de la cultura")
                .complete();
    }

    private void openRevision() throws Exception {
        String initiative = chamber.name("openRevisionInitiative", chamber.initiative("Energ"));
        String revisions = "/api/initiatives/" + initiative + "/strategy-revisions";
        chamber.name("openRevision", id(chamber.post("director", revisions, "{steps: ['define-vision']}", 201)));
        draft(initiative, "define-vision")
                .type("vision", "En 2035 el clúster exporta redes inteligentes a todo el Caribe.")
                .save();
    }

    private PageSession.Form draft(String initiative, String step) throws Exception {
        return new PageSession(chamber.url(), "professional")
                .open("/initiatives/" + initiative + "/steps/" + step + "/draft");
    }

    /** The council returns the milestone, and the director reopens this step. */
    private PageSession.Form rework(String initiative, String step, String grounds) throws Exception {
        chamber.vote(initiative, "{vote: 'RETURN', grounds: '%s'}".formatted(grounds));
        chamber.answer(initiative, "answer-remarks", "{reopen: ['%s']}".formatted(step));
        return page(chamber.task("director", initiative, "/form", step));
    }

    private PageSession.Form page(JsonNode task) throws Exception {
        return new PageSession(chamber.url(), "director").open("/tasks/" + id(task));
    }
}

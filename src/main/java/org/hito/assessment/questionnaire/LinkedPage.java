package org.hito.assessment.questionnaire;

import java.util.Locale;
import java.util.UUID;

/**
 * The pages of an initiative that an item of an assessment questionnaire can link to as evidence. The initiative's team
 * and auditors can open each of them in every phase.
 */
public enum LinkedPage {
    ACTORS("menu.initiative.actors"),
    COMMITMENTS("commitment.title"),
    CONTINUITY("menu.initiative.continuity"),
    COUNCIL("council.decisions.title"),
    DIRECTION("menu.initiative.team"),
    DOSSIER("menu.initiative.dossier"),
    FUNDING("menu.initiative.funding"),
    NEEDS("menu.initiative.needs"),
    PROJECTS("InitiativeSection.PROJECTS"),
    REPRESENTATION("menu.initiative.representation"),
    RESULTS("menu.initiative.indicators"),
    SERVICES("menu.services");

    private final String label;

    LinkedPage(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public String path(UUID initiative) {
        return "/initiatives/" + initiative + "/" + name().toLowerCase(Locale.ROOT);
    }
}

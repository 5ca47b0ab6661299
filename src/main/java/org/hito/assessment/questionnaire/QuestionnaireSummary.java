package org.hito.assessment.questionnaire;

/**
 * An assessment questionnaire as lists show it, without its items.
 *
 * @param id the {@code scheme} in the path of an assessment
 */
public record QuestionnaireSummary(String id, String title, boolean builtIn) {}

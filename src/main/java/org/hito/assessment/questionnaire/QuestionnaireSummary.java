package org.hito.assessment.questionnaire;

/** @param id the {@code scheme} in the path of an assessment */
public record QuestionnaireSummary(String id, String title, boolean builtIn) {}

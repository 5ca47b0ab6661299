package org.hito.creation.questionnaire.web;

import java.util.Locale;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.TeamSteps;
import org.hito.creation.questionnaire.PhaseQuestionnaire;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.download.GeneratedFile;
import org.hito.platform.print.word.WordFile;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Builds the HTTP response that downloads a phase's questions as a Word file. */
@Component
class QuestionsDownload {

    private final TeamSteps steps;
    private final PhaseQuestionnaire questionnaire;
    private final MessageSource messages;

    QuestionsDownload(TeamSteps steps, PhaseQuestionnaire questionnaire, MessageSource messages) {
        this.steps = steps;
        this.questionnaire = questionnaire;
        this.messages = messages;
    }

    ResponseEntity<byte[]> of(String id, String phaseName) {
        Initiative initiative = steps.initiativeOfTeam(id);
        Phase phase = PhaseViews.phase(phaseName);
        Locale language = LocaleContextHolder.getLocale();
        String name = messages.getMessage(
                "phase.questions.file", new Object[] {initiative.reference(), phase.numeral()}, language);
        return new GeneratedFile(name, WordFile.MEDIA_TYPE).download(WordFile.of(questionnaire.of(initiative, phase)));
    }
}

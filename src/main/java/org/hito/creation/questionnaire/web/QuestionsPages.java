package org.hito.creation.questionnaire.web;

import org.hito.platform.past.TodayOnly;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Serves the Word file that the page of a phase links to. */
@Controller
class QuestionsPages {

    private final QuestionsDownload download;

    QuestionsPages(QuestionsDownload download) {
        this.download = download;
    }

    @GetMapping("/initiatives/{id}/phases/{phase}/questions.docx")
    @TodayOnly
    ResponseEntity<byte[]> phaseQuestions(@PathVariable String id, @PathVariable String phase) {
        return download.of(id, phase);
    }
}

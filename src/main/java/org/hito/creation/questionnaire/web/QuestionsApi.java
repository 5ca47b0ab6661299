package org.hito.creation.questionnaire.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.print.word.WordFile;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Gives API clients the questions of a phase as a Word file. */
@RestController
class QuestionsApi {

    private final QuestionsDownload download;

    QuestionsApi(QuestionsDownload download) {
        this.download = download;
    }

    @GetMapping(value = "/api/initiatives/{id}/phases/{phase}/questions.docx", produces = WordFile.MEDIA_TYPE)
    @Operation(summary = "Download the questions of a phase with its answers and drafts as a Word file; for the team")
    @TodayOnly
    ResponseEntity<byte[]> phaseQuestions(@PathVariable String id, @PathVariable String phase) {
        return download.of(id, phase);
    }
}

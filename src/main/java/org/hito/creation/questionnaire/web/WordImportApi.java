package org.hito.creation.questionnaire.web;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import java.io.IOException;
import java.net.URI;
import org.hito.command.NotACommand;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.TeamSteps;
import org.hito.creation.questionnaire.wordimport.WordImport;
import org.hito.creation.questionnaire.wordimport.WordImports;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.BadInput;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** Takes a filled-in questionnaire from API clients. */
@RestController
@RequestMapping("/api/initiatives/{id}/phases/{phase}/word-imports")
@NotACommand(NotACommand.Reason.UPLOAD)
class WordImportApi {

    private final WordImports imports;
    private final TeamSteps steps;

    WordImportApi(WordImports imports, TeamSteps steps) {
        this.steps = steps;
        this.imports = imports;
    }

    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(
            summary = "Upload a phase's filled-in Word questionnaire, and preview what it would change; for the team")
    ResponseEntity<WordImport> uploadWordImport(
            @PathVariable String id, @PathVariable String phase, @RequestParam MultipartFile file) throws IOException {
        String upload = imports.upload(id, PhaseViews.phase(phase), file).toString();
        return ResponseEntity.created(URI.create("/api" + WordImportPages.path(id, phase) + "/" + upload))
                .body(wordImport(id, phase, upload));
    }

    /** Rejects a request without a file, after the permission check. */
    @Hidden
    @PostMapping
    void withoutFile(@PathVariable String id) {
        steps.initiativeOfTeam(id);
        throw new BadInput("problem.import-no-file");
    }

    @GetMapping("/{import}")
    @TodayOnly
    @Operation(summary = "Read the preview or the result of an uploaded questionnaire; for its uploader")
    WordImport wordImport(@PathVariable String id, @PathVariable String phase, @PathVariable("import") String upload) {
        return imports.get(id, PhaseViews.phase(phase), upload);
    }

    @PostMapping("/{import}/confirm")
    @Operation(summary = "Merge an uploaded questionnaire into the drafts of its steps; for its uploader")
    WordImport confirmWordImport(
            @PathVariable String id, @PathVariable String phase, @PathVariable("import") String upload) {
        return imports.confirm(id, PhaseViews.phase(phase), upload);
    }
}

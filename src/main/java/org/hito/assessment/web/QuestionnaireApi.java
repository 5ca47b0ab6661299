package org.hito.assessment.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.hito.assessment.questionnaire.QuestionnaireSummary;
import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.command.NotACommand;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** The REST endpoints for questionnaire files. Administrators upload them; administrators and auditors read them. */
@RestController
class QuestionnaireApi {

    private final Questionnaires questionnaires;

    QuestionnaireApi(Questionnaires questionnaires) {
        this.questionnaires = questionnaires;
    }

    @GetMapping("/api/questionnaires")
    @Operation(summary = "List the questionnaires")
    PageOf<QuestionnaireSummary> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        questionnaires.requireReader();
        return PageOf.of(questionnaires.all(), after, PageLimit.of(limit), QuestionnaireSummary::id);
    }

    @GetMapping({"/api/questionnaires/{scheme}.yaml", "/questionnaires/{scheme}.yaml"})
    @Operation(summary = "Download the file of a questionnaire, or example.yaml")
    @ApiResponse(
            responseCode = "200",
            description = "The file, in UTF-8",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_YAML_VALUE,
                            schema = @Schema(type = "string", format = "binary")))
    ResponseEntity<byte[]> file(@PathVariable String scheme) {
        questionnaires.requireReader();
        byte[] content = questionnaires.source(scheme).getBytes(StandardCharsets.UTF_8);
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_YAML)
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + scheme + ".yaml\"")
                .body(content);
    }

    @PostMapping(path = "/api/questionnaires", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(summary = "Load a questionnaire from a YAML file, replacing any with the same id")
    ResponseEntity<QuestionnaireSummary> load(@RequestParam MultipartFile file) {
        QuestionnaireSummary loaded = questionnaires.load(file).questionnaire();
        return ResponseEntity.created(URI.create("/api/questionnaires/" + loaded.id() + ".yaml"))
                .body(loaded);
    }
}

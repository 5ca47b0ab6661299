package org.hito.workflow.engine.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.hito.platform.past.Timeless;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.util.DigestUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves process models as BPMN XML. Any signed-in user may read them, because they hold no data of an initiative. */
@RestController
class ModelApi {

    private final Models models;

    ModelApi(Models models) {
        this.models = models;
    }

    @Timeless
    @GetMapping({"/api/models/{definitionId}", "/models/{definitionId}"})
    @Operation(summary = "Download a process model as BPMN XML")
    @ApiResponse(
            responseCode = "200",
            description = "The model",
            content = @Content(mediaType = "application/xml", schema = @Schema(implementation = String.class)))
    ResponseEntity<String> xml(
            @PathVariable String definitionId,
            @RequestParam(required = false) @Nullable Integer version,
            Locale locale) {
        String xml = (version == null ? models.xml(definitionId, locale) : models.xml(definitionId, version, locale))
                .orElseThrow(() -> new NotFound("problem.model-not-found"));
        return ResponseEntity.ok()
                // Users load the same diagram often. The ETag is weak, because a strong one prevents compression.
                .cacheControl(CacheControl.noCache().cachePrivate())
                .eTag("W/\"" + DigestUtils.md5DigestAsHex(xml.getBytes(StandardCharsets.UTF_8)) + "\"")
                .contentType(new MediaType(MediaType.APPLICATION_XML, StandardCharsets.UTF_8))
                .body(xml);
    }
}

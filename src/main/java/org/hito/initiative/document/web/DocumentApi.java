package org.hito.initiative.document.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.document.DocumentView;
import org.hito.document.FileCheck;
import org.hito.document.ReturnsUploadedFile;
import org.hito.initiative.document.ReadDocument;
import org.hito.initiative.document.UploadDocument;
import org.hito.platform.Ids;
import org.hito.platform.past.Timeless;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

@RestController
class DocumentApi {

    /** An uploaded file in the API response. */
    record Uploaded(UUID id, String name, String mediaType, long size, String sha256) {}

    private final UploadDocument upload;
    private final ReadDocument read;

    DocumentApi(UploadDocument upload, ReadDocument read) {
        this.upload = upload;
        this.read = read;
    }

    @PostMapping(path = "/api/documents", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(summary = "Upload a document to an initiative", description = FileCheck.API_DESCRIPTION)
    Uploaded upload(@RequestParam MultipartFile file, @RequestParam String initiative) {
        DocumentView document = upload.stream(
                Ids.ofInitiative(initiative),
                Optional.ofNullable(file.getOriginalFilename()).orElse(""),
                file,
                null);
        return new Uploaded(document.id(), document.name(), document.mediaType(), document.size(), document.sha256());
    }

    @Timeless
    @GetMapping({"/api/documents/{id}", "/documents/{id}"})
    @ReturnsUploadedFile
    @Operation(summary = "Download a document")
    void download(@PathVariable String id, HttpServletResponse response) throws IOException {
        read.send(read.view(id), response);
    }
}

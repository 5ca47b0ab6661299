package org.hito.admin.invitation.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.hito.admin.invitation.PeopleColumn;
import org.hito.admin.invitation.PeopleImporter;
import org.hito.admin.invitation.PeopleList;
import org.hito.command.NotACommand;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** The REST endpoints for uploading and previewing a spreadsheet of people. A second call invites them. */
@RestController
@RequestMapping("/api/invitation-lists")
class InvitationListApi {

    private final PeopleImporter peopleImporter;

    InvitationListApi(PeopleImporter peopleImporter) {
        this.peopleImporter = peopleImporter;
    }

    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(
            summary = "Upload and validate a spreadsheet of people to invite",
            description = "Nobody is invited yet. The upload replaces your previous list.")
    ResponseEntity<PeopleList> bring(
            @RequestParam MultipartFile file,
            @Parameter(
                            description =
                                    "The field of each column, from left to right; empty for an unused column. By default"
                                            + " the headings decide. NAME, SURNAME and EMAIL may be repeated")
                    @RequestParam(required = false)
                    @Nullable
                    List<@Nullable PeopleColumn> columns,
            @ParameterObject @ModelAttribute ImportOptions options) {
        PeopleList read =
                peopleImporter.store(UploadedFile.of(file), options.toAnswers().withColumns(columns));
        return ResponseEntity.created(URI.create("/api/invitation-lists/" + read.id()))
                .body(read);
    }

    @GetMapping("/{id}")
    @Operation(
            summary = "Read your uploaded list of people to invite",
            description = "The list is available until it is sent or expires.")
    PeopleList read(@PathVariable UUID id) {
        return peopleImporter.read(peopleImporter.open(id));
    }
}

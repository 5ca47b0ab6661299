package org.hito.modelling.web;

import io.swagger.v3.oas.annotations.Operation;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseUploads;
import org.hito.modelling.web.ReleaseViews.ReleaseDetails;
import org.hito.modelling.web.ReleaseViews.ReleaseSummary;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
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

/** The REST endpoints for model releases. Administrators upload them; administrators and auditors read them. */
@RestController
class ReleaseApi {

    private final ModelReleases releases;
    private final ReleaseUploads uploads;
    private final ReleaseViews views;

    ReleaseApi(ModelReleases releases, ReleaseUploads uploads, ReleaseViews views) {
        this.releases = releases;
        this.uploads = uploads;
        this.views = views;
    }

    @GetMapping("/api/model-releases")
    @Operation(summary = "List the releases, the newest first, with the number of initiatives on each")
    PageOf<ReleaseSummary> list(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return views.page(after, limit);
    }

    @GetMapping("/api/model-releases/{id}")
    @Operation(summary = "Read a release with its own files and its problems")
    ReleaseDetails read(@PathVariable String id) {
        return views.view(releases.visible(id));
    }

    @PostMapping(path = "/api/model-releases", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(
            summary =
                    "Create a draft from a ZIP laid out like hito.models-dir, or from single files that change the active release")
    ResponseEntity<ReleaseDetails> upload(
            @RequestParam List<MultipartFile> file,
            @RequestParam(defaultValue = "") String description,
            @RequestParam(defaultValue = ReleaseUploads.DEFAULT_MODULE) String module)
            throws IOException {
        ModelRelease draft = uploads.createDraft(description, file, module);
        return ResponseEntity.created(URI.create("/api" + draft.path())).body(views.view(draft));
    }

    @PostMapping(path = "/api/model-releases/{id}/files", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(summary = "Add or replace files of a draft, unless it has changed since this revision")
    ReleaseDetails addFiles(
            @PathVariable String id,
            @RequestParam List<MultipartFile> file,
            @RequestParam int revision,
            @RequestParam(defaultValue = ReleaseUploads.DEFAULT_MODULE) String module)
            throws IOException {
        return views.view(uploads.addTo(releases.visible(id), revision, file, module));
    }
}

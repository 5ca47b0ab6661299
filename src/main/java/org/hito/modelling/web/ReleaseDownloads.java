package org.hito.modelling.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseArchive;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.problem.NotFound;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the process models and forms of a model release to administrators and auditors, as attachments that no browser
 * renders.
 */
@RestController
class ReleaseDownloads {

    private final ModelReleases releases;

    ReleaseDownloads(ModelReleases releases) {
        this.releases = releases;
    }

    @GetMapping({"/api/model-releases/{id}/files.zip", "/model-releases/{id}/files.zip"})
    @Operation(summary = "Download all files of a release, or only the chamber's own")
    @ExpensiveExport
    ResponseEntity<byte[]> archive(@PathVariable String id, @RequestParam(defaultValue = "false") boolean own) {
        ModelRelease release = releases.visible(id);
        byte[] archive = ReleaseArchive.write(own ? releases.ownFiles(release.id()) : releases.allFiles(release.id()));
        return attachment("hito-release-" + release.number() + ".zip", MediaType.valueOf("application/zip"), archive);
    }

    @GetMapping({"/api/model-releases/{id}/file", "/model-releases/{id}/file"})
    @Operation(summary = "Download one file of a release")
    @ApiResponse(
            responseCode = "200",
            description = "The file",
            content = @Content(mediaType = "application/octet-stream"))
    ResponseEntity<byte[]> file(@PathVariable String id, @RequestParam(defaultValue = "") String name) {
        byte[] content = releases.allFiles(releases.visible(id).id()).get(name);
        if (content == null) {
            throw new NotFound("problem.model-not-found");
        }
        return attachment(name.substring(name.lastIndexOf('/') + 1), MediaType.APPLICATION_OCTET_STREAM, content);
    }

    private static ResponseEntity<byte[]> attachment(String name, MediaType type, byte[] content) {
        return ResponseEntity.ok()
                .contentType(type)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment().filename(name).build().toString())
                .body(content);
    }
}

package org.hito.creation.dossier.web;

import io.swagger.v3.oas.annotations.Operation;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that download the cluster map as an image. */
@RestController
class MapApi {

    private static final String DESCRIPTION =
            "`view` is `AS_IS` (the default) for today's cluster, or `SHOULD_BE` for the desired one."
                    + " The answer is 404 if there is no map that the caller may read.";

    private final MapDownloads downloads;

    MapApi(MapDownloads downloads) {
        this.downloads = downloads;
    }

    @GetMapping(value = "/api/initiatives/{id}/map.svg", produces = MapDownloads.SVG)
    @Operation(summary = "Download the cluster map as an SVG image", description = DESCRIPTION)
    ResponseEntity<byte[]> svg(@PathVariable String id, @RequestParam(required = false) @Nullable String view) {
        return downloads.svg(id, view);
    }

    @GetMapping(value = "/api/initiatives/{id}/map.png", produces = MediaType.IMAGE_PNG_VALUE)
    @Operation(summary = "Download the cluster map as a PNG image", description = DESCRIPTION)
    ResponseEntity<byte[]> png(@PathVariable String id, @RequestParam(required = false) @Nullable String view) {
        return downloads.png(id, view);
    }
}

package org.hito.identity.community.web;

import io.swagger.v3.oas.annotations.Operation;
import java.io.IOException;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.identity.community.Community;
import org.hito.identity.community.FirstSteps;
import org.hito.identity.community.Logos;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** The REST endpoints for the community's settings, for administrators. Auditors may read. */
@RestController
@RequestMapping("/api/community")
class CommunityApi {

    private final Community community;
    private final Logos logos;
    private final FirstSteps steps;

    CommunityApi(Community community, Logos logos, FirstSteps steps) {
        this.community = community;
        this.logos = logos;
        this.steps = steps;
    }

    /** @param changes the last ones, newest first */
    record CommunitySettingsJson(List<Community.Settled> settings, List<Community.SettingDecided> changes) {}

    @GetMapping
    @Operation(summary = "Read the community's settings and their history")
    CommunitySettingsJson show() {
        return new CommunitySettingsJson(community.settled(), community.changes());
    }

    @GetMapping("/first-steps")
    @Operation(
            summary = "List the setup steps of a new community",
            description = "The list is empty after the first council has met.")
    List<FirstSteps.FirstStepStanding> firstSteps() {
        return steps.standing();
    }

    @PostMapping(path = "/logo", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(summary = "Upload the community's logo as PNG, JPEG or GIF")
    Community.Settled logo(@RequestParam MultipartFile file) throws IOException {
        return logos.choose(file.getBytes());
    }
}

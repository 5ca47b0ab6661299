package org.hito.identity.community.web;

import io.swagger.v3.oas.annotations.Operation;
import java.io.IOException;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.identity.community.CommunitySettingQueries;
import org.hito.identity.community.Logos;
import org.hito.identity.community.SetupChecklist;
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

    private final CommunitySettingQueries communitySettingQueries;
    private final Logos logos;
    private final SetupChecklist setupChecklist;

    CommunityApi(CommunitySettingQueries communitySettingQueries, Logos logos, SetupChecklist setupChecklist) {
        this.communitySettingQueries = communitySettingQueries;
        this.logos = logos;
        this.setupChecklist = setupChecklist;
    }

    /** @param changes the last ones, newest first */
    record CommunitySettingsJson(
            List<CommunitySettingQueries.SettingView> settings, List<CommunitySettingQueries.SettingChange> changes) {}

    @GetMapping
    @Operation(summary = "Read the community's settings and their history")
    CommunitySettingsJson show() {
        return new CommunitySettingsJson(communitySettingQueries.currentSettings(), communitySettingQueries.changes());
    }

    @GetMapping("/first-steps")
    @Operation(
            summary = "List the setup steps of a new community",
            description = "The list is empty after the first council has met.")
    List<SetupChecklist.SetupStepStatus> firstSteps() {
        return setupChecklist.statuses();
    }

    @PostMapping(path = "/logo", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(summary = "Upload the community's logo as PNG, JPEG or GIF")
    CommunitySettingQueries.SettingView logo(@RequestParam MultipartFile file) throws IOException {
        return logos.choose(file.getBytes());
    }
}

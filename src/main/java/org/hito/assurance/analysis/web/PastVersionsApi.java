package org.hito.assurance.analysis.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.List;
import org.hito.assurance.analysis.PastVersions;
import org.hito.assurance.analysis.PastVersions.VersionComparison;
import org.hito.assurance.analysis.VersionChange;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.DeployedVersions;
import org.hito.workflow.engine.DeployedVersions.Version;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint for past versions of forms and models. Any signed-in user may read them, because they contain no
 * initiative's data.
 */
@RestController
class PastVersionsApi {

    /**
     * @param version the version that introduced the content in force
     * @param comparedWith an older or newer version, or null for the first
     * @param versions all versions in which something changed
     */
    @Schema(name = "VersionInForce")
    record VersionJson(
            DeployedVersions.Kind kind,
            String key,
            String name,
            int version,
            @Nullable Integer comparedWith,
            List<ChangeJson> changes,
            List<SinceJson> versions) {}

    @Schema(name = "VersionChange")
    record ChangeJson(
            VersionChange.Kind kind,
            String element,
            String name,
            @Nullable String before,
            @Nullable String after) {}

    @Schema(name = "VersionSince")
    record SinceJson(int version, OffsetDateTime since) {}

    private final PastVersions versions;
    private final CommunityCalendar calendar;

    PastVersionsApi(PastVersions versions, CommunityCalendar calendar) {
        this.versions = versions;
        this.calendar = calendar;
    }

    @GetMapping("/api/versions")
    @Operation(
            summary = "Read a past version of a form or model, with its changes",
            description =
                    "Name it as an audit entry does: `key:version`. It is compared with the previous version, unless you name another.")
    VersionJson version(@RequestParam String of, @RequestParam(required = false) @Nullable Integer with) {
        VersionComparison versionComparison = versions.show(of, with);
        Version other = versionComparison.other();
        return new VersionJson(
                versionComparison.thing().kind(),
                versionComparison.thing().key(),
                versionComparison.thing().name(),
                versionComparison.version().version(),
                other == null ? null : other.version(),
                versionComparison.changes().stream()
                        .map(it -> new ChangeJson(it.kind(), it.element(), it.name(), it.before(), it.after()))
                        .toList(),
                versionComparison.thing().versions().stream()
                        .map(it -> new SinceJson(it.version(), calendar.at(it.since())))
                        .toList());
    }
}

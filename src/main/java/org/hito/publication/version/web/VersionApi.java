package org.hito.publication.version.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.List;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.publication.page.PublicPage;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PageVersions;
import org.hito.publication.version.VersionStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that read the versions of a public page. Approval is done through a task. */
@RestController
@RequestMapping("/api/initiatives/{id}/publications")
class VersionApi implements ApiView<PageVersion, VersionApi.PublicationJson> {

    private final PageVersions pageVersions;
    private final Commands commands;

    VersionApi(PageVersions pageVersions, Commands commands) {
        this.pageVersions = pageVersions;
        this.commands = commands;
    }

    /**
     * @param page the content that becomes public
     * @param digest the SHA-256 hash of {@code page} as canonical JSON (RFC 8785)
     * @param remark why it was returned, or null
     * @param may the commands that the user may run now: submit, withdraw
     */
    record PublicationJson(
            int number,
            VersionStatus status,
            PublicPage page,
            String digest,
            Instant preparedAt,
            @Nullable Instant decidedAt,
            @Nullable String remark,
            List<String> may) {}

    @GetMapping
    @Operation(summary = "List the versions of an initiative's public page, newest first")
    PageOf<PublicationJson> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return PageOf.of(pageVersions.of(Ids.ofInitiative(id)), after, rows, PageVersion::number)
                .map(this::view);
    }

    @GetMapping("/{number}")
    @Operation(summary = "Read a version of an initiative's public page")
    PublicationJson version(@PathVariable String id, @PathVariable String number) {
        return view(pageVersions.of(Ids.ofInitiative(id), VersionPages.number(number)));
    }

    @Override
    public PublicationJson view(PageVersion it) {
        return new PublicationJson(
                it.number(),
                it.status(),
                it.page(),
                it.digest(),
                it.preparedAt(),
                it.decidedAt(),
                it.remark(),
                commands.may(it));
    }
}

package org.hito.publication.version.web;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.publication.page.PublicPage;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PreparePage;
import org.hito.publication.version.SubmitPage;
import org.hito.publication.version.VersionStatus;
import org.hito.publication.version.Versions;
import org.hito.publication.version.WithdrawPage;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Versions of a public page by API. Approving one is a task. */
@RestController
@RequestMapping("/api/initiatives/{id}/publications")
class VersionApi {

    private final Versions versions;
    private final PreparePage prepare;
    private final SubmitPage submit;
    private final WithdrawPage withdraw;
    private final VersionActs acts;

    VersionApi(Versions versions, PreparePage prepare, SubmitPage submit, WithdrawPage withdraw, VersionActs acts) {
        this.versions = versions;
        this.prepare = prepare;
        this.submit = submit;
        this.withdraw = withdraw;
        this.acts = acts;
    }

    /**
     * @param page what everybody reads once it is public
     * @param digest SHA-256 of {@code page} in the spelling of RFC 8785
     * @param remark why it was returned, or null
     * @param may what the reader may do about it now: submit, withdraw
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

    /** Newest first. */
    @GetMapping
    PageOf<PublicationJson> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return PageOf.of(versions.of(Ids.ofInitiative(id)), after, rows, PageVersion::number)
                .map(this::json);
    }

    /** Prepares another version, which nobody reads before it is submitted and approved. */
    @PostMapping
    ResponseEntity<PublicationJson> prepare(@PathVariable String id, @RequestBody SentForm sent) {
        UUID initiative = Ids.ofInitiative(id);
        PageVersion made = prepare.submitted(initiative, sent);
        return ResponseEntity.created(URI.create("/api/initiatives/" + initiative + "/publications/" + made.number()))
                .body(json(made));
    }

    @GetMapping("/{number}")
    PublicationJson version(@PathVariable String id, @PathVariable String number) {
        return json(versions.of(Ids.ofInitiative(id), VersionPages.number(number)));
    }

    /** Asks whoever approves it. */
    @PostMapping("/{number}/submit")
    PublicationJson submit(@PathVariable String id, @PathVariable String number) {
        return json(submit.execute(Ids.ofInitiative(id), VersionPages.number(number)));
    }

    /** Takes it from the public, or back from whoever was to approve it, at once. */
    @PostMapping("/{number}/withdraw")
    PublicationJson withdraw(@PathVariable String id, @PathVariable String number) {
        return json(withdraw.execute(Ids.ofInitiative(id), VersionPages.number(number)));
    }

    private PublicationJson json(PageVersion it) {
        return new PublicationJson(
                it.number(),
                it.status(),
                it.page(),
                it.digest(),
                it.preparedAt(),
                it.decidedAt(),
                it.remark(),
                acts.open(it));
    }
}

package org.hito.council.minutes.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.pdf.MinutesExtracts;
import org.hito.council.minutes.pdf.MinutesFile;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.writtenvote.WrittenVotes;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads minutes. */
@RestController
@RequestMapping("/api/minutes")
class MinutesApi {

    private final MinutesList list;
    private final MinutesViews views;
    private final MinutesPdf minutesPdf;
    private final MinutesExtracts extracts;
    private final WrittenVotes votes;

    MinutesApi(
            MinutesList list, MinutesViews views, MinutesPdf minutesPdf, MinutesExtracts extracts, WrittenVotes votes) {
        this.list = list;
        this.views = views;
        this.minutesPdf = minutesPdf;
        this.extracts = extracts;
        this.votes = votes;
    }

    @GetMapping
    @Operation(summary = "List minutes, newest first")
    PageOf<MinutesView.LineView> list(
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(required = false) @Nullable String session,
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        boolean anyStatus = status == null || status.isEmpty();
        Optional<MinutesStatus> wanted = Arrays.stream(MinutesStatus.values())
                .filter(it -> it.name().equals(status))
                .findFirst();
        return Ids.filter(body)
                .flatMap(of ->
                        Ids.filter(session).map(at -> new MinutesList.Filter(of.id(), at.id(), wanted.orElse(null))))
                .filter(filter -> anyStatus || wanted.isPresent())
                .map(filter -> list.page(filter, after, rows))
                .map(page -> page.with(views::lines))
                .orElse(PageOf.empty());
    }

    record WrittenVoteList(List<MinutesView.VoteView> items) {}

    @GetMapping("/votes")
    @Operation(summary = "List written votes that have no minutes yet")
    WrittenVoteList votes() {
        return new WrittenVoteList(votes.waiting().stream().map(views::vote).toList());
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a set of minutes")
    MinutesView minutes(@PathVariable String id) {
        Minutes minutes = list.visible(Ids.of(id));
        return views.of(minutes);
    }

    @GetMapping(value = "/{id}/pdf", produces = "application/pdf")
    @Operation(
            summary = "Download minutes as a PDF",
            description = "The Spanish text is the official record. Use `Accept-Language: en` for an English copy.")
    ResponseEntity<byte[]> pdf(@PathVariable String id) {
        Minutes minutes = list.visible(Ids.of(id));
        return MinutesDownload.of(minutesPdf.file(minutes, MinutesViews.language()));
    }

    @GetMapping(value = "/{id}/annex.pdf", produces = "application/pdf")
    @Operation(summary = "Download the voting log that is annexed to minutes")
    ResponseEntity<byte[]> annex(@PathVariable String id) {
        Minutes minutes = list.visible(Ids.of(id));
        return MinutesDownload.of(minutesPdf.readableAnnex(minutes, MinutesViews.language()));
    }

    @TodayOnly
    @GetMapping(value = "/{id}/extracts/{initiative}", produces = "application/pdf")
    @Operation(summary = "Download the parts of signed minutes that concern an initiative")
    ResponseEntity<byte[]> extract(@PathVariable String id, @PathVariable String initiative) {
        MinutesFile file = extracts.read(Ids.of(id), Ids.of(initiative), MinutesViews.language());
        return MinutesDownload.of(file);
    }
}

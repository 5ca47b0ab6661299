package org.hito.council.minutes.web;

import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.pdf.MinutesExtracts;
import org.hito.council.minutes.pdf.MinutesFile;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Serves minutes, their annex and their extracts as PDFs. */
@Controller
@RequestMapping("/minutes")
class MinutesPdfPages {

    private final MinutesList list;
    private final MinutesPdf minutesPdf;
    private final MinutesExtracts extracts;

    MinutesPdfPages(MinutesList list, MinutesPdf minutesPdf, MinutesExtracts extracts) {
        this.list = list;
        this.minutesPdf = minutesPdf;
        this.extracts = extracts;
    }

    @GetMapping(value = "/{id}/pdf", produces = "application/pdf")
    ResponseEntity<byte[]> pdf(@PathVariable String id) {
        Minutes minutes = list.visible(Ids.of(id));
        return MinutesDownload.of(minutesPdf.file(minutes, MinutesViews.language()));
    }

    @GetMapping(value = "/{id}/annex.pdf", produces = "application/pdf")
    ResponseEntity<byte[]> annex(@PathVariable String id) {
        Minutes minutes = list.visible(Ids.of(id));
        return MinutesDownload.of(minutesPdf.readableAnnex(minutes, MinutesViews.language()));
    }

    @TodayOnly
    @GetMapping(value = "/{id}/extracts/{initiative}", produces = "application/pdf")
    ResponseEntity<byte[]> extract(@PathVariable String id, @PathVariable String initiative) {
        MinutesFile file = extracts.read(Ids.of(id), Ids.of(initiative), MinutesViews.language());
        return MinutesDownload.of(file);
    }
}

package org.hito.assurance.proof.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.LocalDate;
import org.hito.assurance.proof.SampleProofWriter;
import org.hito.assurance.search.SampleQuery;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ExpensiveExport;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Downloads a sample of decisions or expenses with its files, from a page or through the REST API. */
@RestController
class SampleDownload {

    private static final String ZIP = "application/zip";

    private final SampleProofWriter sample;
    private final ProofPageSupport proofPageSupport;
    private final CommunityCalendar calendar;

    SampleDownload(SampleProofWriter sample, ProofPageSupport proofPageSupport, CommunityCalendar calendar) {
        this.sample = sample;
        this.proofPageSupport = proofPageSupport;
        this.calendar = calendar;
    }

    @GetMapping(
            path = {"/api/audit/sample.zip", "/audit/sample.zip"},
            produces = ZIP)
    @ExpensiveExport
    @Operation(
            summary =
                    "Download a sample of decisions with their votes and documents, or of expenses with their receipts")
    void taken(
            @RequestParam String seed,
            @RequestParam(required = false) @Nullable Integer size,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to,
            @Parameter(description = "`decisions` (the default) or `expenses`")
                    @RequestParam(required = false)
                    @Nullable
                    String of,
            HttpServletResponse response)
            throws IOException {
        var criteria = new SampleQuery(of, seed, size, from, to).asked(calendar);
        proofPageSupport.download(SampleProofUrls.of(criteria), sample.of(criteria), response);
    }
}

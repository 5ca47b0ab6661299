package org.hito.assurance.proof.web;

import org.hito.assurance.proof.SampleProofWriter;
import org.hito.assurance.search.SampleCriteria;
import org.hito.assurance.search.SampleQuery;
import org.hito.command.NotACommand;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ExpensiveExport;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages that prepare and offer the proof (a ZIP file that auditors verify offline) of a sample. */
@Controller
class SampleProofPages {

    private final SampleProofWriter sample;
    private final ProofPageSupport proofPageSupport;
    private final CommunityCalendar calendar;

    SampleProofPages(SampleProofWriter sample, ProofPageSupport proofPageSupport, CommunityCalendar calendar) {
        this.sample = sample;
        this.proofPageSupport = proofPageSupport;
        this.calendar = calendar;
    }

    @GetMapping("/audit/sample/proof")
    String ofSample(@RequestParam String seed, SampleQuery named, Model model) {
        SampleCriteria criteria = named.asked(calendar);
        return proofPageSupport.page(SampleProofUrls.of(criteria), sample.of(criteria), model);
    }

    @PostMapping("/audit/sample/proof")
    @ExpensiveExport
    @NotACommand(value = NotACommand.Reason.READ_ONLY, api = "GET /api/audit/sample.zip")
    String makeOfSample(@RequestParam String seed, SampleQuery named) {
        SampleCriteria criteria = named.asked(calendar);
        return proofPageSupport.make(SampleProofUrls.of(criteria), sample.of(criteria));
    }
}

package org.hito.assurance.integrity.web;

import java.util.List;
import java.util.stream.Stream;
import org.hito.assurance.integrity.Integrity;
import org.hito.assurance.integrity.IntegrityCheck;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.record.SearchIndexCheck;
import org.hito.history.DifferenceFormatter;
import org.hito.initiative.page.InitiativeFrame;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The pages on which auditors check one initiative, or all data, for tampering. */
@Controller
class VerificationPages {

    private final IntegrityCheck check;
    private final InitiativeFrames frames;
    private final DifferenceFormatter differenceFormatter;
    private final SearchIndexCheck search;

    VerificationPages(
            IntegrityCheck check,
            InitiativeFrames frames,
            DifferenceFormatter differenceFormatter,
            SearchIndexCheck search) {
        this.check = check;
        this.frames = frames;
        this.differenceFormatter = differenceFormatter;
        this.search = search;
    }

    @TodayOnly
    @GetMapping("/initiatives/{id}/history/verification")
    String initiative(@PathVariable String id, Model model) {
        InitiativeFrame frame = frames.of(Ids.ofInitiative(id));
        Integrity integrity = check.initiative(frame.id(), frame.path());
        model.addAttribute("initiative", frame);
        model.addAttribute("integrity", integrity);
        model.addAttribute("differences", differenceFormatter.lines(integrity.differences()));
        return "assurance/verification";
    }

    @GetMapping("/audit/verification")
    String everything(Model model) {
        // read first: what this check repairs is listed as a difference, not as repaired
        List<AuditLogAlarm> repaired = search.resolvedAlarms();
        IntegrityCheck.Everything result = check.everything();
        List<Verdict> chains = result.chains();
        model.addAttribute("verdicts", chains);
        model.addAttribute(
                "entries", chains.stream().mapToLong(Verdict::entries).sum());
        model.addAttribute("broken", chains.stream().filter(it -> !it.whole()).toList());
        model.addAttribute(
                "mended",
                Stream.concat(
                                chains.stream().filter(Verdict::whole).flatMap(it -> it.mended().stream()),
                                repaired.stream())
                        .toList());
        model.addAttribute("differences", differenceFormatter.lines(result.differences()));
        return "assurance/audit-verification";
    }
}

package org.hito.assurance.finding.web;

import java.util.List;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.springframework.stereotype.Component;

/**
 * Looks up the auditors' findings that concern one audit entry, for that entry's page. Templates use it as
 * {@code @findingsAbout}.
 */
@Component
public class FindingsAbout {

    private final Findings findings;

    FindingsAbout(Findings findings) {
        this.findings = findings;
    }

    /** Returns only the findings that the user may read. */
    public List<Finding> entry(String stream, long seq) {
        return findings.about(stream + "/" + seq);
    }
}

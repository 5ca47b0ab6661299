package org.hito.assurance.finding.web;

import java.util.List;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.springframework.stereotype.Component;

/** Lets the page of an entry tell of findings about it, as {@code @findingsAbout}. */
@Component
public class FindingsAbout {

    private final Findings findings;

    FindingsAbout(Findings findings) {
        this.findings = findings;
    }

    /** Those that the reader may read. */
    public List<Finding> entry(String stream, long seq) {
        return findings.about(stream + "/" + seq);
    }
}

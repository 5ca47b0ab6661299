package org.hito.platform.startup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalysisReporter;

/** Reports a startup failure in one line. Spring's own multi-paragraph report is disabled in the configuration. */
class PlainFailureReporter implements FailureAnalysisReporter {

    private static final Logger LOG = LoggerFactory.getLogger(PlainFailureReporter.class);

    @Override
    public void report(FailureAnalysis analysis) {
        String action = analysis.getAction() == null ? "" : " " + analysis.getAction();
        LOG.error("Hito did not start. {}{}", analysis.getDescription(), action);
        LOG.debug("Cause", analysis.getCause());
    }
}

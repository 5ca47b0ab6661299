package org.hito.workflow.engine;

import org.camunda.bpm.engine.impl.incident.DefaultIncidentHandler;
import org.camunda.bpm.engine.impl.incident.IncidentContext;
import org.camunda.bpm.engine.runtime.Incident;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.workflow.WorkflowAuditEvents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/** Logs and audits a job that has failed its last retry. {@link StuckJobs} shows who is affected. */
class JobIncidentHandler extends DefaultIncidentHandler {

    private static final Logger LOG = LoggerFactory.getLogger(JobIncidentHandler.class);

    private final ObjectProvider<AuditLog> auditLog;

    JobIncidentHandler(ObjectProvider<AuditLog> auditLog) {
        super(Incident.FAILED_JOB_HANDLER_TYPE);
        this.auditLog = auditLog;
    }

    @Override
    public Incident handleIncident(IncidentContext context, String message) {
        LOG.error(
                "The process step {} failed and has no retries left. Retry it at /incidents: {}",
                context.getActivityId(),
                message);
        auditLog.getObject()
                .record(AuditEntry.of(AuditStream.SYSTEM, WorkflowAuditEvents.JOB_STUCK)
                        .with("element", context.getActivityId())
                        .with("job", context.getConfiguration()));
        return super.handleIncident(context, message);
    }
}

package org.hito.admin;

import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/**
 * Hides the resolved audit integrity alarms from the current user's start page. The dismissal is stored only in the audit
 * log, so that nobody can hide an alarm by editing a table.
 */
@CommandRoute(
        name = "dismiss-solved-alarms",
        summary = "Hide resolved alarms from your start page",
        page = "/audit/alarms/put-away",
        operation = "solvedAlarm_putAway",
        status = HttpStatus.NO_CONTENT)
class DismissSolvedAlarms implements ButtonCommand<None, None> {

    private final SolvedAlarms alarms;
    private final AuditLog auditLog;

    DismissSolvedAlarms(SolvedAlarms alarms, AuditLog auditLog) {
        this.alarms = alarms;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(None none) {
        return alarms.permission();
    }

    @Override
    public None execute(None none) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, AdminAuditEvents.ALARMS_PUT_AWAY));
        return None.NONE;
    }
}

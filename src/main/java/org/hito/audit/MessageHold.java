package org.hito.audit;

import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.scheduling.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Blocks all outgoing messages while this installation is a restored copy that has not been declared live. Mail, webhooks
 * and checkpoint copies all check it. The state is stored only in the audit log, so all instances agree and a backup of a
 * blocked copy is blocked too.
 *
 * <p>A hold begins only while Hito is stopped. A live installation therefore reads the log once, and a held one until it is
 * released.
 */
@Component
public class MessageHold implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(MessageHold.class);

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private volatile boolean held = true;

    MessageHold(JdbcClient jdbc, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
    }

    /**
     * The entry with which a command of the stopped installation begins or ends a hold.
     *
     * @param person the operating system's user
     */
    public static AuditEntry entry(boolean live, String person) {
        return AuditEntry.of(AuditStream.SYSTEM, live ? LogAuditEvents.WENT_LIVE : LogAuditEvents.MESSAGES_HELD)
                .with("person", person);
    }

    /** Needs no database connection. */
    public boolean isActive() {
        return held;
    }

    /** For commands that send a message at once. */
    public Permission permissionToSend() {
        return Permission.granted().unless(held, () -> StateConflict.harmless("problem.messages-held"));
    }

    /** Ends the hold when the current transaction commits. Other instances follow within seconds. */
    public void release() {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.WENT_LIVE));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                goLive();
            }
        });
    }

    @Override
    public void afterSingletonsInstantiated() {
        held = isHeldInLog();
        if (held) {
            LOG.warn("This is a restored copy. It sends no mail, webhook or checkpoint copy"
                    + " until an administrator confirms on any page that it is the live installation");
        }
    }

    @Scheduled(initialDelayString = "5s", fixedDelayString = "5s", scheduler = Scheduling.FREQUENT)
    void followOtherInstances() {
        try {
            if (held && !isHeldInLog()) {
                goLive();
            }
        } catch (DataAccessException e) {
            LOG.debug("Messages stay on hold while the audit log cannot be read", e);
        }
    }

    private void goLive() {
        held = false;
        LOG.info("This installation is now the live one. It sends mail, webhooks and checkpoint copies");
    }

    private boolean isHeldInLog() {
        String latest = "coalesce((SELECT max(seq) FROM audit_entry WHERE stream = 'system' AND event = ?), 0)";
        return jdbc.sql("SELECT " + latest + " > " + latest)
                .params(LogAuditEvents.MESSAGES_HELD, LogAuditEvents.WENT_LIVE)
                .query(Boolean.class)
                .single();
    }
}

package org.hito.operation.year.action;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.identity.SecretToken;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Manages the secret links at which the owner of an annual plan's action reports progress without an account. Each
 * action has at most one link. It opens nothing else, is shown once, can be withdrawn and expires with the action.
 */
@Component
public class ActionLinks {

    private static final String GONE = "problem.action-link-gone";

    /** When the link was created and last used. */
    public record Link(Instant madeAt, @Nullable Instant usedAt) {}

    /** The action that a link opens. */
    public record LinkedAction(OperatingYear year, YearAction action) {}

    private record Found(UUID action, UUID year) {}

    private final ReportActionProgress reportActionProgress;
    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final JdbcClient jdbc;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final Clock clock;
    private final ActionAccess access;

    ActionLinks(
            ReportActionProgress reportActionProgress,
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            JdbcClient jdbc,
            CurrentUser currentUser,
            AuditLog auditLog,
            Clock clock,
            ActionAccess access) {
        this.reportActionProgress = reportActionProgress;
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.jdbc = jdbc;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.clock = clock;
        this.access = access;
    }

    /** Replaces the action's link, and returns the secret part of the new address. */
    @Transactional(propagation = Propagation.MANDATORY)
    String make(PlannedAction subject) {
        String secret = SecretToken.random();
        jdbc.sql("""
                        INSERT INTO operation_action_link (action, hash, made_at) VALUES (?, ?, ?)
                        ON CONFLICT (action) DO UPDATE SET hash = excluded.hash, made_at = excluded.made_at, used_at = NULL
                        """)
                .params(subject.action().id(), SecretToken.hash(secret), Timestamp.from(clock.instant()))
                .update();
        record(subject, OperationAuditEvents.ACTION_LINK_MADE);
        return secret;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    void withdraw(PlannedAction subject) {
        if (!withdrawIfAny(subject)) {
            throw new NotFound(GONE);
        }
    }

    /** Returns whether the action had a link. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean withdrawIfAny(PlannedAction subject) {
        boolean existed = jdbc.sql("DELETE FROM operation_action_link WHERE action = ?")
                        .param(subject.action().id())
                        .update()
                > 0;
        if (existed) {
            record(subject, OperationAuditEvents.ACTION_LINK_WITHDRAWN);
        }
        return existed;
    }

    /** The link of an action. The caller checks that the user may create one. */
    public Optional<Link> of(UUID action) {
        return jdbc.sql("SELECT made_at, used_at FROM operation_action_link WHERE action = ?")
                .param(action)
                .query((row, n) -> new Link(
                        row.getTimestamp(1).toInstant(),
                        row.getTimestamp(2) == null ? null : row.getTimestamp(2).toInstant()))
                .optional();
    }

    /** Changes nothing, because mail scanners open every link. */
    public LinkedAction open(String secret) {
        Found found = jdbc.sql("""
                        SELECT l.action, a.year FROM operation_action_link l JOIN operation_action a ON a.id = l.action
                        WHERE l.hash = ?
                        """)
                .param(SecretToken.hash(secret))
                .query(Found.class)
                .optional()
                .orElseThrow(() -> new NotFound(GONE));
        OperatingYear year = operatingYearRepository.get(found.year());
        YearAction action = actions.of(year.id()).stream()
                .filter(it -> it.id().equals(found.action())
                        && access.acceptsReports(year).isGranted())
                .findFirst()
                .orElseThrow(() -> new NotFound(GONE));
        return new LinkedAction(year, action);
    }

    /** Records the owner's progress report, in the owner's name. */
    @Transactional
    public void reportProgress(String secret, int progress, @Nullable String note) {
        LinkedAction linkedAction = open(secret);
        currentUser.as(ActingUser.PROCESS, () -> {
            reportActionProgress.byOwner(linkedAction.year(), linkedAction.action(), progress, note);
            return jdbc.sql("UPDATE operation_action_link SET used_at = ? WHERE action = ?")
                    .params(
                            Timestamp.from(clock.instant()),
                            linkedAction.action().id())
                    .update();
        });
    }

    private void record(PlannedAction subject, String event) {
        YearAction action = subject.action();
        auditLog.record(YearAuditWriter.of(subject.year(), event)
                .with("action", action.name())
                .with("owner", action.owner()));
    }
}

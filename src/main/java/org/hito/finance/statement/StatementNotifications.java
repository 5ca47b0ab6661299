package org.hito.finance.statement;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.finance.period.MoneyChanged;
import org.hito.initiative.TeamRole;
import org.hito.initiative.event.MarkedAsTrial;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Notifies an initiative's team when the ledger has changed since a funder's statement was issued: one notification per
 * funder, until the differences are reported to it.
 */
@Component
public class StatementNotifications {

    private static final String EVENT = "finance.statement-changed";

    private record Funder(UUID id, String name) {}

    private final JdbcClient jdbc;
    private final IssuedStatements statements;
    private final StatementDifferences differences;
    private final InAppNotifications inAppNotifications;

    StatementNotifications(
            JdbcClient jdbc,
            IssuedStatements statements,
            StatementDifferences differences,
            InAppNotifications inAppNotifications) {
        this.jdbc = jdbc;
        this.statements = statements;
        this.differences = differences;
        this.inAppNotifications = inAppNotifications;
    }

    /** Collects the changes of a transaction, so that each initiative is compared once, after they have been stored. */
    @EventListener
    void on(MoneyChanged change) {
        Changes changes = TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(Changes.class::isInstance)
                .map(Changes.class::cast)
                .findFirst()
                .orElseGet(() -> {
                    Changes first = new Changes();
                    TransactionSynchronizationManager.registerSynchronization(first);
                    return first;
                });
        changes.firstDays.merge(change.initiative(), change.from(), (a, b) -> a.isBefore(b) ? a : b);
    }

    /** A trial's money leaves every period. */
    @EventListener
    void on(MarkedAsTrial marked) {
        on(new MoneyChanged(marked.initiative(), LocalDate.EPOCH));
    }

    /** Adds and withdraws the initiative's notifications. One whose differences are the same stays as it is, dismissed or not. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void refresh(UUID initiative) {
        statements.lock();
        List<Map<String, Object>> wanted = new ArrayList<>();
        for (Funder funder : funders(initiative)) {
            List<StatementDifference> found = differences.unreported(funder.id(), initiative);
            if (!found.isEmpty()) {
                wanted.add(Map.of(
                        "name", funder.name(),
                        "path", "/actors/" + funder.id() + "/statement?initiative=" + initiative,
                        "digest", DigestUtils.sha256Hex(found.toString())));
            }
        }
        List<String> team = Stream.of(TeamRole.DIRECTOR, TeamRole.PROFESSIONAL, TeamRole.SECRETARY)
                .map(it -> InAppNotifications.key(it.modelName(), initiative))
                .toList();
        inAppNotifications.replace(team, EVENT, initiative, wanted);
    }

    private List<Funder> funders(UUID initiative) {
        return jdbc.sql("""
                        SELECT DISTINCT o.id, o.name
                        FROM finance_statement it JOIN organisation_view o ON o.id = it.organisation
                        WHERE it.initiatives @> ARRAY[?::uuid] AND %s
                        """.formatted(IssuedStatements.NOT_ANNULLED))
                .param(initiative)
                .query(Rows.of(Funder.class))
                .list();
    }

    private boolean issuedSince(UUID initiative, LocalDate day) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM finance_statement it
                          WHERE initiatives @> ARRAY[?::uuid] AND last_day >= ? AND %s)
                        """.formatted(IssuedStatements.NOT_ANNULLED))
                .params(initiative, day)
                .query(Boolean.class)
                .single();
    }

    private final class Changes implements TransactionSynchronization {

        private final Map<UUID, LocalDate> firstDays = new HashMap<>();

        /** Before the audit log, which holds its locks until the commit. */
        @Override
        public int getOrder() {
            return 0;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            firstDays.forEach((initiative, day) -> {
                if (issuedSince(initiative, day)) {
                    refresh(initiative);
                }
            });
        }
    }
}

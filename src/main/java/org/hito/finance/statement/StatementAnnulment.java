package org.hito.finance.statement;

import java.util.UUID;
import org.hito.annulment.Annullable;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.finance.FinanceAuditEvents;
import org.hito.platform.Permission;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Annuls a financial statement that was issued to a funder. Its files remain. The corrections of earlier statements that it
 * listed count as unreported again.
 */
@Component
class StatementAnnulment implements Annullable<IssuedStatement> {

    private final IssuedStatements statements;
    private final StatementPermissions permissions;
    private final StatementNotifications notifications;
    private final Annulments annulments;
    private final MessageSource messages;

    StatementAnnulment(
            IssuedStatements statements,
            StatementPermissions permissions,
            StatementNotifications notifications,
            Annulments annulments,
            MessageSource messages) {
        this.statements = statements;
        this.permissions = permissions;
        this.notifications = notifications;
        this.annulments = annulments;
        this.messages = messages;
    }

    @Override
    public String type() {
        return IssuedStatement.TYPE;
    }

    @Override
    public IssuedStatement find(UUID id) {
        return statements.readable(id);
    }

    @Override
    public IssuedStatement lock(UUID id) {
        statements.lock();
        return find(id);
    }

    @Override
    public String title(IssuedStatement statement) {
        Object[] number = {String.valueOf(statement.number())};
        return messages.getMessage("statement.numbered", number, LocaleContextHolder.getLocale());
    }

    @Override
    public String page(IssuedStatement statement) {
        return statement.page();
    }

    @Override
    public Permission permission(IssuedStatement statement) {
        return permissions.of(statement.initiatives());
    }

    @Override
    public void annul(IssuedStatement statement, String grounds) {
        AuditEntry entry = AuditEntry.of(AuditStream.SYSTEM, FinanceAuditEvents.STATEMENT_ANNULLED)
                .with(StatementRecords.NUMBER, statement.number());
        annulments.add(type(), statement.id(), grounds, null, entry);
        statement.initiatives().forEach(notifications::refresh);
    }
}

package org.hito.statement.issue;

import java.util.List;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.finance.statement.IssuedStatement;
import org.hito.finance.statement.IssuedStatements;
import org.hito.finance.statement.IssuedStatements.Draft;
import org.hito.finance.statement.StatementNotifications;
import org.hito.finance.statement.StatementPermissions;
import org.hito.finance.statement.StatementScope;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.StateConflict;
import org.hito.statement.export.StatementFiles;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatement.Funder;
import org.hito.statement.funder.FunderStatements;
import org.springframework.http.HttpStatus;

/** Issues a funder's statement: gives it a number and stores its files. The period that it covers cannot end after today. */
@CommandRoute(
        name = "issue-statement",
        summary = "Issue the statement of a funder, and keep its files",
        page = "/actors/{id}/statements",
        status = HttpStatus.CREATED,
        notice = "statement.issue.done",
        errors = CommandRoute.Errors.ALL)
class IssueStatement implements InputCommand<Funder, StatementScope, IssuedStatement>, SubjectLoader<Funder> {

    private final FunderStatements statements;
    private final StatementFiles files;
    private final IssuedStatements issued;
    private final StatementPermissions permissions;
    private final StatementNotifications notifications;
    private final CommunityCalendar calendar;
    private final InitiativeLocks locks;

    IssueStatement(
            FunderStatements statements,
            StatementFiles files,
            IssuedStatements issued,
            StatementPermissions permissions,
            StatementNotifications notifications,
            CommunityCalendar calendar,
            InitiativeLocks locks) {
        this.statements = statements;
        this.files = files;
        this.issued = issued;
        this.permissions = permissions;
        this.notifications = notifications;
        this.calendar = calendar;
        this.locks = locks;
    }

    @Override
    public Funder find(Target target) {
        return statements.funder(target.text("id"));
    }

    @Override
    public String page(Funder funder) {
        return "/actors/" + funder.id() + "/statement";
    }

    /** The scope decides which initiatives are covered, so {@link #execute} checks those. */
    @Override
    public Permission permission(Funder funder) {
        return permissions.ofAny();
    }

    @Override
    public IssuedStatement execute(Funder funder, StatementScope input, InputCheck check) {
        check.validate();
        StatementScope scope = input.endingBy(calendar.today());
        issued.lock();
        int number = issued.nextNumber();
        locks.lockAll(() -> statements.of(funder, scope, number).coveredInitiatives());
        FunderStatement statement = statements.of(funder, scope, number);
        List<UUID> initiatives = statement.coveredInitiatives();
        if (!statement.hasFigures()) {
            throw StateConflict.harmless("problem.statement-empty");
        }
        permissions.of(initiatives).require();
        IssuedStatement stored = issued.add(
                new Draft(number, funder.id(), scope, initiatives, statement.contributions(), statement.differences()),
                files.all(statement, scope));
        initiatives.forEach(notifications::refresh);
        return stored;
    }

    @Override
    public String location(IssuedStatement statement) {
        return "/api/actors/" + statement.organisation() + "/statements/" + statement.id();
    }
}

package org.hito.statement.web;

import java.util.List;
import java.util.UUID;
import org.hito.finance.statement.IssuedStatement;
import org.hito.finance.statement.IssuedStatements;
import org.hito.finance.statement.StatementDifferences;
import org.hito.finance.statement.StatementPermissions;
import org.hito.finance.statement.StatementScope;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.hito.statement.export.StatementLayout;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatements;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages that show a funder's statement of how its contributions were used. */
@Controller
class StatementPages {

    record IssuedRow(IssuedStatement statement, String issuer, boolean mayAnnul, boolean changed) {}

    private final FunderStatements statements;
    private final StatementLayout layout;
    private final IssuedStatements issued;
    private final StatementPermissions permissions;
    private final StatementDifferences differences;
    private final People people;
    private final CommunityCalendar calendar;

    StatementPages(
            FunderStatements statements,
            StatementLayout layout,
            IssuedStatements issued,
            StatementPermissions permissions,
            StatementDifferences differences,
            People people,
            CommunityCalendar calendar) {
        this.statements = statements;
        this.layout = layout;
        this.issued = issued;
        this.permissions = permissions;
        this.differences = differences;
        this.people = people;
        this.calendar = calendar;
    }

    @GetMapping("/actors/{id}/statement")
    String statement(
            @PathVariable String id,
            @ModelAttribute("scope") StatementScope scope,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        FunderStatement statement = statements.of(id, scope);
        model.addAttribute("statement", statement);
        model.addAttribute("sheet", layout.of(statement, scope));
        List<UUID> covered = statement.coveredInitiatives();
        model.addAttribute(
                "mayIssue", statement.hasFigures() && permissions.of(covered).isGranted());
        model.addAttribute(
                "issued",
                issued.page(statement.funder().id(), after, PageLimit.DEFAULT).map(this::row));
        return "statement/statement";
    }

    /** Shows what would be issued. The statement's filter form leads here, so dates that were typed but not applied count. */
    @TodayOnly
    @GetMapping("/actors/{id}/statements/new")
    String confirm(@PathVariable String id, StatementScope typed, Model model) {
        permissions.ofAny().require();
        StatementScope scope = typed.endingBy(calendar.today());
        FunderStatement statement = statements.of(id, scope);
        List<UUID> covered = statement.coveredInitiatives();
        if (statement.hasFigures()) {
            permissions.of(covered).require();
        }
        model.addAttribute("statement", statement);
        model.addAttribute("scope", scope);
        model.addAttribute("sheet", layout.of(statement, scope));
        return "statement/issue";
    }

    private IssuedRow row(IssuedStatement it) {
        return new IssuedRow(
                it,
                people.find(it.person()).map(PersonView::displayName).orElse(""),
                !it.annulled() && permissions.of(it.initiatives()).isGranted(),
                differences.hasChanged(it));
    }
}

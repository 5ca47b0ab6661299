package org.hito.statement.web;

import org.hito.finance.statement.StatementScope;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.statement.export.StatementLayout;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatements;
import org.hito.statement.funder.Funders;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The lists of funders, and the statement of one. */
@Controller
class StatementPages {

    private final Funders funders;
    private final FunderStatements statements;
    private final StatementLayout layout;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;

    StatementPages(
            Funders funders,
            FunderStatements statements,
            StatementLayout layout,
            InitiativeAccess access,
            InitiativeFrames frames) {
        this.funders = funders;
        this.statements = statements;
        this.layout = layout;
        this.access = access;
        this.frames = frames;
    }

    @GetMapping("/statements")
    String all(@RequestParam(required = false) @Nullable String after, Model model) {
        model.addAttribute("page", funders.page(null, after));
        return "statement/funders";
    }

    @GetMapping("/initiatives/{id}/statements")
    String ofInitiative(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        Initiative initiative = access.atWork(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("page", funders.page(initiative.id(), after));
        return "statement/funders";
    }

    @GetMapping("/actors/{id}/statement")
    String statement(@PathVariable String id, @ModelAttribute("scope") StatementScope scope, Model model) {
        FunderStatement statement = statements.of(id, scope);
        model.addAttribute("statement", statement);
        model.addAttribute("sheet", layout.of(statement, scope));
        return "statement/statement";
    }
}

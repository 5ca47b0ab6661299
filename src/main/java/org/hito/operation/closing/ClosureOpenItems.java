package org.hito.operation.closing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.condition.ConditionList;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FundedProjectLookup;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.hito.initiative.closure.OpenItemsAtClosure.OpenItem;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.sql.PageLimit;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lists what is still open when an initiative is closed: unspent money and all outstanding obligations. */
@Component
public class ClosureOpenItems {

    private final Projects projects;
    private final Contributions contributions;
    private final FundedProjectLookup funded;
    private final ConditionList conditions;
    private final ObjectProvider<OpenItemsAtClosure> openItemsAtClosure;
    private final Amounts amounts;
    private final MessageSource messages;
    private final ContributionBalances contributionBalances;

    ClosureOpenItems(
            Projects projects,
            Contributions contributions,
            FundedProjectLookup funded,
            ConditionList conditions,
            ObjectProvider<OpenItemsAtClosure> openItemsAtClosure,
            Amounts amounts,
            MessageSource messages,
            ContributionBalances contributionBalances) {
        this.projects = projects;
        this.contributions = contributions;
        this.funded = funded;
        this.conditions = conditions;
        this.openItemsAtClosure = openItemsAtClosure;
        this.amounts = amounts;
        this.messages = messages;
        this.contributionBalances = contributionBalances;
    }

    /** The money received and not spent, one line per contributor, in the current user's language. */
    public List<OpenItem> money(UUID initiative) {
        List<Contribution> all = contributions.of(initiative);
        ContributionBalances.Sheet sheet = contributionBalances.of(all);
        return all.stream()
                .filter(it -> it.cash() && sheet.of(it).left().signum() > 0)
                .map(it -> OpenItem.of(
                        List.of(it.id()), say("money", amount(it, sheet.of(it).left()), it.contributor())))
                .toList();
    }

    /** All other open items. The initiative's documents are always one of them. */
    public List<OpenItem> of(UUID initiative) {
        List<OpenItem> open = new ArrayList<>();
        for (Project it : projects.all(projects.running(initiative))) {
            open.add(OpenItem.of(List.of(it.id()), say("project", it.name())));
        }
        open.addAll(promised(initiative));
        conditions
                .page(new ConditionList.Filter(initiative, null, true), null, PageLimit.MAX)
                .items()
                .forEach(it -> open.add(OpenItem.of(List.of(it.id()), say("condition", it.text()))));
        openItemsAtClosure.orderedStream().forEach(it -> open.addAll(it.openItems(initiative)));
        open.add(new OpenItem(List.of(), say("papers")));
        return open;
    }

    private List<OpenItem> promised(UUID initiative) {
        List<Contribution> all = contributions.of(initiative);
        Map<UUID, String> names = funded.of(initiative);
        return all.stream()
                .filter(it -> it.open() && it.outstanding().signum() > 0)
                .map(it -> OpenItem.of(
                        List.of(it.id()),
                        say(
                                it.project() == null ? "commitment" : "commitment.project",
                                amount(it, it.outstanding()),
                                it.contributor(),
                                it.purpose(),
                                it.project() == null ? "" : names.getOrDefault(it.project(), ""))))
                .toList();
    }

    private String amount(Contribution it, BigDecimal amount) {
        return amounts.of(amount, it.currency());
    }

    private String say(String what, Object... args) {
        return messages.getMessage("operation.matter." + what, args, LocaleContextHolder.getLocale());
    }
}

package org.hito.finance.totals.web;

import java.util.Comparator;
import java.util.List;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.web.ContributionJson;
import org.hito.finance.ledger.LedgerFilter.Funds;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;

/** Defines the columns, filters and order of the table of contributions on an initiative's funding page. */
final class ContributionColumns {

    private ContributionColumns() {}

    /** Overdue contributions come first, then operating funds. There are no totals, because project funds are summed apart. */
    static RecordList<ContributionJson> list(Lists lists, List<ContributionJson> all) {
        RecordList<ContributionJson> list = lists.of(
                "contributions",
                all.stream()
                        .sorted(Comparator.comparing((ContributionJson it) -> !it.late())
                                .thenComparing(it -> it.project() != null))
                        .toList());
        Column<ContributionJson> contributor = list.text(
                        "organisation", it -> it.organisation().name())
                .heading("funding.contributor")
                .searched()
                .link(it -> "/contributions/" + it.id());
        list.text("purpose", ContributionJson::purpose).searched().unsorted().below(contributor);
        list.label("funds", Funds.class, it -> it.project() == null ? Funds.OPERATIONS : Funds.PROJECTS)
                .heading("ledger.funds")
                .labels("ledger.funds")
                .filter()
                .below(contributor)
                .pageOnly();
        list.text("project", ContributionJson::projectName).searched().below(contributor);
        list.label("source", ContributionSource.class, ContributionJson::source)
                .heading("funding.source")
                .filter()
                .exportOnly();
        list.text("in-kind", ContributionJson::inKind).exportOnly();
        list.money("amount", ContributionJson::amount, ContributionJson::currency)
                .heading("funding.promised")
                .drawnBy("finance/funding :: pledged");
        list.money("received", ContributionJson::received, ContributionJson::currency);
        list.money("spent", ContributionJson::spent, ContributionJson::currency)
                .heading("funding.spent")
                .drawnBy("finance/funding :: spent");
        list.money("balance", ContributionJson::balance, ContributionJson::currency)
                .pageOnly();
        list.text("currency", ContributionJson::currency).exportOnly();
        list.date("due", ContributionJson::due).exportOnly();
        list.label("status", ContributionStatus.class, ContributionJson::status).drawnBy("finance/funding :: progress");
        list.flag("overdue", ContributionJson::late).filter().exportOnly();
        list.date("pledged-on", ContributionJson::pledgedOn).exportOnly();
        list.number("written-off", ContributionJson::writtenOff).exportOnly();
        list.number("outstanding", ContributionJson::outstanding).exportOnly();
        list.number("shared-expenses", ContributionJson::spentByProjects).exportOnly();
        list.number("balance", ContributionJson::balance).exportOnly();
        return list;
    }
}

package org.hito.statement.export;

import static org.hito.statement.export.StatementText.link;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.statement.LineKind;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementDifference;
import org.hito.finance.statement.StatementLine;
import org.hito.finance.statement.StatementTotal;
import org.hito.statement.export.StatementTable.Cell;
import org.hito.statement.export.StatementTable.Link;
import org.hito.statement.export.StatementText.TableBuilder;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatement.FundedProject;
import org.hito.statement.funder.FunderStatement.Outcome;
import org.hito.statement.funder.FunderStatement.Trial;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tables of a funder's statement, from pledges to results. Contributions are numbered, and their lines refer to
 * that number.
 */
final class StatementSections {

    private record Nested<P, C>(P parent, C child) {}

    private final FunderStatement statement;
    private final StatementText text;
    private final Map<UUID, String> labels = new HashMap<>();
    private final Map<String, Link> files = new HashMap<>();

    StatementSections(FunderStatement statement, StatementText text) {
        this.statement = statement;
        this.text = text;
        statement.contributions().forEach(it -> labels.put(it.id(), text.get("statement.number", labels.size() + 1)));
        statement.initiatives().forEach(it -> labels.put(it.id(), it.name()));
        statement.projects().forEach(it -> labels.put(it.id(), it.name()));
        statement
                .documents()
                .forEach(it -> files.put(it.id().toString(), new Link(it.name(), "/documents/" + it.id())));
    }

    List<StatementTable> inReadingOrder() {
        return Stream.concat(
                        Stream.of(
                                cash(false),
                                inKind(),
                                differences(),
                                trials(),
                                pledges(),
                                fulfilment(),
                                balances(false),
                                closures()),
                        details())
                .map(TableBuilder::build)
                .toList();
    }

    /** Spreadsheets refer to sheets by position, so a new table goes at the end. */
    List<StatementTable> inSheetOrder() {
        return Stream.concat(
                        Stream.concat(Stream.of(cash(true), inKind(), pledges(), balances(true)), details()),
                        Stream.of(fulfilment(), differences(), closures(), trials()))
                .map(TableBuilder::build)
                .toList();
    }

    private Stream<TableBuilder<?>> details() {
        return Stream.of(
                receipts(), releases(), directExpenses(), shares(), inKindLines(), projects(), firms(), indicators());
    }

    private TableBuilder<StatementTotal> totals(String name, List<StatementTotal> totals) {
        return text.table(name, totals)
                .column("currency", StatementTotal::currency)
                .column("pledged", StatementTotal::pledged)
                .column("outstanding", StatementTotal::outstanding)
                .column("opening", StatementTotal::openingBalance)
                .column("received", StatementTotal::received);
    }

    private TableBuilder<?> cash(boolean sheet) {
        TableBuilder<StatementTotal> table = totals("cash", statement.totals())
                .column("spent", StatementTotal::spent)
                .column("share", StatementTotal::spentByProjects);
        return withBalance(table, sheet, StatementTotal::settledAtClosure, StatementTotal::balance);
    }

    /** The column of closures is blank without one. In a sheet it comes last, because formulas refer to columns by position. */
    private static <T> TableBuilder<T> withBalance(
            TableBuilder<T> table, boolean sheet, Function<T, BigDecimal> settled, Function<T, BigDecimal> balance) {
        Function<T, @Nullable BigDecimal> ifAny = it -> settled.apply(it).signum() == 0 ? null : settled.apply(it);
        return sheet
                ? table.column("balance", balance).column("settled", ifAny)
                : table.column("settled", ifAny).column("balance", balance);
    }

    private TableBuilder<?> trials() {
        record Row(Trial trial, StatementTotal total, boolean inKind) {}
        List<Row> rows = statement.trials().stream()
                .flatMap(trial -> Stream.concat(
                        trial.totals().stream().map(it -> new Row(trial, it, false)),
                        trial.inKindTotals().stream().map(it -> new Row(trial, it, true))))
                .toList();
        return text.table("trials", rows)
                .column(
                        "initiative",
                        it -> link(
                                it.trial().name(), "/initiatives/" + it.trial().id() + "/funding"))
                .column("in-kind", it -> it.inKind() ? text.get("export.yes") : null)
                .column("currency", it -> it.total().currency())
                .column("pledged", it -> it.total().pledged())
                .column("received", it -> it.total().received())
                .column("expenses", it -> it.total().expenses())
                .column("balance", it -> it.total().balance());
    }

    private TableBuilder<?> closures() {
        return cashLines("closures", LineKind.CLOSURE)
                .column("currency", it -> it.parent().currency())
                .column("amount", it -> it.child().amount());
    }

    private TableBuilder<?> inKind() {
        return totals("in-kind", statement.inKindTotals())
                .column("used", StatementTotal::spent)
                .column("balance", StatementTotal::balance);
    }

    private TableBuilder<?> pledges() {
        return text.table("pledges", statement.contributions())
                .column("contribution", this::number)
                .column("purpose", StatementAccount::purpose)
                .column("initiative", it -> labels.get(it.initiative()))
                .column("project", it -> labels.get(it.project()))
                .column("in-kind", StatementAccount::inKind)
                .column("date", StatementAccount::pledgedOn)
                .column("until", StatementAccount::validUntil)
                .column("signed", it -> text.get(it.signed() ? "export.yes" : "export.no"))
                .column("evidence", it -> evidence(it.evidence()))
                .column("currency", StatementAccount::currency)
                .column("pledged", StatementAccount::pledged);
    }

    /** Each row adds up, whatever the period: the summary's receipts are only those of the period. */
    private TableBuilder<?> fulfilment() {
        return text.table("fulfilment", statement.contributions())
                .column("contribution", this::number)
                .column("currency", StatementAccount::currency)
                .column("agreed", it -> it.pledged().add(it.writtenOff()))
                .column("written-off", StatementAccount::writtenOff)
                .column("pledged", StatementAccount::pledged)
                .column("fulfilled", it -> it.pledged().subtract(it.lapsed()).subtract(it.outstanding()))
                .column("lapsed", StatementAccount::lapsed)
                .column("outstanding", StatementAccount::outstanding);
    }

    /** A contribution that the statement no longer lists has no number, so its purpose names it, and its initiative if that was a trial. */
    private TableBuilder<?> differences() {
        Map<UUID, String> trials = statement.trials().stream()
                .collect(Collectors.toMap(Trial::id, it -> text.get("statement.trial", it.name())));
        return text.table("differences", statement.differences())
                .column("statement", it -> text.get("statement.short", String.valueOf(it.statement())))
                .column("period-end", StatementDifference::to)
                .column("contribution", it -> labels.getOrDefault(it.contribution(), trials.get(it.initiative())))
                .column("purpose", StatementDifference::purpose)
                .column("changed", StatementDifference::kind)
                .column("date", StatementDifference::day)
                .column("concept", StatementDifference::concept)
                .column("currency", StatementDifference::currency)
                .column("before", StatementDifference::before)
                .column("now", StatementDifference::now);
    }

    private TableBuilder<?> balances(boolean sheet) {
        TableBuilder<StatementAccount> table = text.table(
                        "balances",
                        statement.contributions().stream()
                                .filter(it -> it.inKind() == null)
                                .toList())
                .column("contribution", this::number)
                .column("currency", StatementAccount::currency)
                .column("outstanding", StatementAccount::outstanding)
                .column("opening", StatementAccount::openingBalance)
                .column("received", StatementAccount::received)
                .column("spent", StatementAccount::spent)
                .column("share", StatementAccount::spentByProjects);
        return withBalance(table, sheet, StatementAccount::settledAtClosure, StatementAccount::balance);
    }

    private TableBuilder<?> receipts() {
        return withEvidence(cashLines("receipts", LineKind.RECEIPT))
                .column("received", it -> it.child().amount());
    }

    private TableBuilder<?> directExpenses() {
        return withReferences(cashLines("expenses", LineKind.EXPENSE))
                .column("amount", it -> it.child().amount());
    }

    private TableBuilder<?> shares() {
        return withReferences(cashLines("shares", LineKind.PROJECT_SHARE))
                .column("whole", it -> it.child().entry().amount())
                .column("charged", it -> it.child().amount());
    }

    private TableBuilder<?> inKindLines() {
        return withReferences(lines("in-kind-lines", it -> it.parent().inKind() != null))
                .column(
                        "received",
                        it -> it.child().kind() == LineKind.RECEIPT ? it.child().amount() : null)
                .column(
                        "used",
                        it -> it.child().kind() == LineKind.EXPENSE ? it.child().amount() : null);
    }

    private TableBuilder<Nested<StatementAccount, StatementLine>> cashLines(String name, LineKind kind) {
        return lines(name, it -> it.parent().inKind() == null && it.child().kind() == kind);
    }

    private TableBuilder<Nested<StatementAccount, StatementLine>> lines(
            String name, Predicate<Nested<StatementAccount, StatementLine>> filter) {
        List<Nested<StatementAccount, StatementLine>> rows =
                nested(statement.contributions(), StatementAccount::lines).stream()
                        .filter(filter)
                        .sorted(Comparator.comparing(it -> it.child().day()))
                        .toList();
        return text.table(name, rows)
                .column("date", it -> it.child().day())
                .column("contribution", it -> number(it.parent()))
                .column("concept", it -> concept(it.child()));
    }

    private String concept(StatementLine statementLine) {
        if (statementLine.entry().transfer()) {
            return text.get(
                    statementLine.entry().additional() ? "statement.transfer.additional" : "statement.transfer",
                    statementLine.entry().concept());
        }
        if (statementLine.entry().refund()) {
            return text.get("statement.refund", statementLine.entry().concept());
        }
        return statementLine.day().equals(statementLine.entry().day())
                ? statementLine.entry().concept()
                : text.get(
                        statementLine.amount().signum() < 0 ? "statement.reversal" : "statement.earlier",
                        statementLine.entry().concept(),
                        text.day(statementLine.entry().day()));
    }

    private TableBuilder<Nested<StatementAccount, StatementLine>> withReferences(
            TableBuilder<Nested<StatementAccount, StatementLine>> lines) {
        return withEvidence(lines.column("payee", it -> it.child().entry().payee())
                .column("contract", it -> it.child().entry().contractNumber())
                .column("invoice", it -> it.child().entry().invoiceNumber())
                .column("budget-line", it -> it.child().entry().budgetLine()));
    }

    private TableBuilder<Nested<StatementAccount, StatementLine>> withEvidence(
            TableBuilder<Nested<StatementAccount, StatementLine>> lines) {
        return lines.column("evidence", it -> evidence(it.child().entry().evidence()))
                .column("currency", it -> it.parent().currency());
    }

    private TableBuilder<?> releases() {
        return text.table("releases", nested(statement.projects(), FundedProject::releases))
                .column("date", it -> it.child().day())
                .column("project", it -> it.parent().name())
                .column("gate", it -> it.child().gate())
                .column("released", it -> it.child().amount());
    }

    private TableBuilder<?> projects() {
        return text.table("projects", statement.projects())
                .column("project", it -> link(it.name(), "/projects/" + it.id()))
                .column("partners", FundedProject::partnerFirms)
                .column("shared", FundedProject::sharedExpenses)
                .column("unfunded", FundedProject::unfunded);
    }

    private TableBuilder<?> firms() {
        return text.table("firms", statement.initiatives())
                .column("initiative", it -> link(it.name(), "/initiatives/" + it.id()))
                .column("firms", Outcome::firmsServed)
                .column("services", Outcome::servicesDelivered);
    }

    private TableBuilder<?> indicators() {
        return text.table("indicators", nested(statement.initiatives(), Outcome::indicators))
                .column("indicator", it -> it.child().name())
                .column("initiative", it -> it.parent().name())
                .column("subject", it -> it.child().subject())
                .column("unit", it -> it.child().unit())
                .column("baseline", it -> it.child().baseline())
                .column("value", it -> it.child().value())
                .column("date", it -> it.child().measuredOn())
                .column("target", it -> it.child().target())
                .column("target-date", it -> it.child().targetOn());
    }

    private Cell number(StatementAccount statementAccount) {
        return link(
                Objects.requireNonNull(labels.get(statementAccount.id())), "/contributions/" + statementAccount.id());
    }

    private Cell evidence(List<String> ids) {
        return StatementText.links(
                ids.stream().map(files::get).filter(Objects::nonNull).toList());
    }

    private static <P, C> List<Nested<P, C>> nested(List<P> parents, Function<P, List<C>> children) {
        return parents.stream()
                .flatMap(parent -> children.apply(parent).stream().map(it -> new Nested<>(parent, it)))
                .toList();
    }
}

package org.hito.statement.export;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.finance.statement.StatementScope;
import org.hito.finance.statement.StatementTotal;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.hito.statement.export.StatementText.TableBuilder;
import org.hito.statement.funder.FunderStatements;
import org.hito.statement.funder.FunderStatements.Totals;
import org.hito.statement.funder.Funders.Named;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows the totals of funders' statements in the list of funders and on an organisation's page. */
@Component
@Order(1)
public class FunderTotals implements OrganisationProfileSource {

    private record Column(String heading, Function<StatementTotal, @Nullable BigDecimal> amount) {}

    /** @param unit the currency, and whether the total is in kind */
    private record Sum(String unit, StatementTotal total) {}

    /** @param sum null for a funder whose statement has no totals */
    private record Row(Named funder, @Nullable Sum sum) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("pledged", StatementTotal::pledged),
            new Column("lapsed", it -> it.lapsed().signum() == 0 ? null : it.lapsed()),
            new Column("outstanding", StatementTotal::outstanding),
            new Column("received", StatementTotal::received),
            new Column("expenses", StatementTotal::expenses),
            new Column("settled", it -> it.settledAtClosure().signum() == 0 ? null : it.settledAtClosure()),
            new Column("balance", StatementTotal::balance));

    private final FunderStatements statements;
    private final StatementText text;
    private final Amounts amounts;

    FunderTotals(FunderStatements statements, StatementText text, Amounts amounts) {
        this.statements = statements;
        this.text = text;
        this.amounts = amounts;
    }

    /** @param initiative null for all that the current user may read */
    public StatementTable table(List<Named> funders, @Nullable UUID initiative) {
        Map<UUID, Totals> totals =
                statements.totalsByFunder(funders.stream().map(Named::id).toList(), initiative);
        List<Row> rows = funders.stream()
                .flatMap(funder -> {
                    List<Sum> sums = sums(totals.get(funder.id()));
                    return sums.isEmpty()
                            ? Stream.of(new Row(funder, null))
                            : sums.stream().map(it -> new Row(funder, it));
                })
                .toList();
        String query = new StatementScope(null, null, initiative, null).query();
        TableBuilder<Row> table = text.table("totals", rows)
                .column(
                        "funder",
                        it -> StatementText.link(it.funder.name(), "/actors/" + it.funder.id() + "/statement" + query))
                .column("currency", it -> it.sum == null ? null : it.sum.unit);
        COLUMNS.forEach(column ->
                table.column(column.heading, it -> it.sum == null ? null : column.amount.apply(it.sum.total)));
        return table.build();
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        List<Figure> figures =
                sums(statements.totalsByFunder(List.of(organisation.id()), null).get(organisation.id())).stream()
                        .flatMap(sum -> COLUMNS.stream()
                                .flatMap(column -> Stream.ofNullable(column.amount.apply(sum.total))
                                        .map(it -> new Figure(
                                                amounts.of(it, sum.unit),
                                                text.get("statement.column." + column.heading)))))
                        .toList();
        return Optional.of(new Section(Topic.GAVE, text.get("statement.totals"), null, List.of(), figures))
                .filter(it -> !figures.isEmpty());
    }

    @Override
    public List<String> summary(Section section) {
        return section.figures().stream()
                .map(it -> it.label() + ": " + it.number())
                .toList();
    }

    private List<Sum> sums(@Nullable Totals totals) {
        return totals == null
                ? List.of()
                : Stream.concat(
                                totals.cash().stream().map(it -> new Sum(it.currency(), it)),
                                totals.inKind().stream()
                                        .map(it -> new Sum(text.get("statement.totals.in-kind", it.currency()), it)))
                        .toList();
    }
}

package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.organisation.register.TimelineKind;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows on a firm's page what it has paid and what it owes for services. */
@Component
@Order(3)
public class ChargesOfFirm implements OrganisationProfileSource {

    private final ChargeTable table;
    private final ClosureOutcomes outcomes;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final Initiatives initiatives;
    private final TeamAccess team;

    ChargesOfFirm(
            ChargeTable table,
            ClosureOutcomes outcomes,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource messages,
            Initiatives initiatives,
            TeamAccess team) {
        this.table = table;
        this.outcomes = outcomes;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.initiatives = initiatives;
        this.team = team;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        List<Charge> readable = table.ofFirm(organisation.id()).stream()
                .filter(it -> team.readsConfidential(initiatives.get(it.initiative())))
                .toList();
        return section(readable, "charge.of-firm", it -> line(it, "/charges/" + it.id()));
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(table.ofFirm(organisation.id()), "charge.of-itself", it -> line(it, null));
    }

    @Override
    public TimelineKind kind(Section section) {
        return TimelineKind.MONEY;
    }

    @Override
    public List<String> summary(Section section) {
        return section.figures().isEmpty()
                ? List.of(text("glance.no-debt"))
                : OrganisationProfileSource.super.summary(section);
    }

    /** What a firm still has to pay, for its own users. */
    public List<Line> debtsOfItself(UUID firm) {
        return table.ofFirm(firm).stream()
                .filter(ChargesOfFirm::isOwed)
                .map(it -> line(it, null))
                .toList();
    }

    private static boolean isOwed(Charge charge) {
        return !charge.settled() && !charge.writtenOff();
    }

    private Optional<Section> section(List<Charge> all, String title, Function<Charge, Line> line) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Map<String, BigDecimal> due = all.stream()
                .filter(ChargesOfFirm::isOwed)
                .collect(Collectors.groupingBy(
                        Charge::currency,
                        TreeMap::new,
                        Collectors.reducing(BigDecimal.ZERO, Charge::left, BigDecimal::add)));
        return Optional.of(new Section(
                Topic.GOT,
                text(title),
                null,
                all.stream().map(line).toList(),
                due.entrySet().stream()
                        .map(it -> new Figure(amounts.brief(it.getValue()), text("charge.of-firm.number", it.getKey())))
                        .toList()));
    }

    private Line line(Charge it, @Nullable String path) {
        if (it.settled()) {
            return new Line(
                    it.serviceName(),
                    text("charge.line.paid", amounts.of(it.paid(), it.currency())),
                    "PAID",
                    path,
                    it.day());
        }
        String owed = text(
                words(it),
                amounts.of(it.left(), it.currency()),
                dateFormatter.day(it.day()),
                dateFormatter.day(it.payBy()));
        String collector = it.writtenOff() ? null : outcomes.recordedOutcomeText(it.initiative(), it.id());
        return new Line(
                it.serviceName(),
                collector == null ? owed : owed + ". " + collector,
                it.overdue() ? "LATE" : null,
                path,
                it.day());
    }

    private static String words(Charge it) {
        if (it.writtenOff()) {
            return "charge.line.written-off";
        }
        return it.overdue() ? "charge.line.overdue" : "charge.line.due";
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

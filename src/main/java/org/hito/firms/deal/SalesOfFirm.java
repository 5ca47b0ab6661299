package org.hito.firms.deal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows a firm's sales on its page. */
@Component
@Order(2)
class SalesOfFirm implements OrganisationProfileSource {

    private final Deals deals;
    private final Amounts amounts;
    private final MessageSource messages;

    SalesOfFirm(Deals deals, Amounts amounts, MessageSource messages) {
        this.deals = deals;
        this.amounts = amounts;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(deals.ofSeller(organisation.id()), Deal::page);
    }

    /** A firm sees all its sales, but without links, because event pages are for the team. */
    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(deals.allOfSeller(organisation.id()), it -> null);
    }

    private Optional<Section> section(List<Deal> sold, Function<Deal, @Nullable String> path) {
        if (sold.isEmpty()) {
            return Optional.empty();
        }
        Map<String, BigDecimal> sums = Deals.totals(sold);
        return Optional.of(new Section(
                Topic.SOLD,
                text("encounter.firm-sold"),
                text("encounter.firm-sold.number", sold.size()),
                sold.stream().map(it -> line(it, path.apply(it))).toList(),
                sums.entrySet().stream()
                        .map(it ->
                                new Figure(amounts.brief(it.getValue()), text("encounter.firm-sold.sum", it.getKey())))
                        .toList(),
                sold.stream()
                        .map(Deal::buyer)
                        .filter(Objects::nonNull)
                        .map(it -> new RelatedOrganisation(it.id(), it.name()))
                        .toList()));
    }

    private Line line(Deal it, @Nullable String path) {
        String what = Objects.requireNonNullElseGet(it.what(), () -> text("encounter.sold.told"));
        String note = Stream.of(
                        it.buyer() == null ? "" : it.buyer().name(),
                        Objects.requireNonNullElseGet(it.encounterName(), () -> text("DealChannel." + it.channel())))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
        return new Line(amounts.of(it.amount(), it.currency()) + " · " + what, note, null, path, it.day());
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

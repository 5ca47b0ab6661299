package org.hito.firms.market;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows a firm's progress in each foreign market on its page. */
@Component
@Order(6)
class ExportReadinessOfFirm implements OrganisationProfileSource {

    private final Markets markets;
    private final MessageSource messages;

    ExportReadinessOfFirm(Markets markets, MessageSource messages) {
        this.markets = markets;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(markets.ofFirm(organisation.id()), true);
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(markets.allOfFirm(organisation.id()), false);
    }

    @Override
    public List<String> summary(Section section) {
        String markets = section.told();
        return markets == null
                ? List.of(text("glance.exports", 0))
                : List.of(
                        text(
                                "glance.exports",
                                Integer.valueOf(section.figures().get(0).number())),
                        markets);
    }

    private Optional<Section> section(List<MarketStep> steps, boolean led) {
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        List<MarketStep> selling = Markets.latestSteps(steps).stream()
                .filter(it -> it.stage() != MarketStage.NOT_YET)
                .toList();
        return Optional.of(new Section(
                Topic.SOLD,
                text("business.abroad"),
                selling.stream()
                        .map(it -> text("business.abroad.in." + it.stage(), it.marketName()))
                        .collect(Collectors.collectingAndThen(
                                Collectors.joining(" · "), ExportReadinessOfFirm::unlessBlank)),
                steps.stream().map(it -> line(it, led)).toList(),
                selling.isEmpty()
                        ? List.of()
                        : List.of(new Figure(
                                String.valueOf(selling.size()), text("business.abroad.number", selling.size())))));
    }

    private static @Nullable String unlessBlank(String text) {
        return text.isEmpty() ? null : text;
    }

    private Line line(MarketStep it, boolean led) {
        MarketStep.Help help = it.help();
        return new Line(
                it.marketName() + ": " + it.evidence(),
                help == null ? null : text("business.abroad.helped", help.name()),
                it.stage().name(),
                led ? "/initiatives/" + it.initiative() + "/markets" : null,
                it.reachedOn());
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

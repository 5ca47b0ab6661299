package org.hito.firms.overview;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedAnswer;
import org.hito.firms.need.Needs;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows on a firm's page the income or savings that it reported from the answers to its needs. */
@Component
@Order(5)
class GainsOfFirm implements OrganisationProfileSource {

    private final Needs needs;
    private final Amounts amounts;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    GainsOfFirm(Needs needs, Amounts amounts, CommunityCalendar calendar, MessageSource messages) {
        this.needs = needs;
        this.amounts = amounts;
        this.calendar = calendar;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(needs.ofFirm(organisation.id()), true);
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(needs.allOfFirm(organisation.id()), false);
    }

    private Optional<Section> section(List<Need> all, boolean led) {
        List<Need> gained = all.stream().filter(it -> gained(it).signum() > 0).toList();
        BigDecimal sum = gained.stream().map(GainsOfFirm::gained).reduce(BigDecimal.ZERO, BigDecimal::add);
        return gained.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.SOLD,
                        text("business.firm-gained"),
                        null,
                        gained.stream().map(it -> line(it, led)).toList(),
                        List.of(new Figure(amounts.brief(sum), text("business.firm-needs.gained")))));
    }

    private Line line(Need it, boolean led) {
        NeedAnswer needAnswer = Objects.requireNonNull(it.answer());
        return new Line(
                Objects.requireNonNullElse(needAnswer.name(), it.what()),
                amounts.of(gained(it), "COP"),
                null,
                led ? "/needs/" + it.id() : null,
                calendar.dayOf(Objects.requireNonNull(needAnswer.outcome()).at()));
    }

    private static BigDecimal gained(Need it) {
        NeedAnswer needAnswer = it.answer();
        NeedAnswer.@Nullable Outcome outcome = needAnswer == null ? null : needAnswer.outcome();
        return outcome == null ? BigDecimal.ZERO : outcome.gained();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

package org.hito.firms.overview;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hito.firms.need.Answer;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.organisation.register.AboutOrganisation;
import org.hito.organisation.register.Organisation;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.web.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows on a firm's page the income or savings that it reported from the answers to its needs. */
@Component
@Order(5)
class GainedByFirm implements AboutOrganisation {

    private final Needs needs;
    private final Amounts amounts;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    GainedByFirm(Needs needs, Amounts amounts, CommunityCalendar calendar, MessageSource messages) {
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
    public Optional<Section> toItself(Organisation organisation) {
        return section(needs.ofItself(organisation.id()), false);
    }

    private Optional<Section> section(List<Need> all, boolean led) {
        List<Need> gained = all.stream().filter(it -> gained(it).signum() > 0).toList();
        BigDecimal sum = gained.stream().map(GainedByFirm::gained).reduce(BigDecimal.ZERO, BigDecimal::add);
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
        Answer answer = Objects.requireNonNull(it.answer());
        return new Line(
                Objects.requireNonNullElse(answer.name(), it.what()),
                amounts.of(gained(it), "COP"),
                null,
                led ? "/needs/" + it.id() : null,
                calendar.dayOf(Objects.requireNonNull(answer.outcome()).at()));
    }

    private static BigDecimal gained(Need it) {
        Answer answer = it.answer();
        Answer.@Nullable Outcome outcome = answer == null ? null : answer.outcome();
        return outcome == null ? BigDecimal.ZERO : outcome.gained();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

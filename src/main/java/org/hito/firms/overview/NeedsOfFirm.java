package org.hito.firms.overview;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedAnswer;
import org.hito.firms.need.NeedStatus;
import org.hito.firms.need.Needs;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows a firm's needs and their outcomes on its page. */
@Component
@Order(1)
class NeedsOfFirm implements OrganisationProfileSource {

    private final Needs needs;
    private final Amounts amounts;
    private final MessageSource messages;

    NeedsOfFirm(Needs needs, Amounts amounts, MessageSource messages) {
        this.needs = needs;
        this.amounts = amounts;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(needs.ofFirm(organisation.id()), this::line);
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(needs.allOfFirm(organisation.id()), this::ownViewLine);
    }

    private Optional<Section> section(List<Need> all, Function<Need, Line> line) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long open = all.stream().filter(it -> it.standing() == NeedStatus.OPEN).count();
        return Optional.of(new Section(
                Topic.NEEDS,
                text("business.firm-needs"),
                text("business.needs.open", open),
                all.stream().map(line).toList(),
                Stream.of(NeedStatus.values())
                        .flatMap(it -> counted(all, it).stream())
                        .toList()));
    }

    private Optional<Figure> counted(List<Need> all, NeedStatus status) {
        long number = all.stream().filter(it -> it.standing() == status).count();
        return number == 0
                ? Optional.empty()
                : Optional.of(new Figure(String.valueOf(number), text("business.firm-needs." + status, number)));
    }

    private Line line(Need it) {
        return new Line(it.what(), note(it.answer()), it.standing().name(), "/needs/" + it.id(), it.saidOn());
    }

    /** Builds the line for the firm's own view, with the message that it was sent. */
    private Line ownViewLine(Need it) {
        NeedAnswer needAnswer = it.answer();
        return new Line(
                it.what(),
                needAnswer == null
                        ? withoutAnswer(it)
                        : Stream.of(Objects.requireNonNullElse(needAnswer.name(), ""), needAnswer.words())
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining(": ")),
                it.standing().name(),
                null,
                it.saidOn());
    }

    private String withoutAnswer(Need it) {
        return it.referred() == null
                ? text("business.firm-needs.waiting")
                : text("referral.to", it.referred().institution());
    }

    private @Nullable String note(@Nullable NeedAnswer needAnswer) {
        if (needAnswer == null) {
            return null;
        }
        NeedAnswer.Outcome outcome = needAnswer.outcome();
        String with = Objects.requireNonNullElse(needAnswer.name(), needAnswer.words());
        return Stream.of(with, outcome == null ? "" : amounts.of(outcome.gained(), "COP"))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

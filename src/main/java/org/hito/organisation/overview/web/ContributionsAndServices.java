package org.hito.organisation.overview.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.ContributionHistory;
import org.hito.organisation.register.OrganisationProfileSource.Figure;
import org.hito.organisation.register.OrganisationProfileSource.Line;
import org.hito.organisation.register.OrganisationProfileSource.Section;
import org.hito.organisation.register.OrganisationProfileSource.Topic;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.ServiceHistory;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Loads an organisation's commitments, contributions and received services in the initiatives that the reader sees, newest
 * first.
 */
@Component
class ContributionsAndServices {

    /** A commitment with its initiative. */
    record Committed(Initiative initiative, Commitment commitment) {}

    private final ParticipantRegister register;
    private final ContributionHistory contributions;
    private final ServiceHistory services;
    private final MessageSource messages;

    ContributionsAndServices(
            ParticipantRegister register,
            ContributionHistory contributions,
            ServiceHistory services,
            MessageSource messages) {
        this.register = register;
        this.contributions = contributions;
        this.services = services;
        this.messages = messages;
    }

    /** @param initiatives those in which it takes part and that the reader sees */
    List<Committed> committed(UUID organisation, List<Initiative> initiatives) {
        return initiatives.stream()
                .flatMap(in -> register.of(in.id()).stream()
                        .filter(it -> it.organisation().equals(organisation))
                        .flatMap(it -> it.commitments().stream())
                        .map(it -> new Committed(in, it)))
                .toList();
    }

    PageOf<Line> contributions(UUID organisation, @Nullable String after) {
        return contributions.contributions(organisation, after);
    }

    PageOf<Line> receivedServices(UUID organisation, @Nullable String after) {
        return services.deliveries(organisation, after);
    }

    /** The same as sections of the organisation's page. */
    List<Section> sections(PageOf<Line> gave, PageOf<Line> got) {
        return Stream.of(
                        section(Topic.GOT, "delivery.received", counted("delivery.got.number", got), got.items()),
                        section(Topic.GAVE, "delivery.given", counted("delivery.gave.number", gave), gave.items()))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Section> section(Topic topic, String title, Figure figure, List<Line> lines) {
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(topic, text(title), null, lines, List.of(figure)));
    }

    private Figure counted(String messageKey, PageOf<?> page) {
        int number = page.items().size();
        return new Figure(page.next() == null ? String.valueOf(number) : number + "+", text(messageKey, number));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

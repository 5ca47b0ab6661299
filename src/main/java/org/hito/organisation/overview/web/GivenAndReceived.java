package org.hito.organisation.overview.web;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.organisation.funding.Contribution;
import org.hito.organisation.funding.ContributionList;
import org.hito.organisation.funding.ContributionWords;
import org.hito.organisation.funding.ProjectsFunded;
import org.hito.organisation.register.AboutOrganisation.Figure;
import org.hito.organisation.register.AboutOrganisation.Line;
import org.hito.organisation.register.AboutOrganisation.Section;
import org.hito.organisation.register.AboutOrganisation.Topic;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.ServiceHistory;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** What an organisation committed to, gave to initiatives and was given by them, of those that the reader sees; the newest first. */
@Component
class GivenAndReceived {

    /** What it committed to in an initiative. */
    record Committed(Initiative initiative, Commitment commitment) {}

    private final ActorRegister register;
    private final ContributionList contributions;
    private final ProjectsFunded projects;
    private final ContributionWords words;
    private final ServiceHistory services;
    private final Amounts amounts;
    private final Moments moments;
    private final MessageSource messages;

    GivenAndReceived(
            ActorRegister register,
            ContributionList contributions,
            ProjectsFunded projects,
            ContributionWords words,
            ServiceHistory services,
            Amounts amounts,
            Moments moments,
            MessageSource messages) {
        this.register = register;
        this.contributions = contributions;
        this.projects = projects;
        this.words = words;
        this.services = services;
        this.amounts = amounts;
        this.moments = moments;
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

    PageOf<Contribution> gave(UUID organisation, @Nullable String after) {
        return contributions.page(
                new ContributionList.Filter(null, null, organisation, null, null), after, PageLimit.DEFAULT);
    }

    PageOf<Line> got(UUID organisation, @Nullable String after) {
        return services.deliveries(organisation, after);
    }

    /** The same for the page of the organisation. */
    List<Section> sections(PageOf<Contribution> gave, PageOf<Line> got) {
        return Stream.of(
                        section(Topic.GOT, "delivery.received", counted("delivery.got.number", got), got.items()),
                        section(
                                Topic.GAVE,
                                "delivery.given",
                                counted("delivery.gave.number", gave),
                                lines(gave.items())))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Section> section(Topic topic, String title, Figure figure, List<Line> lines) {
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(topic, text(title), null, lines, List.of(figure)));
    }

    private Figure counted(String words, PageOf<?> page) {
        int number = page.items().size();
        return new Figure(page.next() == null ? String.valueOf(number) : number + "+", text(words, number));
    }

    private List<Line> lines(List<Contribution> gave) {
        Set<UUID> ended = projects.ended(gave);
        return gave.stream().map(it -> line(it, ended.contains(it.id()))).toList();
    }

    private Line line(Contribution it, boolean ended) {
        return new Line(
                it.purpose(),
                amounts.of(it.amount(), it.currency()) + " · " + words.state(it, ended),
                null,
                "/contributions/" + it.id(),
                moments.date(it.promisedAt()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

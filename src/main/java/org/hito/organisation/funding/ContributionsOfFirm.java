package org.hito.organisation.funding;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.organisation.register.AboutOrganisation;
import org.hito.organisation.register.Organisation;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** An organisation that signs in reads what it gave; others read it on its page, page by page. */
@Component
@Order(1)
class ContributionsOfFirm implements AboutOrganisation {

    private final ContributionTable contributions;
    private final ProjectsFunded projects;
    private final ContributionWords words;
    private final Amounts amounts;
    private final Moments moments;
    private final MessageSource messages;

    ContributionsOfFirm(
            ContributionTable contributions,
            ProjectsFunded projects,
            ContributionWords words,
            Amounts amounts,
            Moments moments,
            MessageSource messages) {
        this.contributions = contributions;
        this.projects = projects;
        this.words = words;
        this.amounts = amounts;
        this.moments = moments;
        this.messages = messages;
    }

    @Override
    public Optional<Section> toItself(Organisation organisation) {
        List<Contribution> gave = contributions.ofOrganisation(organisation.id());
        Set<UUID> ended = projects.ended(gave);
        return gave.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.GAVE,
                        text("delivery.given"),
                        null,
                        gave.stream()
                                .map(it -> line(it, ended.contains(it.id())))
                                .toList(),
                        List.of(new Figure(String.valueOf(gave.size()), text("delivery.gave.number", gave.size())))));
    }

    private Line line(Contribution it, boolean ended) {
        return new Line(
                it.purpose(),
                amounts.of(it.amount(), it.currency()) + " · " + words.state(it, ended),
                null,
                null,
                moments.date(it.promisedAt()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

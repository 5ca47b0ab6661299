package org.hito.finance.contribution;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.organisation.register.AboutOrganisation;
import org.hito.organisation.register.ContributionHistory;
import org.hito.organisation.register.Organisation;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Lists contributions on an organisation's page, for the team and for the organisation itself. */
@Component
@Order(1)
class ContributionsOfFirm implements AboutOrganisation, ContributionHistory {

    private final ContributionTable contributions;
    private final ProjectsFunded projects;
    private final ContributionWords words;
    private final Amounts amounts;
    private final Moments moments;
    private final MessageSource messages;
    private final ContributionList list;

    ContributionsOfFirm(
            ContributionTable contributions,
            ProjectsFunded projects,
            ContributionWords words,
            Amounts amounts,
            Moments moments,
            MessageSource messages, ContributionList list) {
        this.contributions = contributions;
        this.projects = projects;
        this.words = words;
        this.amounts = amounts;
        this.moments = moments;
        this.messages = messages;
        this.list = list;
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
                                .map(it -> line(it, ended.contains(it.id()), null))
                                .toList(),
                        List.of(new Figure(String.valueOf(gave.size()), text("delivery.gave.number", gave.size())))));
    }

    @Override
    public PageOf<Line> contributions(UUID organisation, @Nullable String after) {
        ContributionList.Filter filter = new ContributionList.Filter(null, null, organisation, null, null);
        return list.page(filter, after, PageLimit.DEFAULT).with(page -> {
            Set<UUID> ended = projects.ended(page);
            return page.stream()
                    .map(it -> line(it, ended.contains(it.id()), "/contributions/" + it.id()))
                    .toList();
        });
    }

    @Override
    public String contributionsQuery() {
        return "SELECT organisation, initiative FROM contribution";
    }

    private Line line(Contribution it, boolean ended, @Nullable String path) {
        return new Line(
                it.purpose(),
                amounts.of(it.amount(), it.currency()) + " · " + words.state(it, ended),
                null,
 path,
 moments.date(it.promisedAt()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

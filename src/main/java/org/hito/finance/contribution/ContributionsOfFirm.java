package org.hito.finance.contribution;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.organisation.register.ContributionHistory;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Lists contributions on an organisation's page, for the team and for the organisation itself. */
@Component
@Order(1)
class ContributionsOfFirm implements OrganisationProfileSource, ContributionHistory {

    private final ContributionTable contributions;
    private final ContributionStatusLabels statusLabels;
    private final Amounts amounts;
    private final MessageSource messages;
    private final ContributionList list;

    ContributionsOfFirm(
            ContributionTable contributions,
            ContributionStatusLabels statusLabels,
            Amounts amounts,
            MessageSource messages,
            ContributionList list) {
        this.contributions = contributions;
        this.statusLabels = statusLabels;
        this.amounts = amounts;
        this.messages = messages;
        this.list = list;
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        List<Contribution> gave = contributions.ofOrganisation(organisation.id());
        return gave.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.GAVE,
                        text("delivery.given"),
                        null,
                        gave.stream().map(it -> line(it, null)).toList(),
                        List.of(new Figure(String.valueOf(gave.size()), text("delivery.gave.number", gave.size())))));
    }

    @Override
    public PageOf<Line> contributions(UUID organisation, @Nullable String after) {
        ContributionList.Filter filter = new ContributionList.Filter(null, null, organisation, null, null);
        return list.page(filter, after, PageLimit.DEFAULT).map(it -> line(it, it.page()));
    }

    @Override
    public String contributionsQuery() {
        return "SELECT organisation, initiative, withdrawn_at IS NOT NULL AS withdrawn FROM contribution it WHERE "
                + Annulments.notAnnulled(Contribution.TYPE, "it.id");
    }

    private Line line(Contribution it, @Nullable String path) {
        return new Line(
                it.purpose(),
                amounts.of(it.amount(), it.currency()) + " · " + statusLabels.state(it),
                null,
                path,
                it.day());
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

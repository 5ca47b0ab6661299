package org.hito.firms.referral;

import java.util.List;
import java.util.Optional;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.referral.Referral.ReferralOutcome;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows a firm's referrals on its page, to the team and to the firm itself. */
@Component
@Order(6)
class ReferralsOfFirm implements OrganisationProfileSource {

    private final Needs needs;
    private final Referrals referrals;
    private final Amounts amounts;
    private final MessageSource messages;

    ReferralsOfFirm(Needs needs, Referrals referrals, Amounts amounts, MessageSource messages) {
        this.needs = needs;
        this.referrals = referrals;
        this.amounts = amounts;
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

    private Optional<Section> section(List<Need> readable, boolean linked) {
        List<Line> lines = referrals.of(readable).stream()
                .filter(it -> it.outcome() != ReferralOutcome.ANNULLED)
                .map(it -> new Line(
                        it.institution() + ": " + it.needTitle(),
                        note(it),
                        null,
                        linked ? "/needs/" + it.need() : null,
                        it.referredOn()))
                .toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(Topic.NEEDS, text("referral.title"), null, lines, List.of()));
    }

    private String note(Referral it) {
        return text("ReferralOutcome." + it.outcome())
                + (it.amount() == null ? "" : " · " + amounts.of(it.amount(), "COP"))
                + (it.notes() == null ? "" : " · " + it.notes());
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}

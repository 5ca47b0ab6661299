package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.UUID;
import org.hito.initiative.closure.ClosureOutcomes;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Describes a contribution's status in the user's language. */
@Component("contributionStatusLabels")
public class ContributionStatusLabels {

    private final ClosureOutcomes outcomes;
    private final MessageSource messages;

    ContributionStatusLabels(ClosureOutcomes outcomes, MessageSource messages) {
        this.outcomes = outcomes;
        this.messages = messages;
    }

    public String state(Contribution it) {
        if (it.status() == ContributionStatus.WITHDRAWN && !it.withdrawn()) {
            return text(it.annulled() ? "annul.state" : "funding.written-off.state");
        }
        return it.ended() && it.open()
                ? undelivered(it.initiative(), it.id(), it.project(), it.received())
                : text("ContributionStatus." + it.status());
    }

    /** Describes a contribution that was not fully received before its project or initiative ended. */
    public String undelivered(UUID initiative, UUID contribution, @Nullable UUID project, BigDecimal received) {
        String after = outcomes.recordedOutcomeText(initiative, contribution);
        if (after != null) {
            return after;
        }
        if (received.signum() > 0) {
            return text("funding.undelivered.partly");
        }
        return text(project == null ? "funding.undelivered.initiative" : "funding.undelivered");
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}

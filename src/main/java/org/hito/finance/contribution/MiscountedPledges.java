package org.hito.finance.contribution;

import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.Organisations;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.platform.text.Excerpts;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Tells each director which pledges of phase I are missing or count twice, and changes no amount. Up to Hito 0.5.0, any row of
 * phase III dropped all unpaid pledges of its organisation, and replaced none with receipts.
 */
@Component
record MiscountedPledges(
        PledgeReplacements replacements,
        Initiatives initiatives,
        Organisations organisations,
        DirectorTodos todos,
        Amounts amounts,
        MessageSource messages,
        JdbcClient jdbc)
        implements UpgradeStep {

    /** So many fit a to-do's details, beside the instructions. */
    private static final int PER_TODO = 5;

    private static final int PURPOSE_LENGTH = 60;

    @Override
    public int number() {
        return 9;
    }

    @Override
    public List<Work> find() {
        return Work.perInitiative(
                jdbc.sql("SELECT DISTINCT initiative FROM contribution WHERE told_by = ?")
                        .param(PhaseContributions.OF_PHASE_THREE)
                        .query(UUID.class)
                        .list(),
                this::report);
    }

    private void report(UUID initiative) {
        if (initiatives.status(initiative) != InitiativeStatus.CLOSED) {
            PledgeReplacements.Miscounted found = replacements.miscounted(initiative);
            raise(initiative, "dropped", found.dropped());
            raise(initiative, "doubled", found.doubled());
        }
    }

    private void raise(UUID initiative, String fault, List<FormPledge> pledges) {
        List<String> lists = pledges.stream()
                .map(it -> name(it.terms()))
                .gather(Gatherers.windowFixed(PER_TODO))
                .map(it -> String.join("; ", it))
                .toList();
        for (int i = 0; i < lists.size(); i++) {
            todos.raise(
                    "pledges %s %s %d".formatted(fault, initiative, i),
                    initiative,
                    message("contribution.miscounted." + fault),
                    message("contribution.miscounted." + fault + ".details", lists.get(i)));
        }
    }

    private String name(PledgeTerms pledge) {
        return "%s, %s (%s)"
                .formatted(
                        organisations.name(pledge.organisation()),
                        amounts.of(pledge.amount(), pledge.currency()),
                        Excerpts.wholeWordsWithin(pledge.purpose(), PURPOSE_LENGTH));
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}

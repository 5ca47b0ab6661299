package org.hito.finance.contribution;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.RowIds;
import org.hito.workflow.task.answer.FormEntries;

/**
 * Says which cash rows of phase III were carried from which pledges of phase I, however they were reworded since.
 *
 * @param purposesById those of the cash rows, by the id of each row
 */
record CarriedPledges(Map<String, String> purposesById) {

    /** Those of the answers that are stored. */
    static CarriedPledges stored(FormEntries entries, UUID initiative) {
        return new CarriedPledges(entries.givenWithRowIds(initiative, PhaseContributions.OF_PHASE_THREE).stream()
                .flatMap(it -> it.path("cash").valueStream())
                .collect(Collectors.toMap(RowIds::of, it -> it.path("purpose").asString(""))));
    }

    /** The id of a pledge's row. A restored pledge is a new contribution, so the id follows from its terms. */
    static String rowId(PledgeTerms pledge) {
        return RowIds.from(pledge.organisation() + pledge.currency() + pledge.purpose());
    }

    boolean connects(FormPledge pledge, FormPledge row) {
        return row.terms().inKind() == null && row.terms().purpose().equals(purposesById.get(rowId(pledge.terms())));
    }
}

package org.hito.council.rule;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts a voting rule to the fields of an audit entry. */
public final class RuleFields {

    private RuleFields() {}

    public static Map<String, @Nullable Object> of(CouncilRule rule) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("pack", rule.pack());
        values.put("quorum", rule.quorum().toString());
        values.put("quorumBy", rule.quorumBy().name());
        values.put("writtenByAll", rule.writtenByAll());
        values.put("secondCallQuorum", Objects.toString(rule.secondCallQuorum(), null));
        values.put("threshold", rule.threshold().toString());
        values.put("thresholdOf", rule.thresholdOf().name());
        values.put("minimumApprovals", rule.minimumApprovals());
        values.put("maximumRejections", rule.maximumRejections());
        values.put("tieBreakByChair", rule.tieBreakByChair());
        values.put("substitutes", rule.substitutes());
        values.put("ballotsShown", rule.ballotsShown().name());
        values.put("workingDaysOpen", rule.workingDaysOpen());
        values.put("noticeDays", rule.noticeDays());
        values.put("shortNotice", rule.shortNotice());
        values.put("conditionsBy", rule.conditionsBy().name());
        values.put("choicesInWriting", rule.choicesInWriting());
        values.put("secretBallot", rule.secretBallot());
        values.put("waitForAllPresent", rule.waitForAllPresent());
        return values;
    }
}

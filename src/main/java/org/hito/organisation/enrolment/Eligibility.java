package org.hito.organisation.enrolment;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.platform.SearchPatterns;
import org.hito.workflow.engine.Decisions.Evaluation;
import org.jspecify.annotations.Nullable;

/**
 * Builds the inputs and reads the results of the DMN table that decides whether a firm may join an initiative. A region
 * may change that table. Each matching row is a reason against the firm.
 */
public final class Eligibility {

    static final String DECISION = "firm-eligibility";

    static final String IN_REGION = "inRegion";
    static final String OUTSIDE_REGION = "OUTSIDE_REGION";

    /** The maximum number of initiatives in which a firm may participate. */
    static final int MOST_INITIATIVES = 2;

    private Eligibility() {}

    /** @param otherInitiatives the number of other initiatives in which it participates */
    public static Map<String, Object> inputs(
            Organisation firm, @Nullable ChainLink chainLink, int otherInitiatives, Region region) {
        String municipality = firm.municipality();
        Map<String, Object> inputs = new LinkedHashMap<>();
        inputs.put("kind", firm.kind() == null ? "" : firm.kind().name());
        inputs.put(
                "municipality",
                municipality == null || region.resembles(municipality)
                        ? ""
                        : SearchPatterns.plain(Municipalities.name(municipality)));
        inputs.put(IN_REGION, region.contains(municipality));
        inputs.put("constituted", Boolean.TRUE.equals(firm.constituted()));
        inputs.put("chainLink", chainLink == null ? "" : chainLink.name());
        inputs.put("otherInitiatives", otherInitiatives);
        return inputs;
    }

    /** The firm is in another initiative and has not declared its primary one. */
    static final String NO_IDENTITY = "NO_IDENTITY";

    /** The reasons that mean missing data rather than ineligibility. An unticked box counts as unknown. */
    static final Set<String> UNKNOWN = Set.of("MUNICIPALITY_UNKNOWN", "NO_CHAIN_LINK", "NOT_CONSTITUTED", NO_IDENTITY);

    static List<String> reasons(Evaluation evaluation) {
        return evaluation.rows().stream().map(row -> row.text("reason")).toList();
    }

    public static String messageKey(String code) {
        return "reason." + DECISION + "." + code;
    }
}

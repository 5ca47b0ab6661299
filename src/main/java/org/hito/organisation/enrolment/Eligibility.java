package org.hito.organisation.enrolment;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.platform.SearchWords;
import org.hito.workflow.engine.Decisions.Evaluation;
import org.jspecify.annotations.Nullable;

/** What a firm must be to take part (Q33), weighed by a decision table that a region may change: each row is a reason against it. */
public final class Eligibility {

    static final String DECISION = "firm-eligibility";

    static final String IN_REGION = "inRegion";
    static final String OUTSIDE_REGION = "OUTSIDE_REGION";

    /** In so many initiatives a firm may take part (Q38). */
    static final int MOST_INITIATIVES = 2;

    private Eligibility() {}

    /** @param otherInitiatives in how many others it takes part */
    public static Map<String, Object> inputs(
            Organisation firm, @Nullable ChainLink chainLink, int otherInitiatives, Region region) {
        Map<String, Object> inputs = new LinkedHashMap<>();
        inputs.put("kind", firm.kind() == null ? "" : firm.kind().name());
        inputs.put("municipality", firm.municipality() == null ? "" : SearchWords.plain(firm.municipality()));
        inputs.put(IN_REGION, region.contains(firm.municipality()));
        inputs.put("constituted", Boolean.TRUE.equals(firm.constituted()));
        inputs.put("chainLink", chainLink == null ? "" : chainLink.name());
        inputs.put("otherInitiatives", otherInitiatives);
        return inputs;
    }

    /** A firm of another initiative that has not said which it identifies with (Q38). */
    static final String NO_IDENTITY = "NO_IDENTITY";

    /** Reasons that say that something is not known, and not that the firm cannot take part; a box without tick tells nothing. */
    static final Set<String> UNKNOWN = Set.of("MUNICIPALITY_UNKNOWN", "NO_CHAIN_LINK", "NOT_CONSTITUTED", NO_IDENTITY);

    static List<String> reasons(Evaluation evaluation) {
        return evaluation.rows().stream().map(row -> row.text("reason")).toList();
    }

    public static String messageKey(String code) {
        return "reason." + DECISION + "." + code;
    }
}

package org.hito.organisation.enrolment;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.platform.colombia.Municipalities;
import org.hito.platform.text.SearchPatterns;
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
    static final String MUNICIPALITY_UNKNOWN = "MUNICIPALITY_UNKNOWN";

    /** The maximum number of initiatives in which a firm may participate. */
    static final int MOST_INITIATIVES = 2;

    private Eligibility() {}

    /**
     * A firm is outside the region only if its place is a known municipality elsewhere. If the table excludes any other text, it
     * is evaluated as for a missing municipality. This also holds for a table with its own list.
     *
     * @param otherInitiatives the number of other initiatives in which it participates
     */
    static Evaluation evaluate(
            Function<Map<String, Object>, Evaluation> table,
            Organisation firm,
            @Nullable ChainLink chainLink,
            int otherInitiatives,
            Region region) {
        Map<String, Object> inputs = inputs(firm, chainLink, otherInitiatives, region);
        Evaluation evaluation = table.apply(inputs);
        String place = firm.municipality();
        if (place != null && reasons(evaluation).contains(OUTSIDE_REGION) && region.isUnclear(place)) {
            inputs.put("municipality", "");
            return table.apply(inputs);
        }
        return evaluation;
    }

    static Map<String, Object> inputs(
            Organisation firm, @Nullable ChainLink chainLink, int otherInitiatives, Region region) {
        String place = Municipalities.name(Objects.requireNonNullElse(firm.municipality(), ""));
        // A table's own list has names without departments.
        String name = Municipalities.codes(place).isEmpty() ? place : place.replaceFirst("(?<=\\S) \\(.*\\)$", "");
        Map<String, Object> inputs = new LinkedHashMap<>();
        inputs.put("kind", firm.kind() == null ? "" : firm.kind().name());
        inputs.put("municipality", name.chars().anyMatch(Character::isLetter) ? SearchPatterns.plain(name) : "");
        inputs.put(IN_REGION, region.contains(firm.municipality()));
        inputs.put("constituted", Boolean.TRUE.equals(firm.constituted()));
        inputs.put("chainLink", chainLink == null ? "" : chainLink.name());
        inputs.put("otherInitiatives", otherInitiatives);
        return inputs;
    }

    /** The firm is in another initiative and has not declared its primary one. */
    static final String NO_IDENTITY = "NO_IDENTITY";

    /** The reasons that mean missing data rather than ineligibility. An unticked box counts as unknown. */
    static final Set<String> UNKNOWN = Set.of(MUNICIPALITY_UNKNOWN, "NO_CHAIN_LINK", "NOT_CONSTITUTED", NO_IDENTITY);

    static List<String> reasons(Evaluation evaluation) {
        return evaluation.rows().stream().map(row -> row.text("reason")).toList();
    }

    /** The reason that concerns the firm's place; empty if there is none. */
    static String placeReason(List<String> reasons) {
        return reasons.stream()
                .filter(Set.of(OUTSIDE_REGION, MUNICIPALITY_UNKNOWN)::contains)
                .findFirst()
                .orElse("");
    }

    public static String messageKey(String code) {
        return "reason." + DECISION + "." + code;
    }
}

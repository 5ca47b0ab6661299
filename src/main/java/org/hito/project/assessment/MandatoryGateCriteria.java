package org.hito.project.assessment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;

/**
 * Checks the criteria that a project must meet at each gate (the review that ends a stage). Any unmet criterion blocks
 * the project.
 */
public final class MandatoryGateCriteria {

    /** A project on the full path needs a contribution from a firm. */
    static final String FIRM_CONTRIBUTION = "firmContribution";

    /** No lapsed condition of the council's approval freezes the money that the gate would release. */
    static final String CONDITIONS_KEPT = "conditionsKept";

    private static final Map<Gate, List<String>> TICKS = Map.of(
            Gate.G0, List.of(),
            Gate.G1, List.of("answersBottleneck", "severalFirms", "eligibleFirms"),
            Gate.G2, List.of("ownersAgreed", "noMoneyToFirms"),
            Gate.G3, List.of("spendingRecorded"),
            Gate.G4, List.of("accountsClosed"));

    private MandatoryGateCriteria() {}

    /** The answers by which a small project's one tick confirms the criteria of G1 and G2. */
    public static Map<String, String> confirmedAtOnce() {
        return Stream.of(Gate.G1, Gate.G2)
                .flatMap(it -> TICKS.getOrDefault(it, List.of()).stream())
                .collect(Collectors.toMap(it -> it, _ -> "true"));
    }

    /**
     * Returns the keys of the unmet criteria at the project's next gate, in form order.
     *
     * @param firmGives whether a firm has pledged a contribution to the project
     */
    public static List<String> unmet(Project project, Map<String, String> answers, boolean firmGives) {
        List<String> unmet = new ArrayList<>(TICKS.getOrDefault(project.gate(), List.of()).stream()
                .filter(it -> !"true".equals(answers.get(it)))
                .toList());
        if (project.gate() == Gate.G2 && !project.isSmall() && !firmGives) {
            unmet.add(FIRM_CONTRIBUTION);
        }
        // At G2 the council itself decides again whether a project that it stopped may continue.
        if (project.gate().compareTo(Gate.G2) > 0 && project.stopped()) {
            unmet.add(CONDITIONS_KEPT);
        }
        return unmet;
    }
}

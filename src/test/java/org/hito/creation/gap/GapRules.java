package org.hito.creation.gap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The test's own statement of the standard checks of phases I and III. It reads only the answers that were sent. */
final class GapRules {

    static final String ENVIRONMENT = "assess-environment";
    static final String ACTORS = "identify-actors";
    static final String INSTITUTIONS = "assess-institutions";
    static final String RESOURCES = "secure-resources";
    static final List<String> RATINGS =
            List.of("businessCapacity", "institutionalCapacity", "politicalWill", "marketDynamics");

    private GapRules() {}

    /**
     * The message keys of the gaps in these completed steps.
     *
     * @param earlierPledge whether a cash pledge of phase I counts
     */
    static List<String> gaps(Phase phase, Map<String, JsonNode> answers, boolean earlierPledge) {
        return phase == Phase.MOBILISATION
                ? mobilisation(answers)
                : readiness(answers, earlierPledge).stream()
                        .map(it -> "reason.phase-readiness." + it)
                        .toList();
    }

    private static List<String> mobilisation(Map<String, JsonNode> answers) {
        List<String> gaps = new ArrayList<>();
        JsonNode actors = answers.get(ACTORS);
        if (actors != null) {
            List<String> kinds = actors.findValuesAsString("kind");
            Stream.of("PUBLIC", "ACADEMIA", "SUPPORT")
                    .filter(group -> kinds.stream().noneMatch(it -> it.startsWith(group)))
                    .forEach(it -> gaps.add("actor.kinds.missing." + it));
        }
        JsonNode environment = answers.getOrDefault(ENVIRONMENT, MissingNode.getInstance());
        List<String> weak = RATINGS.stream()
                .map(it -> it.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT) + "_"
                        + environment.path(it).asString(""))
                .filter(it -> it.endsWith("LOW") || it.endsWith("NONE"))
                .toList();
        weak.forEach(it -> gaps.add("reason.environment-viability." + it));
        if (weak.size() >= 3) {
            gaps.add("reason.environment-viability.MOST_CONDITIONS_WEAK");
        }
        return gaps;
    }

    /** These initiatives leave phase I with every kind of member, and with one committed firm. */
    private static List<String> readiness(Map<String, JsonNode> answers, boolean earlierPledge) {
        List<String> gaps = new ArrayList<>(List.of("COMMITMENT_FEW_FIRMS"));
        JsonNode institutions = answers.get(INSTITUTIONS);
        if (institutions != null
                && Collections.disjoint(institutions.findValuesAsString("capacity"), List.of("HIGH", "MEDIUM"))) {
            gaps.add("INSTITUTIONS_MISSING");
        }
        JsonNode resources = answers.get(RESOURCES);
        if (resources != null && !earlierPledge && resources.path("cash").isEmpty()) {
            if (resources.path("inKind").isEmpty()) {
                gaps.add("RESOURCES_MISSING");
            }
            gaps.add("FUNDING_MISSING");
        }
        return gaps;
    }

    /** Lists one organisation of each required kind. */
    static void everyKind(ObjectNode data) {
        data.putArray("actors");
        List.of("FIRM", "PUBLIC_LOCAL", "ACADEMIA", "SUPPORT_PRIVATE").forEach(it -> addActor(data, it));
    }

    static void addActor(ObjectNode data, String kind) {
        ObjectNode actor = data.withArrayProperty("actors")
                .addObject()
                .put("name", "Entidad " + UUID.randomUUID())
                .put("kind", kind);
        if (kind.equals("FIRM")) {
            actor.put("municipality", "Medellín")
                    .put("chainLink", "FINAL_GOODS")
                    .put("constituted", true);
        }
    }
}

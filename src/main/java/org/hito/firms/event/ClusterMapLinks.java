package org.hito.firms.event;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.prefill.AnswersInForce;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Finds the pairs of firms that are connected in an initiative's cluster map (its diagram of who supplies whom), by
 * looking for the firms' names in the map's labels.
 */
@Component
class ClusterMapLinks {

    private static final String FORM = "map-cluster";

    private final AnswersInForce answers;

    ClusterMapLinks(AnswersInForce answers) {
        this.answers = answers;
    }

    /** Returns, for each firm, the firms that its links lead to. */
    Map<UUID, Set<UUID>> among(UUID initiative, Collection<Need.Firm> firms) {
        Map<UUID, Set<UUID>> joined = new HashMap<>();
        answers.of(initiative, FORM).ifPresent(map -> {
            for (JsonNode link : map.path("links")) {
                for (UUID from : named(link.path("from").asString(""), firms)) {
                    joined.computeIfAbsent(from, it -> new HashSet<>())
                            .addAll(named(link.path("to").asString(""), firms));
                }
            }
        });
        return joined;
    }

    private static List<UUID> named(String component, Collection<Need.Firm> firms) {
        String name = " " + NameNormaliser.of(component) + " ";
        return firms.stream()
                .filter(it -> name.contains(" " + NameNormaliser.withoutLegalForm(it.name()) + " "))
                .map(Need.Firm::id)
                .toList();
    }
}

package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Checks that only approved revisions take effect, and that the last approved vision is the one in force. */
final class RevisionInvariant {

    /** Every revised step has these words, and a number that occurs nowhere else. */
    static final String MARK = "Rumbo revisado con las empresas";

    static final String VISION = "define-vision";
    private static final Pattern MARKED = Pattern.compile(MARK + " \\d+");

    private final Chamber chamber;

    RevisionInvariant(Chamber chamber) {
        this.chamber = chamber;
    }

    void check() {
        chamber.all("/initiatives").forEach(this::check);
    }

    private void check(JsonNode initiative) {
        String home = "/initiatives/" + text(initiative, "/id");
        List<JsonNode> revisions = chamber.all(home + "/strategy-revisions");
        if (revisions.isEmpty()) {
            return;
        }
        Map<String, JsonNode> approved = new HashMap<>();
        revisions.stream()
                .filter(is("/status", "APPROVED", "APPROVED_WITH_CONDITIONS"))
                .sorted(Comparator.comparing(it -> it.path("number").asInt()))
                .map(it -> chamber.read(
                        text(it, "/submissions/" + (it.path("submissions").size() - 1) + "/url")))
                .flatMap(it -> it.path("steps").valueStream())
                .forEach(it -> approved.put(text(it, "/step"), it.path("values")));
        String document =
                chamber.client.page(Chamber.AUDITOR, home + "/document").text();

        assertThat(marks(document
                        + chamber.client.page(Chamber.AUDITOR, home + "/map").text()))
                .as("revised answers in the document and the map of %s", text(initiative, "/name"))
                .isSubsetOf(marks(approved.values()));
        assertThat(marks(document))
                .as("the approved vision in the document")
                .containsAll(marks(String.valueOf(approved.get(VISION))));
        assertThat(marks(chamber.read(home + "/dossier?phase=STRATEGY")))
                .as("revised answers in a dossier of phase II")
                .isEmpty();
    }

    private static Set<String> marks(Object content) {
        return MARKED.matcher(content.toString())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}

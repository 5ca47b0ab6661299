package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Checks that people cannot read or act on an initiative that they have left, or a matter from which they are recused. */
final class AccessInvariants {

    private final Chamber chamber;

    /** Everybody who has been seen in a team, by initiative. */
    private final Map<String, Set<String>> everInTeam = new HashMap<>();

    AccessInvariants(Chamber chamber) {
        this.chamber = chamber;
    }

    void checkLeavers(JsonNode initiative) {
        String id = text(initiative, "/id");
        List<String> team = chamber.all("/initiatives/" + id + "/team").stream()
                .map(it -> text(it, "/person"))
                .toList();
        Set<String> known = everInTeam.computeIfAbsent(id, it -> new TreeSet<>());
        known.addAll(team);
        String otherTies = chamber.all("/initiatives/" + id + "/groups").toString()
                + chamber.all("/bodies")
                + chamber.all("/findings");
        for (String person : Who.everybody(chamber)) {
            if (known.contains(person) && !team.contains(person) && !otherTies.contains('"' + person + '"')) {
                assertHasLeft(person, id);
            }
        }
    }

    private void assertHasLeft(String person, String initiative) {
        List<String> paths = new ArrayList<>(List.of("/initiatives/" + initiative));
        chamber.all("/initiatives/" + initiative + "/requests").stream()
                .filter(it -> !hasSessionOn(person, it))
                .forEach(it -> paths.add("/requests/" + text(it, "/id")));
        chamber.all("/projects?initiative=" + initiative).stream()
                .filter(it -> !isGateDecider(person, it))
                .map(it -> "/projects/" + text(it, "/id"))
                .forEach(it -> paths.addAll(List.of(it, it + "/summary")));
        paths.forEach(path -> assertThat(chamber.client.get(person, path).status())
                .as("%s, who has left, reads %s", person, path)
                .isEqualTo(404));
        assertThat(Tasks.of(chamber, person))
                .as("tasks of %s, who has left", person)
                .filteredOn(is("/initiative/id", initiative))
                .isEmpty();
    }

    /** A session's secretary reads what its agenda puts to the council, whichever initiative asks. */
    private boolean hasSessionOn(String person, JsonNode request) {
        return chamber.client.get(person, "/sessions?limit=100").text().contains(text(request, "/reference"));
    }

    private boolean isGateDecider(String person, JsonNode project) {
        return chamber.read("/projects/" + text(project, "/id"))
                .path("decider")
                .toString()
                .contains('"' + person + '"');
    }

    /** A project has a summary exactly while it is shared, with the figures of the list. */
    void checkSummaries(JsonNode initiative) {
        String id = text(initiative, "/id");
        assertThat(chamber.all("/initiatives/" + id + "/project-summaries").stream()
                        .map(AccessInvariants::figures))
                .containsExactlyInAnyOrderElementsOf(chamber.all("/projects?initiative=" + id).stream()
                        .filter(it -> it.path("shared").asBoolean())
                        .map(AccessInvariants::figures)
                        .toList());
    }

    private static List<JsonNode> figures(JsonNode project) {
        return List.of(project.path("id"), project.path("pledged"), project.path("toFinance"), project.path("score"));
    }

    void checkRecused(JsonNode round) {
        String path = "/rounds/" + text(round, "/id");
        List<String> active = Who.everybody(chamber);
        for (JsonNode seat :
                Chamber.ordered(round.path("roll").valueStream().filter(is("/recusal", "DECLARED", "CLAIMED")))) {
            String person = text(seat, "/person");
            if (active.contains(person)) {
                assertThat(chamber.client.get(person, path + "/papers").status())
                        .as("papers for %s, who is recused", person)
                        .isIn(403, 404);
                if (is("/status", "WITHDRAWN").test(round) && round.hasNonNull("grounds")) {
                    assertHidden(
                            person,
                            text(round, "/grounds"),
                            path,
                            "/initiatives/" + text(round, "/item/initiative/id") + "/history");
                }
            }
        }
    }

    private void assertHidden(String person, String secret, String round, String history) {
        for (String path : List.of(round, history, "/rounds", "/notices")) {
            assertThat(chamber.client.get(person, path).text().contains(secret))
                    .as("%s, who is recused, reads '%s' at /api%s", person, secret, path)
                    .isFalse();
        }
        for (String path : List.of(round, history, "/")) {
            assertThat(chamber.client.page(person, path).text().contains(secret))
                    .as("%s, who is recused, reads '%s' at %s", person, secret, path)
                    .isFalse();
        }
    }
}

package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks that no council member or adviser reads a team's draft. */
final class DraftInvariant {

    /** Every draft has this word. People remove it when they complete the step, so no submitted answer has it. */
    static final String MARK = "Apuntesinternos";

    private final Chamber chamber;

    /** The path of the step that was last drafted, by initiative. */
    private final Map<String, String> drafted = new HashMap<>();

    DraftInvariant(Chamber chamber) {
        this.chamber = chamber;
    }

    void checkSaved(Attempt attempt) {
        String step = attempt.fill(PhaseOperations.STEP);
        assertThat(chamber.client.get(attempt.person(), step + "/form").text())
                .as("the draft, as its author reads it")
                .contains(attempt.id("draft"));
        drafted.put(attempt.id("initiative"), step);
        check(attempt.id("initiative"));
    }

    /** One person from each of the initiative's bodies looks wherever its answers are shown. */
    void check(String id) {
        if (!drafted.containsKey(id)) {
            return;
        }
        JsonNode initiative = chamber.read("/initiatives/" + id);
        List<String> outsiders =
                new ArrayList<>(Who.people(chamber, it -> it.path("roles").isEmpty()));
        // A member of the council needs no role to be named director.
        chamber.all("/initiatives/" + id + "/team").forEach(it -> outsiders.remove(text(it, "/person")));
        chamber.all("/bodies").stream()
                .filter(is("/id", text(initiative, "/body")).or(is("/initiative", id)))
                .map(body -> body.path("seats")
                        .valueStream()
                        .map(it -> text(it, "/person"))
                        .filter(outsiders::contains)
                        .sorted()
                        .toList())
                .filter(it -> !it.isEmpty())
                .map(chamber::pick)
                .forEach(person -> assertHidden(person, id, text(initiative, "/phase")));
    }

    private void assertHidden(String person, String id, String phase) {
        String home = "/initiatives/" + id;
        String step = drafted.get(id);
        List<String> shared =
                new ArrayList<>(List.of(home, home + "/dossier", home + "/history", home + "/phases/" + phase));
        chamber.all("/rounds").stream()
                .filter(is("/item/initiative/id", id).and(is("/status", "OPEN")))
                .forEach(it -> shared.add("/rounds/" + text(it, "/id")));
        Tasks.of(chamber, person).stream()
                .filter(is("/initiative/id", id))
                .forEach(it -> shared.add("/tasks/" + text(it, "/id")));

        assertThat(chamber.client.get(person, step + "/form").status())
                .as("the step's form for %s", person)
                .isEqualTo(404);
        assertThat(shared)
                .as("API responses that show %s a draft", person)
                .contains(home)
                .noneMatch(it -> chamber.client.get(person, it).text().contains(MARK));
        assertThat(Stream.concat(shared.stream(), Stream.of(step, step + "/draft")))
                .as("pages that show %s a draft", person)
                .contains(home)
                .noneMatch(it -> chamber.client.page(person, it).text().contains(MARK));
    }
}

package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks that a milestone that is submitted again carries the remarks of its last decided submission, and is compared with that. */
final class ResubmissionInvariant {

    private final Chamber chamber;
    private final Set<String> checked = new HashSet<>();

    ResubmissionInvariant(Chamber chamber) {
        this.chamber = chamber;
    }

    void check() {
        List<JsonNode> rounds = chamber.all("/rounds").stream()
                .filter(is("/item/kind", "MILESTONE"))
                .toList();
        for (JsonNode open : rounds.stream().filter(is("/status", "OPEN")).toList()) {
            if (checked.add(text(open, "/item/id"))) {
                rounds.stream()
                        .filter(is("/item/initiative/id", text(open, "/item/initiative/id"))
                                .and(is("/item/phase", text(open, "/item/phase"))))
                        .filter(it -> it.hasNonNull("outcome"))
                        .max(Comparator.comparing(it -> text(it, "/closedAt")))
                        .filter(is("/outcome", "RETURNED"))
                        .ifPresent(returned -> assertCarried(returned, open));
            }
        }
    }

    private static void assertStepsCarried(JsonNode returned, JsonNode remarks) {
        List<String> named = Stream.concat(
                        returned.path("roll").valueStream().map(it -> it.path("ballot")),
                        returned.path("secretRemarks").valueStream())
                .flatMap(it -> it.path("steps").valueStream())
                .map(JsonNode::asString)
                .toList();
        assertThat(remarks.valueStream()
                        .flatMap(it -> it.path("steps").valueStream())
                        .filter(it -> it.hasNonNull("changed"))
                        .map(it -> text(it, "/step")))
                .as("compared steps of the remarks on %s", text(returned, "/item/title"))
                .containsExactlyInAnyOrderElementsOf(named);
    }

    private void assertCarried(JsonNode returned, JsonNode open) {
        List<String> remarks = returned.path("roll")
                .valueStream()
                .filter(is("/ballot/vote", "RETURN").and(is("/recused", "false")))
                .map(it -> text(it, "/ballot/grounds"))
                .toList();
        JsonNode carried = chamber.read("/initiatives/%s/dossier?phase=%s&round=%s"
                        .formatted(
                                text(open, "/item/initiative/id"),
                                text(open, "/item/phase"),
                                text(open, "/item/submission")))
                .at("/dossiers/0/remarks");
        String dossier = carried.toString();
        assertStepsCarried(returned, carried);
        // The brief has the remarks only if it compares with the submission that they were about.
        String brief = chamber.client
                .page(Chamber.AUDITOR, "/rounds/" + text(open, "/id"))
                .text();
        for (String remark : remarks) {
            assertThat(dossier)
                    .as("remarks in the dossier of %s", text(open, "/item/title"))
                    .contains(remark);
            assertThat(brief.contains(remark))
                    .as("'%s' is in the brief of %s", remark, text(open, "/item/title"))
                    .isTrue();
        }
    }
}

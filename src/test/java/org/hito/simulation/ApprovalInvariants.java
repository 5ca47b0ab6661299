package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/**
 * Checks that no current approval covers changed content, and that nobody approves a request that they started or corrected. It works
 * out the content from the submitted forms, without Hito's own rules. In the simulated requests, every form but the first is a review.
 */
final class ApprovalInvariants {

    private final Chamber chamber;
    private final FormEntries entries;
    private final People people;
    private final Set<String> ended = new HashSet<>();

    ApprovalInvariants(Chamber chamber, ApplicationContext context) {
        this.chamber = chamber;
        this.entries = context.getBean(FormEntries.class);
        this.people = context.getBean(People.class);
    }

    void check() {
        for (JsonNode request : chamber.all("/requests")) {
            String id = text(request, "/id");
            if (is("/status", "OPEN").test(request) || ended.add(id)) {
                checkRequest(chamber.read("/requests/" + id), entries.about(id));
            }
        }
        chamber.all("/initiatives").stream()
                .filter(is("/phase", "MOBILISATION"))
                .forEach(it -> checkPhaseReview(text(it, "/id")));
    }

    private void checkRequest(JsonNode request, List<FormEntry> forms) {
        String start = forms.get(0).form();
        Map<String, String> now = content(forms, Instant.MAX);
        if (is("/type", Releases.NEW_TYPE).and(is("/outcome", "Aprobada")).test(request)) {
            checkLastWords(request, forms);
        }
        for (FormEntry review :
                forms.stream().filter(it -> !it.form().equals(start)).toList()) {
            assertThat(writers(forms, review.at()))
                    .as("who wrote the request before its step %s", review.form())
                    .doesNotContain(review.author());
            request.path("steps")
                    .valueStream()
                    .filter(it -> instant(it, "/at").equals(review.at()))
                    .forEach(it -> assertThat(it.path("outdated").asBoolean())
                            .as("whether %s is outdated, after %s", review.form(), forms)
                            .isEqualTo(!content(forms, review.at()).equals(now)));
        }
        for (JsonNode vote : request.path("votes")) {
            JsonNode round = chamber.read("/rounds/" + text(vote, "/round"));
            Instant opened = instant(round, "/openedAt");
            assertThat(vote.path("outdated").asBoolean()
                            || content(forms, opened).equals(now))
                    .as("a current vote covers the final answers, after %s", forms)
                    .isTrue();
            Set<String> voters = round.path("roll")
                    .valueStream()
                    .filter(it -> it.hasNonNull("ballot") && !it.path("recused").asBoolean())
                    .map(it -> text(it, "/person"))
                    .collect(Collectors.toSet());
            people.all(List.copyOf(writers(forms, opened)))
                    .values()
                    .forEach(it ->
                            assertThat(voters).as("who voted on the request").doesNotContain(it.username()));
        }
    }

    /** The start form's answers at a moment. A review changes those that it repeats and does not leave empty. */
    /** The last word of its reviewer and of its council is an approval. */
    private static void checkLastWords(JsonNode request, List<FormEntry> forms) {
        assertThat(forms.stream()
                        .map(it -> text(it.data(), "/reviewDecision"))
                        .filter(it -> !it.isEmpty())
                        .reduce("APPROVE", (earlier, later) -> later))
                .as("the last review of an approved request")
                .isEqualTo("APPROVE");
        assertThat(request.path("votes")
                        .valueStream()
                        .map(it -> text(it, "/decision"))
                        .reduce("APPROVED", (earlier, later) -> later))
                .as("the last vote on an approved request")
                .startsWith("APPROVED");
    }

    private static Map<String, String> content(List<FormEntry> forms, Instant moment) {
        Map<String, String> answers = new TreeMap<>();
        for (FormEntry form :
                forms.stream().filter(it -> !it.at().isAfter(moment)).toList()) {
            boolean isStart = form.form().equals(forms.get(0).form());
            if (isStart) {
                answers.clear();
            }
            form.data().properties().stream()
                    .filter(it -> isStart || it.getKey().equals("amount"))
                    .filter(it ->
                            !Set.of("null", "\"\"", "[]").contains(it.getValue().toString()))
                    .forEach(it -> answers.put(it.getKey(), it.getValue().toString()));
        }
        return answers;
    }

    private static Set<UUID> writers(List<FormEntry> forms, Instant moment) {
        return forms.stream()
                .filter(it -> it.form().equals(forms.get(0).form()) && it.at().isBefore(moment))
                .map(FormEntry::author)
                .collect(Collectors.toSet());
    }

    private void checkPhaseReview(String initiative) {
        List<FormEntry> hypotheses = entries.about(initiative).stream()
                .filter(it -> it.form().equals("formulate-hypothesis"))
                .toList();
        chamber.read("/initiatives/" + initiative + "/dossier?phase=MOBILISATION")
                .at("/dossiers/0/sections")
                .valueStream()
                .filter(is("/form", Releases.PHASE_REVIEW).and(is("/outdated", "false")))
                .forEach(review -> assertThat(hypothesis(hypotheses, instant(review, "/at")))
                        .as("the hypothesis that a current review covers")
                        .isEqualTo(hypothesis(hypotheses, Instant.MAX)));
    }

    private static String hypothesis(List<FormEntry> versions, Instant moment) {
        return versions.stream()
                .filter(it -> it.at().isBefore(moment))
                .map(it -> text(it.data(), "/hypothesis"))
                .reduce("", (older, newer) -> newer);
    }

    private static Instant instant(JsonNode node, String pointer) {
        return OffsetDateTime.parse(text(node, pointer)).toInstant();
    }
}

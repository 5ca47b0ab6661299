package org.hito.creation.revision;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.RequestCache;
import org.hito.workflow.prefill.FormAnswerSource;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads the answers that approved revisions have put in force. They come before the answers of phase II. */
@Component
@Order(FormAnswerSource.OWN_FORM)
public class RevisedAnswers implements FormAnswerSource {

    private record Approved(UUID initiative) {}

    private final RevisionTable revisions;
    private final RevisionSubmissions submissions;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    RevisedAnswers(RevisionTable revisions, RevisionSubmissions submissions, JdbcClient jdbc, JsonMapper json) {
        this.revisions = revisions;
        this.submissions = submissions;
        this.jdbc = jdbc;
        this.json = json;
    }

    @Override
    public Optional<ObjectNode> given(UUID initiative, String form) {
        return StrategyRevision.FORMS.contains(form)
                ? Optional.ofNullable(inForce(initiative, items -> Set.of()).get(form))
                        .map(RevisedStep::data)
                : Optional.empty();
    }

    /**
     * The revised steps by form.
     *
     * @param hidden selects, from the matters of the approved revisions, those that the reader may not read
     */
    public Map<String, RevisedStep> inForce(UUID initiative, Function<List<UUID>, Set<UUID>> hidden) {
        Map<UUID, StrategyRevision> approved = new HashMap<>();
        revisions.of(initiative).stream()
                .filter(it -> it.status().approved())
                .forEach(it -> approved.put(it.item(), it));
        if (approved.isEmpty()) {
            return Map.of();
        }
        approved.keySet().removeAll(hidden.apply(List.copyOf(approved.keySet())));
        Map<String, RevisedStep> steps = new LinkedHashMap<>();
        for (RevisionSubmission submission : submissions.in(initiative)) {
            StrategyRevision revision = approved.get(submission.item());
            if (revision != null) {
                steps(revision, submission).forEach(it -> steps.put(it.form(), it));
            }
        }
        for (JsonNode entry : approvedAgain(initiative)) {
            Instant written = Instant.parse(entry.path("at").asString(""));
            steps.computeIfPresent(
                    entry.path("form").asString(""), (form, it) -> written.isAfter(it.approvedAt()) ? null : it);
        }
        return steps;
    }

    private Stream<RevisedStep> steps(StrategyRevision revision, RevisionSubmission submission) {
        return submissions.content(submission).stream()
                .flatMap(it -> it.steps().stream())
                .map(it -> new RevisedStep(
                        it.form(),
                        it.deployment(),
                        it.data(),
                        Objects.requireNonNullElse(revision.endedAt(), submission.at()),
                        revision.status() == RevisionStatus.APPROVED_WITH_CONDITIONS,
                        revision));
    }

    /** The steps of milestone 2, if it was reopened and approved again after a revision. Those rewritten then are the newer ones. */
    private List<JsonNode> approvedAgain(UUID initiative) {
        return RequestCache.read(
                new Approved(initiative),
                () -> jdbc.sql("""
                SELECT content FROM creation_dossier d WHERE initiative = :initiative AND phase = 'STRATEGY'
                  AND at > (SELECT min(ended_at) FROM creation_revision WHERE initiative = :initiative)
                  AND EXISTS (SELECT 1 FROM council_round_view r WHERE r.item = d.item AND r.outcome LIKE 'APPROVED%')
                """).param("initiative", initiative).query(String.class).list().stream()
                        .flatMap(it -> json.readTree(it).path("entries").valueStream())
                        .toList());
    }
}

package org.hito.creation.gap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.gap.PhaseClient.JUSTIFICATION;
import static org.hito.creation.gap.PhaseClient.SUBMISSION;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.hito.initiative.Phase;
import org.hito.testing.Depth;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Drafts, completes and corrects the steps of a phase in a seeded order until it is submitted, and compares it with {@link GapRules}. */
public final class GapHistory {

    private static final int RANDOM_ACTIONS = 40;
    private static final List<String> CHECKED =
            List.of(GapRules.ENVIRONMENT, GapRules.ACTORS, GapRules.INSTITUTIONS, GapRules.RESOURCES);

    private final PhaseClient client;
    private final MessageSource messages;
    private final Random random;
    private final int round;
    private final Map<String, JsonNode> completed;
    private final Map<String, String> measures;
    private final List<String> log = new ArrayList<>();
    private @Nullable String summary;

    public GapHistory(PhaseClient client, MessageSource messages, int seed) {
        this(client, messages, seed, new HashMap<>());
    }

    /** @param measures those that earlier rounds wrote, by gap. This round adds its own */
    public GapHistory(PhaseClient client, MessageSource messages, int seed, Map<String, String> measures) {
        this.measures = measures;
        this.client = client;
        this.messages = messages;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        JsonNode dossier = client.liveDossier();
        this.round = dossier.path("round").asInt();
        this.completed = new HashMap<>(PhaseClient.answers(dossier));
        log.add("seed " + seed);
    }

    /** From 1 to {@code -Dgap.seeds}, or only {@code -Dgap.seed}. */
    public static IntStream seeds() {
        Integer only = Integer.getInteger("gap.seed");
        return only == null
                ? IntStream.rangeClosed(1, Integer.getInteger("gap.seeds", Depth.of(2, 200)))
                : IntStream.of(only);
    }

    /** Returns the id of the vote that the submission opens. */
    public String play() {
        try {
            for (List<String> open = client.openSteps(); !open.isEmpty(); open = client.openSteps()) {
                assertThat(log).hasSizeLessThan(2 * RANDOM_ACTIONS);
                JsonNode page = client.get(client.path() + "/phases/" + client.phase());
                compare(page, open);
                act(page, pick(open));
            }
            return compareSubmission();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(log + ": " + failure.getMessage(), failure);
        }
    }

    private void act(JsonNode page, String open) {
        List<String> correctable =
                CHECKED.stream().filter(completed::containsKey).toList();
        boolean atTheEnd = open.equals(JUSTIFICATION) || open.equals(SUBMISSION);
        if (log.size() > RANDOM_ACTIONS || random.nextInt(100) < (atTheEnd ? 30 : 65)) {
            complete(open);
        } else if (!correctable.isEmpty() && random.nextInt(100) < 60) {
            correct(pick(correctable));
        } else if (atTheEnd) {
            log.add("draft " + open);
            client.draft(open, it -> write(open, it));
        } else {
            draftAhead(page);
        }
    }

    private void complete(String step) {
        log.add("complete " + step);
        // An organisation that a reopened step leaves out stays a participant. Only a correction removes it.
        boolean keepsActors = step.equals(GapRules.ACTORS) && completed.containsKey(step);
        completed.put(step, client.complete(step, keepsActors ? it -> {} : it -> write(step, it)));
    }

    private void correct(String step) {
        log.add("correct " + step);
        completed.put(step, client.correct(step, data -> {
            ObjectNode before = data.deepCopy();
            while (data.equals(before)) {
                write(step, data);
            }
            if (round > 1) {
                data.put("correctionGrounds", "Hay datos nuevos");
            }
        }));
    }

    private void draftAhead(JsonNode page) {
        List<String> steps = page.path("steps").findValuesAsString("step").stream()
                .filter(it -> CHECKED.contains(it) && !completed.containsKey(it))
                .toList();
        if (!steps.isEmpty()) {
            String step = pick(steps);
            log.add("draft " + step);
            String path = client.path() + "/steps/" + step;
            ObjectNode data = client.fill(client.get(path + "/form"));
            write(step, data);
            client.send(204, "PATCH " + path + "/draft", data);
        }
    }

    private void write(String step, ObjectNode data) {
        switch (step) {
            case GapRules.ENVIRONMENT -> {
                List<String> scale =
                        random.nextBoolean() ? List.of("HIGH", "MEDIUM") : List.of("HIGH", "MEDIUM", "LOW", "NONE");
                GapRules.RATINGS.forEach(it -> data.put(it, pick(scale)));
            }
            case GapRules.ACTORS -> writeActors(data);
            case GapRules.INSTITUTIONS -> {
                String capacity = pick(List.of("HIGH", "MEDIUM", "LOW", "NONE"));
                data.path("institutions").forEach(it -> it.asObject().put("capacity", capacity));
            }
            case GapRules.RESOURCES -> writeResources(data);
            case JUSTIFICATION -> writeMeasures(data);
            case SUBMISSION -> {
                summary = "Resumen de la fase para el consejo, en su versión " + log.size();
                data.put("summary", summary);
            }
            default -> {}
        }
    }

    /** Adds or removes the one organisation of a kind. */
    private void writeActors(ObjectNode data) {
        if (!completed.containsKey(GapRules.ACTORS)) {
            GapRules.everyKind(data);
        }
        String kind = pick(List.of("ACADEMIA", "SUPPORT_PRIVATE"));
        if (!data.findValuesAsString("kind").contains(kind)) {
            GapRules.addActor(data, kind);
        } else if (random.nextInt(4) == 0) {
            data.withArrayProperty("actors")
                    .removeIf(it -> it.path("kind").asString().equals(kind));
        }
    }

    private void writeResources(ObjectNode data) {
        ObjectNode row = data.objectNode()
                .put("contributor", "Fondo " + client.initiative())
                .put("source", "PRIVATE")
                .put("status", "PROMISED")
                .put("until", LocalDate.now(client.clock()).plusYears(1).toString());
        ArrayNode cash = data.putArray("cash");
        ArrayNode inKind = data.putArray("inKind");
        data.put("continuityPlan", "Plan de continuidad " + round + "." + log.size());
        if (random.nextBoolean()) {
            cash.add(row.deepCopy()
                    .put("amount", 5_000_000)
                    .put("currency", "COP")
                    .put("purpose", "Operación"));
        }
        if (random.nextBoolean()) {
            inKind.add(row.put("kind", "SPACE").put("estimatedValue", 2_000_000).put("description", "Una oficina"));
        }
    }

    /** Some measures are left as Hito has carried them over. */
    private void writeMeasures(ObjectNode data) {
        List<String> gaps = gaps();
        for (int i = 0; i < gaps.size(); i++) {
            String gap = gaps.get(i);
            if (!measures.containsKey(gap) || random.nextInt(4) == 0) {
                measures.put(gap, "Medida " + log.size() + " para: " + gap);
                data.path("gaps").get(i).asObject().put("measure", measures.get(gap));
            }
        }
    }

    private void compare(JsonNode page, List<String> open) {
        assertThat(page.path("checks"))
                .as("gaps on the page")
                .filteredOn(it -> it.path("state").asString().equals("MISSING"))
                .extracting(it -> it.path("text").asString())
                .containsExactlyElementsOf(gaps());
        if (open.contains(JUSTIFICATION)) {
            assertThat(open).hasSize(1);
            assertThat(PhaseClient.measures(client.form(JUSTIFICATION).path("data")))
                    .as("open justification")
                    .isNotEmpty()
                    .containsExactlyEntriesOf(expectedMeasures());
        }
        if (open.contains(SUBMISSION)) {
            assertThat(open).hasSize(1);
            assertThat(expectedMeasures()).as("measures at the submission").doesNotContainValue("");
            if (summary != null) {
                assertThat(client.form(SUBMISSION).at("/data/summary").asString())
                        .isEqualTo(summary);
            }
        }
    }

    private String compareSubmission() {
        JsonNode dossier = client.submittedDossier(round);
        JsonNode justification = PhaseClient.answers(dossier).get(JUSTIFICATION);
        assertThat(justification == null).isEqualTo(gaps().isEmpty());
        assertThat(PhaseClient.measures(justification))
                .as("submitted justification")
                .isEqualTo(expectedMeasures());
        assertThat(PhaseClient.unjustified(dossier)).isEmpty();
        assertThat(dossier.path("checks")
                        .valueStream()
                        .anyMatch(it -> !it.path("met").asBoolean()))
                .isEqualTo(!gaps().isEmpty());
        assertThat(dossier.path("waivers")).isEmpty();
        assertThat(client.liveDossier().path("round").asInt()).as("submissions").isEqualTo(round);
        List<JsonNode> votes = client.get("/api/rounds?initiative=" + client.initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.path("status").asString().equals("OPEN"))
                .toList();
        assertThat(votes).hasSize(1);
        return votes.get(0).path("id").asString();
    }

    private Map<String, String> expectedMeasures() {
        Map<String, String> expected = new LinkedHashMap<>();
        gaps().forEach(it -> expected.put(it, measures.getOrDefault(it, "")));
        return expected;
    }

    private List<String> gaps() {
        boolean earlierPledge = client.phase() == Phase.STRUCTURING
                && client.get("/api/contributions?initiative=" + client.initiative())
                        .path("items")
                        .valueStream()
                        .anyMatch(it -> !it.hasNonNull("inKind")
                                && !it.path("contributor").asString().startsWith("Fondo "));
        return GapRules.gaps(client.phase(), completed, earlierPledge).stream()
                .map(it -> messages.getMessage(it, null, Locale.forLanguageTag("es")))
                .toList();
    }

    private String pick(List<String> options) {
        return options.get(random.nextInt(options.size()));
    }
}

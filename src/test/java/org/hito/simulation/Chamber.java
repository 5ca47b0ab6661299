package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import tools.jackson.databind.JsonNode;

/** One simulated chamber: its random choices, its calendar, and what its people remember. */
final class Chamber {

    /** Reads everything, so the simulation looks at Hito as this person. */
    static final String AUDITOR = "auditor";

    static final String ADMIN = "admin";

    /** Ids and hashes differ between two runs of one seed. */
    static final Pattern RANDOM_PART = Pattern.compile("[0-9a-f-]{32,}");

    /** A record that somebody has entered with this form. */
    record Entered(String type, String id, String person, JsonNode form) {}

    final Client client;
    final Random random;
    final Clock clock;
    final List<Entered> entered = new ArrayList<>();

    /** What the form of each task showed before somebody saved a draft of it. */
    final Map<String, JsonNode> beforeDrafts = new HashMap<>();

    private boolean careful;
    private int serial;

    Chamber(Client client, Clock clock, long seed) {
        this.client = client;
        this.clock = clock.withZone(TestClock.ZONE);
        // Neighbouring seeds would give Random similar first values.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Careful people make no mistakes, and refuse nothing. */
    void setCareful(boolean careful) {
        this.careful = careful;
    }

    boolean isCareful() {
        return careful;
    }

    boolean mistake(int percent) {
        return !careful && chance(percent);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    <T> T pick(List<T> candidates) {
        if (candidates.isEmpty()) {
            throw new NoCandidate();
        }
        return candidates.get(random.nextInt(candidates.size()));
    }

    String oneOf(String... candidates) {
        return pick(List.of(candidates));
    }

    /** A text that occurs nowhere else, also not as the start of another. */
    String unique(String text) {
        return "%s %04d".formatted(text, ++serial);
    }

    LocalDate today() {
        return LocalDate.now(clock);
    }

    String day(int fromToday) {
        return today().plusDays(fromToday).toString();
    }

    JsonNode read(String path) {
        Reply reply = client.get(AUDITOR, path);
        assertThat(reply.status()).as("GET %s: %s", path, reply.summary()).isEqualTo(200);
        return reply.body();
    }

    /** All pages of a list. */
    List<JsonNode> all(String path) {
        String first = path + (path.contains("?") ? "&" : "?") + "limit=100";
        List<JsonNode> items = new ArrayList<>();
        JsonNode page = read(first);
        page.path("items").forEach(items::add);
        while (page.hasNonNull("next")) {
            page = read(first + "&after=" + page.path("next").asString());
            page.path("items").forEach(items::add);
        }
        return ordered(items.stream());
    }

    /** Sorts by content, so that a seed makes the same choices whatever the ids. */
    static List<JsonNode> ordered(Stream<JsonNode> items) {
        return items.map(it -> Map.entry(RANDOM_PART.matcher(it.toString()).replaceAll(""), it))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The text at a JSON pointer, or an empty one. */
    static String text(JsonNode node, String pointer) {
        return node.at(pointer).asString("");
    }

    static Predicate<JsonNode> is(String pointer, String... values) {
        return it -> List.of(values).contains(text(it, pointer));
    }
}

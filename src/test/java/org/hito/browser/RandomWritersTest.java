package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.util.MultiValueMap;

/**
 * Two people edit, save and complete one task in a random order, while responses get lost and requests arrive late. Every word
 * that they type is unique. It must end in the submitted answers or on its author's page, unless somebody who saw it removed it.
 */
@HitoTest
@AtDepth(Depth.CI)
class RandomWritersTest {

    private static final int STEPS = 16;
    private static final Pattern WORD = Pattern.compile("w\\d+x");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    JdbcClient jdbc;

    private final Set<String> removed = new HashSet<>();
    private Random random;
    private String task;
    private int words;
    private boolean completed;

    static IntStream seeds() {
        return IntStream.range(0, Depth.of(25, 200));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyTypedWordIsKeptOrShownToItsAuthor(int seed) {
        random = new Random(seed * 7919L);
        CreationFixture.Stage stage = creation.registered();
        task = creation.open(stage).get(0).id();
        List<Writer> writers =
                List.of(new Writer(stage.director()), new Writer(creation.member(stage, "PROFESSIONAL")));
        Writer first = writers.get(0);
        first.tab.type("evidence", creation.upload(stage));
        first.write("hypothesis");

        for (int step = 0; step < STEPS && !completed; step++) {
            writers.get(random.nextInt(2)).act();
        }
        for (int attempt = 0; attempt < 5 && !completed; attempt++) {
            first.complete();
        }

        assertThat(completed).as(first.tab.text("form-errors")).isTrue();
        for (Writer writer : writers) {
            Set<String> accounted = new HashSet<>(removed);
            accounted.addAll(submitted());
            accounted.addAll(writer.shownAfterTheEnd());
            assertThat(accounted).containsAll(writer.typed);
        }
    }

    private Set<String> submitted() {
        return words(jdbc.sql("SELECT data FROM inbox_entry WHERE task = ?")
                .param(task)
                .query(String.class)
                .single());
    }

    private static Set<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private <T> T any(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    private final class Writer {
        private final FormTab tab;
        private final Set<String> typed = new HashSet<>();

        /** What the server has not confirmed. Only these words may depend on the author's page. */
        private final Set<String> unconfirmed = new HashSet<>();

        private final List<MultiValueMap<String, String>> delayed = new ArrayList<>();

        Writer(UUID person) {
            tab = new FormTab(mvc, as.visitor(person), "/tasks/" + task);
        }

        void act() {
            switch (random.nextInt(16)) {
                case 0, 1, 2, 3, 4 -> write(any(fields()));
                case 5, 6 -> addRow();
                case 7 -> removeRow();
                case 8 -> rewrite(any(fields()));
                case 9 -> tab.deliver(tab.fields());
                case 10 -> delayed.add(tab.fields());
                case 11 -> saveByButton();
                case 12 -> complete();
                case 13 -> moveRow();
                case 14 -> pasteRow();
                default -> deliverDelayed();
            }
            if (!completed && random.nextBoolean()) {
                assertThat(tab.autosave().has("base")).isTrue();
                unconfirmed.clear();
            }
        }

        private List<String> fields() {
            List<String> fields = new ArrayList<>(List.of("hypothesis", "whyHere"));
            rows().forEach(row -> fields.addAll(List.of(row + ".product", row + ".buyer")));
            return fields;
        }

        private List<String> rows() {
            return IntStream.iterate(
                            0, i -> !tab.value("products[" + i + "].product").isEmpty(), i -> i + 1)
                    .mapToObj(i -> "products[" + i + "]")
                    .toList();
        }

        private void write(String field) {
            tab.type(field, tab.value(field) + " " + word());
        }

        private String word() {
            String word = "w" + ++words + "x";
            typed.add(word);
            unconfirmed.add(word);
            return word;
        }

        private void rewrite(String field) {
            removed.addAll(words(tab.value(field)));
            tab.type(field, "");
            write(field);
        }

        private void addRow() {
            String row = "products[" + rows().size() + "]";
            assertThat(tab.press("add:products")).isEqualTo(200);
            write(row + ".product");
        }

        private void removeRow() {
            if (!rows().isEmpty()) {
                String row = any(rows());
                removed.addAll(words(tab.value(row + ".product") + tab.value(row + ".buyer")));
                tab.type(row + ".product", "");
                assertThat(tab.press("remove:" + row)).isEqualTo(200);
            }
        }

        private void moveRow() {
            if (!rows().isEmpty()) {
                String row = any(rows());
                tab.type("_position." + row, String.valueOf(1 + random.nextInt(rows().size())));
                assertThat(tab.press("refresh")).isEqualTo(200);
            }
        }

        private void pasteRow() {
            assertThat(tab.type("_pasted.products", word() + "\t" + word()).press("import:products"))
                    .isEqualTo(200);
        }

        private void deliverDelayed() {
            if (!delayed.isEmpty()) {
                tab.deliver(delayed.remove(random.nextInt(delayed.size())));
            }
        }

        private void saveByButton() {
            choose();
            assertThat(tab.press("draft")).isIn(200, 302);
            unconfirmed.clear();
        }

        /** The other version replaces the whole field, so a writer who has typed since comparing them does not choose it. */
        private void choose() {
            List<String> offered = tab.value("_revision").equals("0")
                    ? List.of("CURRENT", "OTHER", "BOTH")
                    : List.of("CURRENT", "BOTH");
            for (String conflict : tab.choices("CURRENT")) {
                String choice = any(offered.stream()
                        .filter(it -> tab.choices(it).contains(conflict))
                        .toList());
                switch (choice) {
                    case "CURRENT" -> removed.addAll(words(tab.text(conflict + "-OTHER")));
                    case "OTHER" -> removed.addAll(words(tab.text(conflict + "-CURRENT")));
                    default -> {}
                }
                tab.type(conflict, choice);
            }
        }

        private void complete() {
            choose();
            MultiValueMap<String, String> answers = tab.fields();
            answers.keySet().removeIf(it -> it.startsWith("_"));
            Set<String> onPage = words(answers.toString());
            int status = tab.press("complete");
            assertThat(status).isIn(302, 409, 422);
            unconfirmed.clear();
            completed = status == 302;
            if (completed) {
                assertThat(submitted()).as("exactly what the page showed").isEqualTo(onPage);
            }
        }

        private Set<String> shownAfterTheEnd() {
            if (unconfirmed.isEmpty()) {
                return Set.of();
            }
            assertThat(tab.press("draft")).isEqualTo(409);
            Set<String> shown = new HashSet<>(words(tab.text("late-input")));
            shown.retainAll(unconfirmed);
            return shown;
        }
    }
}

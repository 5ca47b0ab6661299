package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that user-facing text and class names contain no obsolete term, such as "inbox" for the task list. The current
 * terms are in {@code src/docs/reference/glossary.md}.
 */
class RetiredTermsTest {

    private static final Pattern SPANISH =
            terms("compuertas?|bandeja|asientos?|papeles|historias?|rumbo|indicios?|encuentros?"
                    + "|señalamientos?|anclas?|gastado|registro de actores|hito (M[1-4]|I+|IV)");
    private static final Pattern ENGLISH =
            terms("inbox|trail|clues?|encounters?|gates by two|mend|actor register|milestone (M[1-4]|I+|IV)");

    /** These keys recognise imported headings and stored text, so they keep the earlier wording. */
    private static final Pattern ALIAS = Pattern.compile(".*\\.(also|earlier)");

    @Test
    void bundlesAndHelpUseNoRetiredTerm() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files("src/main/resources/i18n")) {
            Pattern retired = file.toString().contains("_en.") ? ENGLISH : SPANISH;
            if (file.toString().endsWith(".md")) {
                found.addAll(occurrences(retired, Files.readString(file), file.toString()));
                continue;
            }
            Properties texts = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                texts.load(reader);
            }
            for (String key : texts.stringPropertyNames()) {
                if (!ALIAS.matcher(key).matches()) {
                    found.addAll(occurrences(retired, texts.getProperty(key), key));
                }
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void formsAndModelsUseNoRetiredTerm() throws IOException {
        List<String> found = new ArrayList<>();
        for (String folder : List.of("forms", "bpmn")) {
            for (Path file : files(folder)) {
                found.addAll(occurrences(SPANISH, Files.readString(file), file.toString()));
            }
        }
        assertThat(found).isEmpty();
    }

    /** The exceptions are named after permanent form ids and message keys. */
    @Test
    void classesAndPackagesUseNoRetiredTerm() throws IOException {
        Pattern retired = Pattern.compile("(?:Trail|Clue|Inbox|Encounter|Actor|Cockpit|Takeout)s?(?![a-z])"
                + "|\\b(?:trail|clue|inbox|encounter|actor|cockpit|takeout)\\b");

        assertThat(files("src/main/java"))
                .filteredOn(it -> retired.matcher(it.toString()).find())
                .extracting(it -> it.getFileName().toString().replace(".java", ""))
                .containsExactlyInAnyOrder(
                        "ActorKind",
                        "CallOffEncounterForm",
                        "ChangeEncounterForm",
                        "ConcludeEncounterForm",
                        "ConcludeEncounterHandler",
                        "ConveneEncounterForm",
                        "EncounterKind",
                        "IdentifyActorsForm",
                        "IdentifyActorsHandler",
                        "RegisterActorForm");
    }

    @Test
    void onlyWholeWordsOutsidePlaceholdersCount() {
        assertThat(occurrences(SPANISH, "Historia, historial, {historia}", "key"))
                .containsExactly("key: Historia");
    }

    private static Pattern terms(String alternatives) {
        return Pattern.compile("(?iU)(?<!\\{)\\b(" + alternatives + ")\\b");
    }

    private static List<String> occurrences(Pattern retired, String text, String place) {
        return retired.matcher(text)
                .results()
                .map(it -> place + ": " + it.group())
                .toList();
    }

    private static List<Path> files(String folder) throws IOException {
        try (Stream<Path> paths = Files.walk(Path.of(folder))) {
            List<Path> files = paths.filter(Files::isRegularFile).toList();
            assertThat(files).isNotEmpty();
            return files;
        }
    }
}

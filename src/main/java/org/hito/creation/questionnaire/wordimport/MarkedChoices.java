package org.hito.creation.questionnaire.wordimport;

import static org.hito.platform.print.word.WordContent.comparable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.Strings;
import org.hito.form.FormOption;

/**
 * What a cell says about a question's choices.
 *
 * @param chosen the values of the choices that it marks or names
 * @param words the rest of its text
 */
record MarkedChoices(List<String> chosen, List<String> words) {

    private static final Pattern MARK = Pattern.compile("[☒☑✓✔✗✘✅❌■●•*×]|(?<![\\p{L}\\d])[xX]+(?![\\p{L}\\d])");
    private static final Pattern DECORATION = Pattern.compile("[☐□()\\[\\]_\\uFE0F]");
    private static final Pattern PUNCTUATION = Pattern.compile("[\\s\\p{Punct}]*");

    /** @param printed the cell as it was exported */
    static MarkedChoices read(String cell, String printed, List<FormOption> choices, boolean several) {
        List<String> marked = new ArrayList<>();
        List<String> named = new ArrayList<>();
        List<String> unmarked = new ArrayList<>();
        List<String> words = new ArrayList<>();
        for (String line : comparable(cell).split("\n")) {
            FormOption choice = choiceIn(line, choices).orElse(null);
            String rest = choice == null ? line : Strings.CS.replaceOnce(line, comparable(choice.label()), " ");
            String remark = DECORATION
                    .matcher(MARK.matcher(rest).replaceAll(""))
                    .replaceAll("")
                    .strip();
            boolean plain = PUNCTUATION.matcher(remark).matches();
            boolean boxed = line.contains("☐") || MARK.matcher(line).lookingAt();
            if (choice == null || (!plain && !boxed)) {
                Optional.of(line.replaceAll("[☐☒]", "").strip())
                        .filter(it -> !it.isEmpty())
                        .ifPresent(words::add);
                continue;
            }
            (MARK.matcher(rest).find() ? marked : boxed ? unmarked : named).add(choice.value());
            if (!plain) {
                words.add(remark);
            }
        }
        boolean onlyOneLeft =
                unmarked.size() == 1 && choices.size() > 1 && marked.isEmpty() && named.isEmpty() && words.isEmpty();
        List<String> chosen = Stream.of(marked, named, onlyOneLeft ? unmarked : List.<String>of())
                .flatMap(List::stream)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (!several && chosen.size() > 1) {
            // The earlier answer was left ticked beside the new one.
            List<String> ticked = comparable(printed).lines().toList();
            choices.stream()
                    .filter(it -> ticked.contains(comparable("☒ " + it.label())))
                    .forEach(it -> chosen.remove(it.value()));
        }
        return new MarkedChoices(chosen, words);
    }

    private static Optional<FormOption> choiceIn(String line, List<FormOption> choices) {
        return choices.stream()
                .filter(it -> line.contains(comparable(it.label())))
                .max(Comparator.comparingInt(it -> it.label().length()));
    }
}

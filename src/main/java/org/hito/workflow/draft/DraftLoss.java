package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.form.FormDataValidator;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields in which replacing a draft would delete what other people wrote. Requests need no row ids, so an answer counts as kept
 * if any row has it in the same field.
 *
 * @param readable the fields whose answers the API returns with the form
 * @param unreadable those with texts that only a page shows, because they are invalid or await a choice
 */
public record DraftLoss(List<String> readable, List<String> unreadable) {

    private record Answer(String field, FormVersion value, boolean readable) {

        static Answer of(String field, JsonNode value, boolean readable) {
            return new Answer(field, FormVersion.of(List.of(Map.entry(field, value))), readable);
        }
    }

    public static DraftLoss of(Draft stored, Draft replacement, UUID person) {
        Predicate<Author> other = it -> isOther(it, person);
        if (!stored.hasAuthor(other)) {
            return new DraftLoss(List.of(), List.of());
        }
        // A draft repeats the initial values, which nobody wrote.
        List<Answer> written = answers(stored, it -> true);
        answers(Draft.of(stored.schema(), stored.initial(), stored.initial()), it -> true)
                .forEach(written::remove);
        List<Answer> lost = answers(stored, other);
        lost.removeIf(it -> !written.remove(it));
        List<Answer> kept = answers(replacement, it -> true);
        kept.forEach(lost::remove);
        stored.conflicts().stream()
                .filter(it ->
                        other.test(it.author()) && !replacement.conflicts().contains(it))
                .filter(it -> !kept.contains(Answer.of(it.field(), it.value(), true)))
                .forEach(it -> lost.add(Answer.of(it.field(), it.value(), false)));
        return new DraftLoss(fields(lost, true), fields(lost, false));
    }

    private static List<String> fields(List<Answer> answers, boolean readable) {
        return answers.stream()
                .filter(it -> it.readable() == readable)
                .map(Answer::field)
                .distinct()
                .toList();
    }

    /** The authors of the stored answers that the replacement repeats, by their new paths. Repeating a text does not make it yours. */
    static Map<String, Author> authorsOfKept(Draft stored, Draft replacement, UUID person) {
        Map<String, List<Answer>> unmatched = answersByPath(stored);
        unmatched.keySet().removeIf(path -> !isOther(stored.author(path), person));
        Map<String, Author> authors = new HashMap<>();
        answersByPath(replacement)
                .forEach((path, answers) -> unmatched.entrySet().stream()
                        .filter(it -> !Collections.disjoint(it.getValue(), answers))
                        .findFirst()
                        .map(Map.Entry::getKey)
                        .ifPresent(earlier -> {
                            unmatched.remove(earlier);
                            authors.put(path, stored.author(earlier).withoutPage());
                        }));
        return authors;
    }

    private static boolean isOther(Author author, UUID person) {
        return author.person() != null && !person.equals(author.person());
    }

    private static List<Answer> answers(Draft draft, Predicate<Author> by) {
        return answersByPath(draft).entrySet().stream()
                .filter(it -> by.test(draft.author(it.getKey())))
                .flatMap(it -> it.getValue().stream())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Each answer as validation normalises it, and each invalid text as it was typed. */
    private static Map<String, List<Answer>> answersByPath(Draft draft) {
        ObjectNode shown = draft.shown();
        ObjectNode valid = FormDataValidator.check(
                        draft.schema(), RowIds.removedFrom(shown), draft.initial(), FormDataValidator.Mode.DRAFT)
                .data();
        Map<String, Cell> checked =
                Cell.values(draft.schema(), ListIds.of(shown).applyTo(valid));
        Map<String, List<Answer>> answers = new LinkedHashMap<>();
        for (Cell typed : Cell.values(draft.schema(), shown).values()) {
            String field = typed.field().path();
            Cell cell = checked.get(typed.path());
            if (cell != null && !cell.isEmpty()) {
                Stream<JsonNode> values =
                        cell.field().takesSeveral() ? cell.value().valueStream() : Stream.of(cell.value());
                answers.put(
                        typed.path(),
                        values.map(it -> Answer.of(field, it, true)).toList());
            } else if (typed.hasText()) {
                answers.put(typed.path(), List.of(Answer.of(field, typed.value(), false)));
            }
        }
        return answers;
    }
}

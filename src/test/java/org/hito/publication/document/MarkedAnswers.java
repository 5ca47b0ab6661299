package org.hito.publication.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Answers forms with a different mark in every text and number, and remembers which question each mark answers. */
final class MarkedAnswers {

    /** The key of a question that a chamber has added to each form and each list. */
    static final String ADDED = "ownQuestion";

    /** Marked numbers stay below a million, so that they would be printed with all their digits. */
    private static final int FIRST_NUMBER = 86_000;

    private static final Pattern MARK = Pattern.compile("Qz\\d+q|(?<![\\w.,-])8[6-9][.,]?\\d{3}(?![\\w-]|[.,]\\d)");

    private final Map<String, String> questions = new HashMap<>();

    ObjectNode of(FormSchema form) {
        return level(form.id() + " ", "", form.fields());
    }

    /** The questions whose marks are in this text, such as {@code define-vision challenges.leader}. */
    Set<String> foundIn(String text) {
        return MARK.matcher(text)
                .results()
                .map(it -> questions.get(it.group().replaceAll("[.,]", "")))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<String> all() {
        return Set.copyOf(questions.values());
    }

    private ObjectNode level(String form, String list, List<FormField> fields) {
        ObjectNode answers = JsonNodeFactory.instance.objectNode();
        answers.put(ADDED, text(form + list + ADDED));
        for (FormField field : FormField.flatten(fields)) {
            String key = field.key();
            String question = form + field.path();
            Optional<String> option =
                    field.options().stream().map(FormOption::value).findFirst();
            switch (field.type()) {
                case LIST -> answers.putArray(key).add(level(form, field.path() + ".", field.children()));
                case GROUP -> answers.set(key, level(form, field.path() + ".", field.children()));
                case NUMBER -> answers.put(key, number(question));
                case DATE -> answers.put(key, "2027-03-12");
                case CHECKBOX -> answers.put(key, true);
                case SELECT, RADIO -> answers.put(key, option.orElseGet(() -> text(question)));
                case CHECKLIST, TAGLIST, FILES -> answers.putArray(key).add(option.orElseGet(() -> text(question)));
                default -> answers.put(key, text(question));
            }
        }
        return answers;
    }

    private String text(String question) {
        String mark = "Qz" + questions.size() + "q";
        questions.put(mark, question);
        return mark;
    }

    private int number(String question) {
        int mark = FIRST_NUMBER + questions.size();
        questions.put(String.valueOf(mark), question);
        return mark;
    }
}

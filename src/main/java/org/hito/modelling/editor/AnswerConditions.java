package org.hito.modelling.editor;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.workflow.validation.CustomVariables;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;

/**
 * Lists, in plain language, the conditions that the process editor offers for a step. Each tests an answer in one of the
 * process's forms.
 */
@Component
class AnswerConditions {

    /** @param expression without the surrounding {@code ${}}; it ends with an operator if it needs a number */
    record Offer(String expression, FormField field, BilingualText question, BilingualText answer) {

        String label() {
            Locale locale = LocaleContextHolder.getLocale();
            return question.in(locale) + " → " + answer.in(locale) + (needsNumber() ? " …" : "");
        }

        boolean needsNumber() {
            return expression.endsWith("=");
        }

        StepInsertion.Condition complete(JsonNode limit) {
            if (!needsNumber()) {
                return new StepInsertion.Condition(expression, question, answer);
            }
            BigDecimal number = limit.decimalValue().stripTrailingZeros();
            return new StepInsertion.Condition(
                    expression + " " + number.toPlainString(), question, answer.followedBy(number));
        }
    }

    private final DraftTexts texts;

    AnswerConditions(DraftTexts texts) {
        this.texts = texts;
    }

    List<Offer> all(DraftFile process) {
        return offers(process, withForms(process.xml()).toList());
    }

    /** Conditions on the answers of the task and of the tasks that are always done before it. */
    List<Offer> after(DraftFile process, String task) {
        return offers(process, doneBy(process, task).toList());
    }

    /** The task, and the steps with a form that are always done before it. */
    static Stream<Element> doneBy(DraftFile process, String task) {
        ModelXml model = process.xml();
        return withForms(model)
                .filter(it -> !reachedWithout(model, ModelXml.id(it)).contains(task));
    }

    /** Whether every answer of the process that the expression reads is always given by the end of the task. */
    boolean areAnswered(DraftFile process, String task, String expression) {
        Set<String> missing = keys(all(process));
        missing.removeAll(keys(after(process, task)));
        return Stream.of(expression.split("\\W+")).noneMatch(missing::contains);
    }

    private static Set<String> keys(List<Offer> offers) {
        return offers.stream()
                .map(it -> it.expression().replaceAll("^!| .*", ""))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Stream<Element> withForms(ModelXml model) {
        return model.all("*").stream().filter(it -> it.hasAttributeNS(ModelXml.CAMUNDA, "formRef"));
    }

    /** The elements that a process can reach without completing the task. */
    private static Set<String> reachedWithout(ModelXml model, String task) {
        Map<String, List<String>> sources = model.all("sequenceFlow").stream()
                .collect(Collectors.groupingBy(
                        it -> it.getAttribute("targetRef"),
                        Collectors.mapping(it -> it.getAttribute("sourceRef"), Collectors.toList())));
        Set<String> joins =
                model.all("parallelGateway").stream().map(ModelXml::id).collect(Collectors.toSet());
        Set<String> reached = Stream.concat(model.all("startEvent").stream(), model.all("boundaryEvent").stream())
                .map(ModelXml::id)
                .collect(Collectors.toCollection(HashSet::new));
        sources.remove(task);
        reached.remove(task);
        int known;
        do {
            known = reached.size();
            sources.forEach((target, from) -> {
                if (joins.contains(target)
                        ? reached.containsAll(from)
                        : from.stream().anyMatch(reached::contains)) {
                    reached.add(target);
                }
            });
        } while (reached.size() > known);
        return reached;
    }

    private List<Offer> offers(DraftFile process, List<Element> tasks) {
        Map<String, List<Offer>> byKey = new LinkedHashMap<>();
        for (Element task : tasks) {
            DraftFile form = process.formOf(task);
            form.schema()
                    .filter(it -> ModelXml.below(task, "multiInstanceLoopCharacteristics")
                            .isEmpty())
                    .ifPresent(schema -> {
                        Map<String, String> english = texts.english(form);
                        for (CustomVariables.Variable answer : CustomVariables.readableAnswers(schema)) {
                            FormField field = schema.field(answer.name()).orElseThrow();
                            byKey.put(
                                    answer.name(),
                                    offers(answer, field, form.textPrefix() + "." + field.path(), english));
                        }
                    });
        }
        return byKey.values().stream().flatMap(List::stream).toList();
    }

    private static List<Offer> offers(
            CustomVariables.Variable answer, FormField field, String textKey, Map<String, String> english) {
        String name = answer.name();
        BilingualText question = new BilingualText(field.label(), english.getOrDefault(textKey, ""));
        return switch (answer.kind()) {
            case BOOLEAN ->
                answer.values().contains(false)
                        ? List.of(
                                new Offer(name, field, question, BilingualText.YES),
                                new Offer("!" + name, field, question, BilingualText.NO))
                        : List.of();
            case NUMBER ->
                List.of(
                        new Offer(name + " >=", field, question, BilingualText.same("≥")),
                        new Offer(name + " <=", field, question, BilingualText.same("≤")));
            case CHOICE ->
                field.options().stream()
                        .map(it -> new Offer(
                                name + " == '" + it.value() + "'",
                                field,
                                question,
                                new BilingualText(it.label(), english.getOrDefault(textKey + "." + it.value(), ""))))
                        .toList();
            case DATE, TEXT -> List.of();
        };
    }
}

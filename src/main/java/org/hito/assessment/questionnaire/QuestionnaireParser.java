package org.hito.assessment.questionnaire;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.assessment.questionnaire.Questionnaire.Item;
import org.hito.assessment.questionnaire.Questionnaire.Text;
import org.hito.assessment.questionnaire.Questionnaire.Threshold;
import org.hito.assessment.questionnaire.YamlFile.Value;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Validates a questionnaire file against the tables that it names, and reports all its errors at once. */
final class QuestionnaireParser {

    private static final int MAX_TITLE = 200;
    private static final int MAX_DESCRIPTION = 1_500;
    private static final Text NO_TEXT = new Text("", "");
    private static final List<String> ITEM_KEYS = List.of(
            "id",
            "section",
            "title",
            "description",
            "table",
            "where",
            "matching",
            "measure",
            "column",
            "threshold",
            "links");

    private QuestionnaireParser() {}

    /** @param reserved the ids that the file may not have */
    static Questionnaire parse(
            String source, Map<String, SourceTable> tables, Set<String> reserved, MessageSource texts) {
        YamlFile file = new YamlFile(texts);
        Value root = file.parse(source);
        root.keys(List.of("id", "title", "description", "items"));
        String id = root.get("id").matching("[a-z0-9][a-z0-9-]{0,39}", "id").orElse("");
        if (reserved.contains(id)) {
            root.get("id").reject("unique", "reserved");
        }
        Questionnaire questionnaire = new Questionnaire(
                id,
                text(root.get("title"), MAX_TITLE),
                optionalText(root.get("description"), MAX_DESCRIPTION),
                items(root.get("items"), tables));
        file.requireValid();
        return questionnaire;
    }

    private static List<Item> items(Value list, Map<String, SourceTable> tables) {
        List<Item> items = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        Text section = NO_TEXT;
        for (Value element : list.list(Questionnaires.MAX_ITEMS)) {
            if (!element.isMapping()) {
                element.reject("type", "item");
                continue;
            }
            Optional<String> id = element.get("id").matching("(?=.{1,40}$)\\w+([.-]\\w+)*", "item-id");
            Value item = id.map(it -> element.named("items." + it)).orElse(element);
            if (id.isPresent() && !ids.add(id.get())) {
                item.get("id").reject("unique", "repeated");
            }
            if (item.keys(ITEM_KEYS).contains("section")) {
                section = text(item.get("section"), MAX_TITLE);
            }
            items.add(new Item(
                    id.orElse(""),
                    section,
                    text(item.get("title"), MAX_TITLE),
                    optionalText(item.get("description"), MAX_DESCRIPTION),
                    QueryParser.parse(item, tables).orElse(null),
                    threshold(item.get("threshold")),
                    links(item.get("links"))));
        }
        return List.copyOf(items);
    }

    private static @Nullable Threshold threshold(Value value) {
        Set<String> bounds = value.keys(List.of("min", "max"));
        BigDecimal min = bounds.contains("min") ? value.get("min").number().orElse(null) : null;
        BigDecimal max = bounds.contains("max") ? value.get("max").number().orElse(null) : null;
        if (min != null && max != null && min.compareTo(max) > 0) {
            value.reject("max", "range");
        }
        return bounds.isEmpty() ? null : new Threshold(min, max);
    }

    private static List<LinkedPage> links(Value value) {
        LinkedPage[] pages = LinkedPage.values();
        return value.isPresent()
                ? value.list(pages.length).stream()
                        .flatMap(it -> it.oneOf(pages).stream())
                        .toList()
                : List.of();
    }

    private static Text optionalText(Value value, int max) {
        return value.isPresent() ? text(value, max) : NO_TEXT;
    }

    /** A text in one language serves for both. */
    private static Text text(Value value, int max) {
        if (!value.isMapping()) {
            return value.text(max).map(it -> new Text(it, it)).orElse(NO_TEXT);
        }
        Map<String, String> given = value.keys(List.of("es", "en")).stream()
                .collect(
                        Collectors.toMap(it -> it, it -> value.get(it).text(max).orElse("")));
        String spanish = given.getOrDefault("es", given.getOrDefault("en", ""));
        return new Text(spanish, given.getOrDefault("en", spanish));
    }
}

package org.hito.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Reads the demonstration's data files. {@code demo/answers.json} has the default answers of each form. In an answer,
 * <code>{{word}}</code> is a value of the initiative or project, and <code>{{today-30}}</code> and <code>{{year+1}}</code> count from
 * the day of the answer. A placeholder that is the whole answer and resolves to digits becomes a number.
 */
@Component
@Profile("demo")
class DemoTexts {

    private static final Pattern WORD = Pattern.compile("\\{\\{([a-zA-Z0-9]+)([+-][0-9]+)?}}");

    private static final Pattern DAY = Pattern.compile("(today|january)([+-][0-9]+)?");

    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final int DAYS_TO_REPORT = 26;

    private final JsonMapper json;
    private final ObjectNode answers;

    DemoTexts(JsonMapper json) {
        this.json = json;
        this.answers = (ObjectNode) json.readTree(text("demo/answers.json"));
    }

    /**
     * Loads the story with dates relative to the first startup. A text that is exactly {@code "today-40"} means forty days
     * earlier. {@code "january-40"} means forty days before that year began, for dates tied to the calendar year. The
     * previous year goes on until the council has approved the new plan, so that two years are closed and one is running on
     * any day.
     */
    DemoStory story(LocalDate today) {
        return read("community.json", today, DemoStory.class);
    }

    /** Reads a file of the folder {@code demo} and resolves its relative dates as in the {@link #story}. */
    <T> T read(String file, LocalDate today, Class<T> type) {
        return json.treeToValue(resolveDates(json.readTree(text("demo/" + file)), today), type);
    }

    private JsonNode resolveDates(JsonNode node, LocalDate today) {
        return mapped(node, text -> {
            Matcher day = DAY.matcher(text);
            if (!day.matches()) {
                return StringNode.valueOf(text);
            }
            LocalDate january = today.minusDays(DAYS_TO_REPORT).withDayOfYear(1);
            return StringNode.valueOf(day(day.group(1).equals("today") ? today : january, day.group(2)));
        });
    }

    /** Returns the answers to a form on a given day: the defaults, overridden by this initiative's own. */
    ObjectNode answers(String form, Map<String, ObjectNode> own, Map<String, String> placeholders, LocalDate today) {
        ObjectNode all =
                answers.path(form).isObject() ? (ObjectNode) answers.get(form).deepCopy() : json.createObjectNode();
        if (own.containsKey(form)) {
            all.setAll(own.get(form));
        }
        return (ObjectNode) resolvePlaceholders(all, placeholders, today);
    }

    JsonNode resolvePlaceholders(JsonNode node, Map<String, String> placeholders, LocalDate today) {
        return mapped(node, text -> {
            String value = resolvePlaceholders(text, placeholders, today);
            boolean number =
                    WORD.matcher(text).matches() && DIGITS.matcher(value).matches();
            return number ? json.readTree(value) : StringNode.valueOf(value);
        });
    }

    /** Returns a copy of the tree with the function applied to every string. */
    private JsonNode mapped(JsonNode node, Function<String, JsonNode> change) {
        if (node.isString()) {
            return change.apply(node.asString());
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = json.createArrayNode();
            array.forEach(item -> copy.add(mapped(item, change)));
            return copy;
        }
        if (node instanceof ObjectNode object) {
            ObjectNode copy = json.createObjectNode();
            object.properties().forEach(field -> copy.set(field.getKey(), mapped(field.getValue(), change)));
            return copy;
        }
        return node;
    }

    private static String day(LocalDate today, @Nullable String days) {
        return today.plusDays(offset(days)).toString();
    }

    private static int offset(@Nullable String signed) {
        return signed == null ? 0 : Integer.parseInt(signed);
    }

    private static String resolvePlaceholders(String text, Map<String, String> placeholders, LocalDate today) {
        Matcher matcher = WORD.matcher(text);
        return matcher.replaceAll(found -> {
            String word = found.group(1);
            if (word.equals("today")) {
                return day(today, found.group(2));
            }
            if (word.equals("year")) {
                return String.valueOf(today.getYear() + offset(found.group(2)));
            }
            String value = placeholders.get(word);
            if (value == null) {
                throw new IllegalStateException("The demonstration has no word for " + found.group());
            }
            // a name that ends in a full stop, like S.A., ends the sentence too
            boolean twice = value.endsWith(".") && text.startsWith(".", found.end());
            return Matcher.quoteReplacement(twice ? value.substring(0, value.length() - 1) : value);
        });
    }

    private static String text(String path) {
        try (InputStream in = new ClassPathResource(path).getInputStream()) {
            return new String(in.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

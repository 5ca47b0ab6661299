package org.hito.workflow.task.form;

import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.command.DateRule;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates the dates entered in a form with {@link DateRule}. Initial values are exempt, so that an old record stays
 * editable. So are fields that have the property {@code historical} in Hito's standard version of the form. A date field
 * that a chamber has added can only cause a warning, because its meaning is unknown.
 */
@Component
class FormDates {

    private static final String HISTORICAL = "historical";

    private record FieldKey(String form, String key) {}

    private record Entered(String path, LocalDate day, boolean standard) {}

    private final DateRule rule;

    /** Whether each date field of the standard forms is historical. */
    private final Map<FieldKey, Boolean> standard = new HashMap<>();

    FormDates(DateRule rule, JsonMapper json) throws IOException {
        this.rule = rule;
        for (Resource file : new PathMatchingResourcePatternResolver().getResources("classpath*:forms/*/*.form")) {
            JsonNode form = json.readTree(file.getContentAsByteArray());
            register(form.path("id").asString(), form);
        }
    }

    List<FieldError> errors(FormSchema schema, Answers answers, @Nullable ObjectNode initial) {
        return entered(schema, answers, initial)
                .filter(Entered::standard)
                .flatMap(it -> rule.error(it.path(), it.day()).stream())
                .toList();
    }

    void question(FormSchema schema, Answers answers, @Nullable ObjectNode initial) {
        entered(schema, answers, initial).forEach(it -> rule.question(it.day()));
    }

    private Stream<Entered> entered(FormSchema schema, Answers answers, @Nullable ObjectNode initial) {
        return answers.days(schema.fields(), "")
                .filter(it -> !it.isAmong(initial))
                .filter(it -> !"true".equals(it.field().properties().get(HISTORICAL)))
                .flatMap(it -> {
                    Boolean historical =
                            standard.get(new FieldKey(schema.id(), it.field().key()));
                    return Boolean.TRUE.equals(historical)
                            ? Stream.empty()
                            : Stream.of(new Entered(it.path(), it.day(), historical != null));
                });
    }

    private void register(String form, JsonNode component) {
        if (component.path("type").asString("").equals("datetime")) {
            standard.put(
                    new FieldKey(form, component.path("key").asString()),
                    component.path("properties").path(HISTORICAL).asString("").equals("true"));
        }
        component.path("components").forEach(it -> register(form, it));
    }
}

package org.hito.workflow.validation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.UnsupportedFormSchemaException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that a chamber's form uses only supported features and keeps the standard fields, which reports and later forms
 * read by name.
 */
final class FormCheck {

    private final ReleasedModels released;
    private final Set<String> read;
    private final List<ModelFault> faults;

    FormCheck(ReleasedModels released, List<ModelFault> faults) {
        this.released = released;
        this.read = records();
        this.faults = faults;
    }

    /** Returns the names of the record classes that receive form answers. */
    private static Set<String> records() {
        try {
            return Arrays.stream(new PathMatchingResourcePatternResolver()
                            .getResources("classpath*:org/hito/**/process/*Form.class"))
                    .map(it -> String.valueOf(it.getFilename()).replace(".class", ""))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param standard the form of the same name that comes with Hito, or null */
    void check(String file, byte[] content, byte @Nullable [] standard) {
        FormSchema form;
        try {
            form = FormSchema.read(file, new String(content, StandardCharsets.UTF_8));
        } catch (UnsupportedFormSchemaException refused) {
            refused.problems().forEach(it -> faults.add(ModelFault.error(file, it.field(), "form", it.cause())));
            return;
        }
        if (!file.endsWith("/" + form.id() + ".form")) {
            faults.add(ModelFault.error(file, "", "form-id", form.id()));
        }
        unfilledChoices(file, form, standard);
        if (standard != null) {
            replaces(file, form, FormSchema.read(file, new String(standard, StandardCharsets.UTF_8)));
        }
    }

    /** Only Hito's own forms have code that fills a list of options. An empty optional list did no harm in earlier releases. */
    private void unfilledChoices(String file, FormSchema form, byte @Nullable [] standard) {
        List<JsonNode> filled = standard == null
                ? List.of()
                : JsonMapper.shared().readTree(standard).findValues("valuesKey");
        for (JsonNode choice : form.json().findParents("valuesKey")) {
            if (!filled.contains(choice.path("valuesKey"))) {
                String key = choice.path("key").asString("");
                faults.add(
                        choice.path("validate").path("required").asBoolean(false)
                                ? ModelFault.error(file, key, "options-unfilled")
                                : ModelFault.warning(file, key, "options-unfilled"));
            }
        }
    }

    private void replaces(String file, FormSchema form, FormSchema standard) {
        Map<String, FormField> now = answers(form.fields(), new TreeMap<>());
        Map<String, FormField> before = answers(standard.fields(), new TreeMap<>());
        before.forEach((path, field) -> {
            FormField kept = now.get(path);
            if (kept == null && !released.isAddedLater(file, path)) {
                faults.add(ModelFault.error(file, path, "field-removed"));
            } else if (kept != null && kept.type() != field.type()) {
                faults.add(
                        ModelFault.error(file, path, "field-type", field.type().camundaName()));
            } else if (kept != null
                    && becameOptional(field, kept)
                    && NeededAnswers.includes(record(standard.id()), field)) {
                faults.add(ModelFault.warning(file, path, "field-needed", kept.label()));
            }
        });
        if (read.contains(record(form.id()))) {
            now.keySet().stream()
                    .filter(it -> !before.containsKey(it))
                    .forEach(it -> faults.add(ModelFault.error(file, it, "field-added")));
        }
    }

    private static boolean becameOptional(FormField before, FormField now) {
        return before.required()
                && (!now.required() || (before.hide().isEmpty() && now.hide().isPresent()));
    }

    static Map<String, FormField> answers(List<FormField> fields, Map<String, FormField> found) {
        for (FormField field : fields) {
            if (!field.key().isEmpty()) {
                found.put(field.path(), field);
            }
            answers(field.children(), found);
        }
        return found;
    }

    private static String record(String form) {
        return Arrays.stream(form.split("-")).map(StringUtils::capitalize).collect(Collectors.joining()) + "Form";
    }
}

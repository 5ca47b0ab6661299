package org.hito.workflow.task.command;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.RequestBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.CommandDefinition;
import org.hito.command.Commands;
import org.hito.command.FormDataRequest;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.workflow.task.FormTextSource;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Describes the {@code data} of each command that takes a form in the OpenAPI document. The fields come from the form that Hito ships
 * under the command's name.
 *
 * <p>The schemas give types, but no required fields and no enums, and they allow further fields. A chamber can change a form, the
 * record decides which fields are shown, and clients that fill in any form from its schema must still compile.
 */
@Component
class FormBodyDescriptions implements GlobalOpenApiCustomizer {

    private final ObjectProvider<Commands> commands;
    private final ObjectProvider<FormTextSource> texts;

    FormBodyDescriptions(ObjectProvider<Commands> commands, ObjectProvider<FormTextSource> texts) {
        this.commands = commands;
        this.texts = texts;
    }

    @Override
    public void customise(OpenAPI document) {
        Map<String, FormSchema> forms = shippedForms();
        for (CommandDefinition<?, ?> command : commands.getObject().all()) {
            FormSchema form = forms.get(command.route().name());
            if (form == null) {
                continue;
            }
            RequestBody body = Objects.requireNonNull(
                            document.getPaths().get(command.api().path()))
                    .readOperationsMap()
                    .getOrDefault(
                            PathItem.HttpMethod.valueOf(command.api().method().name()), new Operation())
                    .getRequestBody();
            if (body != null) {
                body.getContent().values().stream()
                        .filter(FormBodyDescriptions::isForm)
                        .forEach(it -> it.setSchema(register(form, isFlat(command), document.getComponents())));
            }
        }
    }

    private static boolean isForm(MediaType content) {
        return (Components.COMPONENTS_SCHEMAS_REF + FormDataRequest.SCHEMA)
                .equals(content.getSchema().get$ref());
    }

    private static boolean isFlat(CommandDefinition<?, ?> command) {
        return command.command() instanceof FormCommand
                && FormCommands.page(command).flatBody();
    }

    /** Adds the schemas of the form's body and of its data. Returns a reference to the body. */
    private static Schema<?> register(FormSchema form, boolean flat, Components components) {
        String name =
                Stream.of(form.id().split("-")).map(StringUtils::capitalize).collect(Collectors.joining());
        components.addSchemas(
                name + "FormData",
                object(form.fields())
                        .description("The answers to the form `" + form.id()
                                + "`. The form that Hito serves has the current fields, options and rules."));
        if (flat) {
            return new JsonSchema().$ref(name + "FormData");
        }
        components.addSchemas(
                name + "FormBody",
                new ObjectSchema()
                        .addProperty("data", new JsonSchema().$ref(name + "FormData"))
                        .required(List.of("data")));
        return new JsonSchema().$ref(name + "FormBody");
    }

    private static Schema<?> object(List<FormField> fields) {
        Schema<?> object = typed("object").additionalProperties(true);
        FormField.flatten(fields).stream()
                .filter(it -> !it.readonly())
                .forEach(it -> object.addProperty(it.key(), field(it)));
        return object;
    }

    private static Schema<?> field(FormField field) {
        Schema<?> schema = switch (field.type()) {
            case TEXTFIELD, TEXTAREA, SELECT, RADIO -> typed("string");
            case DATE -> typed("string").format("date");
            case NUMBER -> typed("number");
            case CHECKBOX -> typed("boolean");
            case CHECKLIST, TAGLIST, FILES -> typed("array").items(typed("string"));
            case GROUP -> object(field.children());
            case LIST -> typed("array").items(object(field.children()));
            case TEXT, SEPARATOR -> throw new IllegalArgumentException(field.path() + " has no value");
        };
        if (!field.required()) {
            schema.addType("null");
        }
        return schema.description(description(field));
    }

    private static Schema<?> typed(String type) {
        return new JsonSchema().types(new LinkedHashSet<>(List.of(type)));
    }

    private static String description(FormField field) {
        List<String> sentences = new ArrayList<>(List.of(field.label(), field.help()));
        if (field.required()) {
            sentences.add("Required");
        }
        field.hide()
                .ifPresent(it -> sentences.add("Leave it out if `" + it.text().replaceFirst("^=\\s*", "") + "`"));
        if (field.type() == FieldType.FILES) {
            sentences.add("Ids from `POST /api/documents`");
        } else if (!field.options().isEmpty()) {
            sentences.add(field.options().stream()
                    .map(it -> "`" + it.value() + "`")
                    .collect(Collectors.joining(", ", "Options: ", "")));
        } else if (field.type().isChoice()) {
            sentences.add("The served form lists the options");
        }
        return sentences.stream()
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .map(it -> it.endsWith(".") || it.endsWith("?") ? it : it + ".")
                .collect(Collectors.joining(" "));
    }

    /** By id, in English. */
    private Map<String, FormSchema> shippedForms() {
        Map<String, FormSchema> forms = new HashMap<>();
        try {
            for (Resource file : new PathMatchingResourcePatternResolver().getResources("classpath*:forms/*/*.form")) {
                String[] path = file.getURL().toString().split("/");
                String module = path[path.length - 2];
                FormSchema form = FormSchema.read(
                        module + "/" + file.getFilename(), file.getContentAsString(StandardCharsets.UTF_8));
                forms.put(form.id(), form.localised(texts.getObject().of(module, Locale.ENGLISH)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return forms;
    }
}

package org.hito.platform.openapi;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.hito.platform.Secret;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;

/**
 * Derives required and nullable fields from the JSpecify and Jackson annotations of each record.
 *
 * <p>A response field is required unless Jackson or a replay can omit it. Commands check their own input, so a request field is required
 * only if it has {@code @Schema(requiredMode = REQUIRED)}. A record that is used in both directions follows the rule for requests.
 */
@Component
class ExactSchemas implements GlobalOpenApiCustomizer {

    private static final String NULL = "null";

    @Override
    public void customise(OpenAPI document) {
        Set<String> requests = new HashSet<>();
        document.getPaths().values().stream()
                .flatMap(path -> path.readOperations().stream())
                .map(Operation::getRequestBody)
                .filter(Objects::nonNull)
                .flatMap(body -> body.getContent().values().stream())
                .forEach(content -> collectNames(content.getSchema(), document, requests));
        document.getComponents()
                .getSchemas()
                .forEach((name, schema) ->
                        SchemaClasses.named(name).forEach(source -> describe(schema, source, requests.contains(name))));
    }

    private static void collectNames(@Nullable Object part, OpenAPI document, Set<String> names) {
        if (!(part instanceof Schema<?> schema)) {
            return;
        }
        if (schema.get$ref() != null) {
            String name = SchemaClasses.referencedName(schema);
            if (names.add(name)) {
                collectNames(document.getComponents().getSchemas().get(name), document, names);
            }
        }
        if (schema.getProperties() != null) {
            schema.getProperties().values().forEach(it -> collectNames(it, document, names));
        }
        collectNames(schema.getItems(), document, names);
        collectNames(schema.getAdditionalProperties(), document, names);
    }

    static void describe(Schema<?> schema, Class<?> source, boolean request) {
        JavaType type = Json31.mapper().constructType(source);
        ClassIntrospector classes = Json31.mapper().serializationConfig().classIntrospectorInstance();
        BeanDescription bean = classes.introspectForSerialization(type, classes.introspectClassAnnotations(type));
        for (BeanPropertyDefinition property : bean.findProperties()) {
            String name = property.getName();
            Schema<?> field = schema.getProperties() == null
                    ? null
                    : schema.getProperties().get(name);
            if (field == null || !property.hasGetter()) {
                continue;
            }
            Method getter = property.getGetter().getAnnotated();
            Include inclusion = bean.findPropertyInclusion(JsonInclude.Value.construct(Include.ALWAYS, null))
                    .withOverrides(property.findInclusion())
                    .getValueInclusion();
            boolean nullable = isNullable(getter.getAnnotatedReturnType());
            boolean alwaysWritten = inclusion == Include.ALWAYS || (inclusion == Include.NON_NULL && !nullable);
            boolean required = !request && alwaysWritten && !getter.isAnnotationPresent(Secret.class);
            boolean declaredRequired =
                    schema.getRequired() != null && schema.getRequired().contains(name);
            if (required && !declaredRequired) {
                schema.addRequiredItem(name);
            }
            boolean allowsNull = nullable && (request ? !declaredRequired : alwaysWritten);
            // Swagger shares one schema between fields of the same type.
            Schema<?> copy = AnnotationsUtils.clone(field, true);
            schema.addProperty(name, withNulls(copy, getter.getAnnotatedReturnType(), allowsNull));
        }
    }

    private static boolean isNullable(AnnotatedType type) {
        return type.isAnnotationPresent(Nullable.class);
    }

    /** Also allows null in list items and map values whose type argument is nullable. */
    private static Schema<?> withNulls(Schema<?> schema, AnnotatedType type, boolean allowsNull) {
        if (type instanceof AnnotatedParameterizedType container) {
            AnnotatedType[] arguments = container.getAnnotatedActualTypeArguments();
            AnnotatedType element = arguments[arguments.length - 1];
            if (schema.getItems() != null) {
                schema.setItems(withNulls(schema.getItems(), element, isNullable(element)));
            } else if (schema.getAdditionalProperties() instanceof Schema<?> values) {
                schema.setAdditionalProperties(withNulls(values, element, isNullable(element)));
            }
        }
        return allowsNull ? orNull(schema) : schema;
    }

    private static Schema<?> orNull(Schema<?> schema) {
        if (schema.get$ref() != null) {
            Schema<?> either = new JsonSchema();
            either.setDescription(schema.getDescription());
            either.setAnyOf(List.of(new JsonSchema().$ref(schema.get$ref()), new JsonSchema().types(Set.of(NULL))));
            return either;
        }
        if (schema.getTypes() != null) {
            Set<String> types = new LinkedHashSet<>(schema.getTypes());
            if (types.add(NULL) && schema.getEnum() != null) {
                schema.addEnumItemObject(null);
            }
            schema.setTypes(types);
        }
        return schema;
    }
}

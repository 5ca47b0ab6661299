package org.hito.platform.openapi;

import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.Schema;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Remembers which Java record each named schema of the OpenAPI document was generated from. */
@Component
class SchemaClasses implements ModelConverter {

    /** Static, because Swagger has one chain of converters for the whole JVM. */
    private static final Map<String, Set<Class<?>>> BY_NAME = new ConcurrentHashMap<>();

    @Override
    public @Nullable Schema<?> resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
        Schema<?> schema = chain.next().resolve(type, context, chain);
        Class<?> source = Json31.mapper().constructType(type.getType()).getRawClass();
        if (schema != null && source.isRecord()) {
            String name = schema.get$ref() == null ? schema.getName() : referencedName(schema);
            if (name != null) {
                BY_NAME.computeIfAbsent(name, it -> ConcurrentHashMap.newKeySet())
                        .add(source);
            }
        }
        return schema;
    }

    /** Empty for a schema that is written by hand. Records with the same fields can share a name. */
    static Set<Class<?>> named(String name) {
        return BY_NAME.getOrDefault(name, Set.of());
    }

    static String referencedName(Schema<?> reference) {
        return reference.get$ref().substring(Components.COMPONENTS_SCHEMAS_REF.length());
    }
}

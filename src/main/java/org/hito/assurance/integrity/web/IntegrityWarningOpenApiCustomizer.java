package org.hito.assurance.integrity.web;

import io.swagger.v3.core.util.RefUtils;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/**
 * Adds to the OpenAPI document the field {@code integrityWarning}, which {@link IntegrityWarningAdvice} puts in responses and in their
 * listed records.
 */
@Component
class IntegrityWarningOpenApiCustomizer implements GlobalOpenApiCustomizer {

    @Override
    public void customise(OpenAPI document) {
        document.getPaths().values().stream()
                .map(PathItem::getGet)
                .filter(Objects::nonNull)
                .map(operation -> operation.getResponses().get("200"))
                .filter(response -> response != null && response.getContent() != null)
                .flatMap(response -> response.getContent().values().stream())
                .forEach(content -> describe(content.getSchema(), false, document));
    }

    private static void describe(@Nullable Schema<?> schema, boolean listed, OpenAPI document) {
        if (schema == null) {
            return;
        }
        if (schema.get$ref() != null) {
            Object name = RefUtils.extractSimpleName(schema.get$ref()).getLeft();
            describe(document.getComponents().getSchemas().get(name.toString()), listed, document);
        } else if (schema.getProperties() == null) {
            describe(schema.getItems(), true, document);
        } else if (!listed) {
            addField(schema);
            describe(schema.getProperties().get("items"), true, document);
        } else if (schema.getProperties().containsKey("id")) {
            addField(schema);
        }
    }

    private static void addField(Schema<?> schema) {
        schema.addProperty(
                "integrityWarning",
                new StringSchema().description("Present while the data are known to differ from the audit log"));
    }
}

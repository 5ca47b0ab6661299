package org.hito.platform.idempotency;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import java.util.Objects;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/** Adds the idempotency key header, the replay header and the 409 conflict to every POST operation of the OpenAPI document. */
@Component
class IdempotencyDescription implements GlobalOpenApiCustomizer {

    @Override
    public void customise(OpenAPI document) {
        document.getPaths().values().stream()
                .map(PathItem::getPost)
                .filter(Objects::nonNull)
                .forEach(IdempotencyDescription::describe);
    }

    private static void describe(Operation operation) {
        operation.addParametersItem(new HeaderParameter()
                .name(Idempotency.HEADER)
                .required(false)
                .description(
                        "A unique value of up to %d characters. For %d days, a retry with it gets the first response, without secrets"
                                .formatted(Idempotency.MAX_KEY_LENGTH, IdempotencyKeys.API_LIFETIME.toDays()))
                .schema(new StringSchema()));
        operation.getResponses().forEach((status, response) -> {
            if (status.startsWith("2")) {
                response.addHeaderObject(
                        Idempotency.REPLAYED,
                        new Header().description("Present on a replay").schema(new BooleanSchema()));
            } else if (status.equals("409") && response.getDescription() != null) {
                response.description(
                        response.getDescription() + ", or the Idempotency-Key was used for another request");
            }
        });
    }
}

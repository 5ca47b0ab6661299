package org.hito.document;

import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.BinarySchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.responses.ApiResponse;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;

/**
 * Adds the possible content types of file download endpoints (those marked {@link ReturnsUploadedFile}) to the OpenAPI
 * document.
 */
@Component
class UploadedFileResponses implements GlobalOperationCustomizer {

    @Override
    public Operation customize(Operation operation, HandlerMethod handler) {
        if (handler.hasMethodAnnotation(ReturnsUploadedFile.class)) {
            Content content = new Content();
            for (FileType type : FileType.values()) {
                content.addMediaType(type.mediaType, new MediaType().schema(new BinarySchema()));
            }
            operation
                    .getResponses()
                    .addApiResponse(
                            "200",
                            new ApiResponse()
                                    .description("The file as it was uploaded")
                                    .content(content));
        }
        return operation;
    }
}

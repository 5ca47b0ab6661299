package org.hito.platform.openapi;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.BinarySchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.responses.ApiResponse;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.http.MediaTypeFactory;
import org.springframework.stereotype.Component;

/**
 * Describes downloads as binary content. The extension of the path gives the content type. A handler whose path has no extension
 * declares the type with {@code produces} or {@code @ApiResponse}.
 */
@Component
class FileResponses implements GlobalOpenApiCustomizer {

    @Override
    public void customise(OpenAPI document) {
        document.getPaths().forEach((path, item) -> {
            ApiResponse response =
                    item.getGet() == null ? null : item.getGet().getResponses().get("200");
            if (response != null) {
                describe(path, response);
            }
        });
    }

    private static void describe(String path, ApiResponse response) {
        MediaTypeFactory.getMediaType(path)
                .map(Object::toString)
                .filter(FileResponses::isFile)
                .ifPresent(type -> response.setContent(new Content().addMediaType(type, new MediaType())));
        if (response.getContent() != null) {
            response.getContent().forEach((type, content) -> {
                if (isFile(type)) {
                    content.setSchema(new BinarySchema());
                }
            });
        }
    }

    /** Clients read JSON and XML as text. */
    private static boolean isFile(String type) {
        return !type.endsWith("json") && !type.endsWith("/xml");
    }
}

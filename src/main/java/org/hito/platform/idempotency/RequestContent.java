package org.hito.platform.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.problem.ConfirmationRequired;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.multipart.MultipartRequest;
import org.springframework.web.util.WebUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes a fingerprint of a request's parameters, files and body, to tell a retry from a different request with the
 * same idempotency key. JSON formatting and multipart boundaries do not affect it.
 */
final class RequestContent {

    private static final Set<String> TRANSPORT_FIELDS =
            Set.of("_csrf", Idempotency.FIELD, ConfirmationRequired.PARAMETER);

    private final ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    private final ObjectNode files = JsonNodeFactory.instance.objectNode();
    private final JsonNode body;

    RequestContent(HttpServletRequest request) throws IOException {
        request.getParameterMap()
                .forEach((name, values) -> Arrays.stream(values).forEach(parameters.putArray(name)::add));
        parameters.remove(TRANSPORT_FIELDS);
        MultipartRequest multipart = WebUtils.getNativeRequest(request, MultipartRequest.class);
        if (multipart != null) {
            for (List<MultipartFile> field : multipart.getMultiFileMap().values()) {
                for (MultipartFile file : field) {
                    files.withArrayProperty(file.getName())
                            .add(file.getOriginalFilename())
                            .add(hash(file));
                }
            }
        }
        RereadableRequest rereadable = WebUtils.getNativeRequest(request, RereadableRequest.class);
        body = parse(multipart != null || rereadable == null ? new byte[0] : rereadable.body());
    }

    /** The secret of the link that authorises an anonymous API request. */
    Optional<String> linkToken() {
        return body.path("token").stringValueOpt();
    }

    /** Salted with the key, which is not stored. */
    String fingerprint(String key, Set<String> omitted) {
        ArrayNode all = JsonNodeFactory.instance
                .arrayNode()
                .add(key)
                .add(parameters.deepCopy().remove(omitted))
                .add(files)
                .add(body instanceof ObjectNode fields ? fields.deepCopy().remove(omitted) : body);
        return DigestUtils.sha256Hex(JsonMapper.shared()
                .writer()
                .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                .writeValueAsString(all));
    }

    private static JsonNode parse(byte[] body) {
        try {
            return body.length == 0 ? JsonNodeFactory.instance.objectNode() : IdempotencyKeys.EXACT_JSON.readTree(body);
        } catch (JacksonException | NumberFormatException notJson) {
            return JsonNodeFactory.instance.stringNode(DigestUtils.sha256Hex(body));
        }
    }

    private static byte[] hash(MultipartFile file) throws IOException {
        try (InputStream content = file.getInputStream()) {
            return DigestUtils.sha256(content);
        }
    }
}

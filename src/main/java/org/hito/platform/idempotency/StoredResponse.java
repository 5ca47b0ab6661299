package org.hito.platform.idempotency;

import java.lang.reflect.Method;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stored response that a retry receives.
 *
 * @param status 0 if it is only known that the request took effect
 * @param location without the context path; for a page, the view name of its redirect
 * @param body for a page, its flash message and query
 * @param complete false while the first request may still store more
 */
record StoredResponse(
        int status, @Nullable String location, @Nullable JsonNode body, boolean complete) {

    static final StoredResponse UNKNOWN = new StoredResponse(0, null, null, false);

    private static final String ID = "id";

    static StoredResponse provisional(HttpStatus status, @Nullable String location, Object result) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        Method id = ReflectionUtils.findMethod(result.getClass(), ID);
        if (id != null && id.trySetAccessible() && ReflectionUtils.invokeMethod(id, result) instanceof UUID value) {
            body.put(ID, value.toString());
        }
        return new StoredResponse(status.value(), location, status == HttpStatus.NO_CONTENT ? null : body, false);
    }

    /** What remains of the body after an erasure: the id and the flags, which cannot contain personal data. */
    @Nullable
    JsonNode reducedBody() {
        if (body == null) {
            return null;
        }
        if (body.isArray()) {
            return JsonNodeFactory.instance.arrayNode();
        }
        ObjectNode reduced = JsonNodeFactory.instance.objectNode();
        body.forEachEntry((name, value) -> {
            if (name.equals(ID) || value.isBoolean()) {
                reduced.set(name, value);
            }
        });
        return reduced;
    }
}

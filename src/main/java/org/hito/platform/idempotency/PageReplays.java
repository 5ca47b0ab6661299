package org.hito.platform.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.servlet.support.SessionFlashMapManager;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replays the redirect and the flash message of a submitted form. Rendered pages are never stored, because they may show a
 * secret.
 */
final class PageReplays {

    private static final String REDIRECT = "redirect:";
    private static final String TONE = "noticeTone";
    private static final String FLASH = "flash";
    private static final String QUERY = "query";
    private static final String PENDING_FLASH = SessionFlashMapManager.class.getName() + ".FLASH_MAPS";

    private PageReplays() {}

    /** Empty if the form was rejected or recorded nothing, so that it can be sent again. */
    static Optional<StoredResponse> capture(
            IdempotentRequest keyed, HttpServletRequest request, @Nullable ModelAndView view) {
        FlashMap flash = RequestContextUtils.getOutputFlashMap(request);
        if (view == null || (view.getStatus() != null && view.getStatus().isError()) || "bad".equals(flash.get(TONE))) {
            return Optional.empty();
        }
        String name = view.getViewName();
        // Other flash attributes may hold a secret link.
        Map<String, Object> flashMessage = new HashMap<>(flash);
        flashMessage.keySet().retainAll(Set.of("notice", TONE));
        boolean repeatable = flash.isEmpty() || !flashMessage.isEmpty();
        if (name != null && name.startsWith(REDIRECT) && repeatable && (keyed.applied || keyed.prepared)) {
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            body.set(FLASH, simpleValues(flashMessage));
            body.set(QUERY, simpleValues(view.getModel()));
            return Optional.of(new StoredResponse(HttpStatus.FOUND.value(), withoutSecret(name, request), body, true));
        }
        return keyed.applied
                ? Optional.of(new StoredResponse(HttpStatus.OK.value(), null, null, true))
                : Optional.empty();
    }

    static ModelAndView replay(StoredResponse stored, HttpServletRequest request) {
        FlashMap flash = RequestContextUtils.getOutputFlashMap(request);
        flash.clear();
        String location = stored.location();
        JsonNode body = stored.body();
        if (location == null || body == null) {
            return new ModelAndView("form/already-sent", Map.of("back", formPage(request)), HttpStatus.OK);
        }
        // The browser dropped the first response. Its flash message would otherwise appear again on a later visit.
        HttpSession session = request.getSession(false);
        if (session != null) {
            session.removeAttribute(PENDING_FLASH);
        }
        flash.putAll(toMap(body.path(FLASH)));
        return new ModelAndView(location, toMap(body.path(QUERY)));
    }

    /** Turns the secret of a link back into its path variable, which Spring fills in again from the retry's path. */
    private static String withoutSecret(String redirect, HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                        && variables.get("secret") instanceof String secret
                ? redirect.replace(secret, "{secret}")
                : redirect;
    }

    /** The local path of the page that held the form, or else the start page. */
    private static String formPage(HttpServletRequest request) {
        Matcher referrer = Pattern.compile("https?://[^/]+" + Pattern.quote(request.getContextPath()) + "(/\\w.*)")
                .matcher(String.valueOf(request.getHeader(HttpHeaders.REFERER)));
        return referrer.matches() ? referrer.group(1) : "/";
    }

    private static JsonNode simpleValues(Map<String, Object> attributes) {
        Map<String, Object> simple = new HashMap<>(attributes);
        simple.values().removeIf(it -> it == null || !ClassUtils.isSimpleValueType(it.getClass()));
        return JsonMapper.shared().valueToTree(simple);
    }

    private static Map<String, Object> toMap(JsonNode values) {
        return values.isObject() ? JsonMapper.shared().treeToValue(values, new TypeReference<>() {}) : Map.of();
    }
}

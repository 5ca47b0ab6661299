package org.hito.platform.web;

import io.github.wimdeblauwe.htmx.spring.boot.mvc.HtmxMvcAutoConfiguration;
import io.github.wimdeblauwe.htmx.spring.boot.mvc.HtmxRequestMappingHandlerMapping;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.ExceptionHandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Speeds up the lookup of a request's handler. Spring matches each path that contains an id against all of the several
 * hundred patterns, which takes a tenth of a page's time. This class first skips patterns with another length or other
 * literal segments. Everything else is left to the htmx library.
 */
@Component
@Primary
class FastHandlerLookup implements WebMvcRegistrations {

    private final HtmxMvcAutoConfiguration htmx;

    FastHandlerLookup(HtmxMvcAutoConfiguration htmx) {
        this.htmx = htmx;
    }

    @Override
    public RequestMappingHandlerMapping getRequestMappingHandlerMapping() {
        return new PrefilteringHandlerMapping();
    }

    @Override
    public RequestMappingHandlerAdapter getRequestMappingHandlerAdapter() {
        return htmx.getRequestMappingHandlerAdapter();
    }

    @Override
    public ExceptionHandlerExceptionResolver getExceptionHandlerExceptionResolver() {
        return htmx.getExceptionHandlerExceptionResolver();
    }

    private static final class PrefilteringHandlerMapping extends HtmxRequestMappingHandlerMapping {

        /** The shape of a pattern that may match any path. */
        private static final String[] ANY = {};

        private final Map<RequestMappingInfo, String[]> shapes = new ConcurrentHashMap<>();
        private final ThreadLocal<String @Nullable []> requestSegments = new ThreadLocal<>();

        @Override
        protected @Nullable HandlerMethod lookupHandlerMethod(String path, HttpServletRequest request)
                throws Exception {
            requestSegments.set(path.split("/", -1));
            try {
                return super.lookupHandlerMethod(path, request);
            } finally {
                requestSegments.remove();
            }
        }

        @Override
        protected @Nullable RequestMappingInfo getMatchingMapping(RequestMappingInfo info, HttpServletRequest request) {
            String[] segments = requestSegments.get();
            return segments == null || fits(shapes.computeIfAbsent(info, PrefilteringHandlerMapping::shape), segments)
                    ? super.getMatchingMapping(info, request)
                    : null;
        }

        private static boolean fits(String[] shape, String[] segments) {
            if (shape == ANY) {
                return true;
            }
            if (shape.length != segments.length) {
                return false;
            }
            for (int at = 0; at < shape.length; at++) {
                if (!shape[at].isEmpty() && !shape[at].equals(segments[at]) && isPlain(segments[at])) {
                    return false;
                }
            }
            return true;
        }

        /** Whether a path segment has no percent-encoding and no matrix parameters. */
        private static boolean isPlain(String word) {
            return word.indexOf('%') < 0 && word.indexOf(';') < 0;
        }

        /** The segments of the mapping's only pattern, with an empty string for each variable. */
        private static String[] shape(RequestMappingInfo info) {
            List<String> patterns = List.copyOf(info.getPatternValues());
            if (patterns.size() != 1 || patterns.get(0).matches(".*[*?].*")) {
                return ANY;
            }
            return Arrays.stream(patterns.get(0).split("/", -1))
                    .map(word -> word.contains("{") ? "" : word)
                    .toArray(String[]::new);
        }
    }
}

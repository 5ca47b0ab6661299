package org.hito.platform.web;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.platform.BadInput;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.UriUtils;

/** Finds the query parameters that an API route does not read. {@link LenientRoutes} report them, and all others reject them. */
@Component
class UnknownParameters implements HandlerInterceptor, WebMvcConfigurer {

    private static final String IGNORED = UnknownParameters.class.getName() + ".ignored";

    /** These limits keep the header below the size that servers and proxies accept. */
    private static final int MAX_NAMES = 20;

    private static final int MAX_NAME_LENGTH = 64;

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // before the idempotency check, so that a replay gets the header too
        registry.addInterceptor(this).addPathPatterns("/api/**").order(-1);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getQueryString() == null
                || request.getDispatcherType() != DispatcherType.REQUEST
                || request.getMethod().equals("OPTIONS")
                || !(handler instanceof HandlerMethod method)) {
            return true;
        }
        String route = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        Set<String> known = known(request.getMethod(), route, method);
        List<String> unknown = HandlerParameters.inQuery(request).stream()
                .filter(it -> !known.contains(it))
                .limit(MAX_NAMES)
                .map(it -> UriUtils.encode(it, StandardCharsets.UTF_8))
                .map(it -> it.substring(0, Math.min(it.length(), MAX_NAME_LENGTH)))
                .toList();
        if (unknown.isEmpty()) {
            return true;
        }
        if (!LenientRoutes.contains(request.getMethod(), route)) {
            throw new BadInput("problem.parameters-unknown", String.join(", ", unknown));
        }
        response.setHeader(LenientRoutes.HEADER, String.join(", ", unknown));
        request.setAttribute(IGNORED, unknown);
        return true;
    }

    /** The handler's own parameters, and those that {@link Languages}, {@link AsOfPaths} and {@link Csv} read for it. */
    static Set<String> known(String method, String route, HandlerMethod handler) {
        Set<String> known = new HashSet<>(HandlerParameters.declaredBy(handler));
        known.add("lang");
        if (method.equals("GET") || method.equals("HEAD")) {
            known.add(AsOfPaths.AT);
        }
        if (route.endsWith(".csv") || route.endsWith("/export")) {
            known.add("excel");
        }
        return known;
    }

    /** The names that were reported for this request. */
    static List<?> ignored(ServerHttpRequest request) {
        return request.getAttributes().get(IGNORED) instanceof List<?> names ? names : List.of();
    }
}

package org.hito.platform.servlet;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hito.platform.download.Csv;
import org.hito.platform.layout.AsOfPaths;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ConfirmationRequired;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.multipart.MultipartHttpServletRequest;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.WebUtils;

/** Rejects a request to the API that has a query parameter or an upload's part which its operation does not read. Pages ignore such parameters. */
@Component
class UnknownParameters implements HandlerInterceptor, WebMvcConfigurer {

    /** These limits keep the error message short. */
    private static final int MAX_NAMES = 20;

    private static final int MAX_NAME_LENGTH = 64;

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // before the idempotency check, so that a replay is rejected too
        registry.addInterceptor(this).addPathPatterns("/api/**").order(-1);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Set<String> sent = HandlerParameters.inQuery(request);
        MultipartHttpServletRequest upload = WebUtils.getNativeRequest(request, MultipartHttpServletRequest.class);
        if (upload != null) {
            sent.addAll(upload.getParameterMap().keySet());
            sent.addAll(upload.getFileMap().keySet());
        }
        if (sent.isEmpty()
                || request.getDispatcherType() != DispatcherType.REQUEST
                || request.getMethod().equals("OPTIONS")
                || !(handler instanceof HandlerMethod method)) {
            return true;
        }
        String route = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        Set<String> known = known(request.getMethod(), route, method);
        List<String> unknown = sent.stream()
                .filter(it -> !known.contains(it))
                .limit(MAX_NAMES)
                .map(it -> StringUtils.truncate(it, MAX_NAME_LENGTH))
                .toList();
        if (unknown.isEmpty()) {
            return true;
        }
        throw new BadInput("problem.parameters-unknown", String.join(", ", unknown), String.join(", ", known));
    }

    /** The handler's own parameters, and those that {@code Languages}, {@link AsOfPaths} and {@link Csv} read for it. */
    static Set<String> known(String method, String route, HandlerMethod handler) {
        Set<String> known = new TreeSet<>(HandlerParameters.declaredBy(handler));
        known.add("lang");
        if (method.equals("GET") || method.equals("HEAD")) {
            known.add(AsOfPaths.AT);
        } else {
            known.add(ConfirmationRequired.PARAMETER);
        }
        if (route.endsWith(".csv") || route.endsWith("/export")) {
            known.add("excel");
        }
        return known;
    }
}

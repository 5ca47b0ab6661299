package org.hito.platform.servlet;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Arrays;
import java.util.stream.Stream;
import org.hito.platform.problem.ConfirmationRequired;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Reads the codes that an API request confirms. The parameter may be repeated, or list several codes with commas. */
@Component
class ConfirmParameter implements HandlerInterceptor, WebMvcConfigurer {

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/api/**");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        String[] sent =
                request.getQueryString() == null ? null : request.getParameterValues(ConfirmationRequired.PARAMETER);
        PlausibilityWarnings.commitOnlyIfConfirmed(Stream.ofNullable(sent)
                .flatMap(Arrays::stream)
                .flatMap(it -> Arrays.stream(it.split(",")))
                .map(String::strip)
                .toList());
        return true;
    }
}

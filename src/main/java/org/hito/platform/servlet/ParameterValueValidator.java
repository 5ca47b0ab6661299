package org.hito.platform.servlet;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.problem.BadInput;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Rejects parameter values that no record can have, before a handler passes them to the database: NUL characters, and dates and
 * years outside the years 1 to 9999. It checks the query string and every parameter that the handler binds by name. The fields of a
 * Camunda form have their own validation, which keeps what the user typed.
 */
@Component
class ParameterValueValidator implements HandlerInterceptor, WebMvcConfigurer {

    private static final String YEAR = "year";
    private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+");
    private static final Pattern YEAR_IN_RANGE = Pattern.compile("\\+?0*[1-9]\\d{0,3}");

    /** A month, date or timestamp. ISO 8601 writes the years that are out of range with a sign. */
    private static final Pattern DATE_OUT_OF_RANGE =
            Pattern.compile("([+-]\\d{4,}|0000)-(0[1-9]|1[0-2])(-\\d{2}([Tt].*)?)?");

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // after the access checks, and before any interceptor that logs or reads a parameter
        registry.addInterceptor(this).order(-2);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getDispatcherType() == DispatcherType.REQUEST && handler instanceof HandlerMethod method) {
            Set<String> names = HandlerParameters.inQuery(request);
            names.addAll(HandlerParameters.declaredBy(method));
            for (String name : names) {
                for (String value : Objects.requireNonNullElse(request.getParameterValues(name), new String[0])) {
                    check(name, Objects.toString(value, ""));
                }
            }
        }
        return true;
    }

    private static void check(String name, String value) {
        if (value.indexOf(0) >= 0) {
            throw new BadInput("problem.parameter-nul", name);
        }
        String text = value.strip();
        boolean yearOutOfRange = name.equals(YEAR)
                && INTEGER.matcher(text).matches()
                && !YEAR_IN_RANGE.matcher(text).matches();
        if (yearOutOfRange || DATE_OUT_OF_RANGE.matcher(text).matches()) {
            throw new BadInput("problem.parameter-year", name);
        }
    }
}

package org.hito.platform.servlet;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.Secret;
import org.hito.platform.text.Verbatim;
import org.springframework.core.MethodParameter;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;

/** Finds the names of the request parameters that a controller method reads. */
public final class HandlerParameters {

    /** A generated handler, whose parameters do not appear in its method signature. */
    public interface Declared {

        Set<String> queryParameters();
    }

    private static final Map<Method, Set<String>> BY_METHOD = new ConcurrentHashMap<>();

    private HandlerParameters() {}

    /** The names that the handler binds, one by one or as the components of a record. */
    static Set<String> declaredBy(HandlerMethod handler) {
        return handler.getBean() instanceof Declared generated
                ? generated.queryParameters()
                : BY_METHOD.computeIfAbsent(
                        handler.getMethod(),
                        method -> Stream.of(handler.getMethodParameters())
                                .flatMap(HandlerParameters::names)
                                .collect(Collectors.toUnmodifiableSet()));
    }

    /** The names of the handler's {@link Secret} and {@link Verbatim} parameters. */
    static Set<String> verbatim(HandlerMethod handler) {
        return Stream.of(handler.getMethodParameters())
                .flatMap(it -> it.getParameterType().isRecord()
                        ? Stream.of(it.getParameterType().getRecordComponents())
                                .filter(HandlerParameters::isVerbatim)
                                .map(RecordComponent::getName)
                        : names(it).filter(name -> isVerbatim(it.getParameter())))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a parameter or a record component must be passed on exactly as it was sent. */
    public static boolean isVerbatim(AnnotatedElement element) {
        return element.isAnnotationPresent(Secret.class) || element.isAnnotationPresent(Verbatim.class);
    }

    private static Stream<String> names(MethodParameter parameter) {
        Class<?> type = parameter.getParameterType();
        RequestParam single = parameter.getParameterAnnotation(RequestParam.class);
        if (single != null) {
            String name = single.name().isEmpty() ? single.value() : single.name();
            return Stream.of(name.isEmpty() ? parameter.getParameter().getName() : name);
        }
        return type.isRecord() && !parameter.hasParameterAnnotation(RequestBody.class)
                ? Stream.of(type.getRecordComponents()).map(RecordComponent::getName)
                : Stream.empty();
    }

    /** The names in the query string, in their order. The servlet API does not separate them from the fields of a form. */
    static Set<String> inQuery(HttpServletRequest request) {
        Set<String> names = new LinkedHashSet<>();
        for (String pair : StringUtils.tokenizeToStringArray(request.getQueryString(), "&")) {
            names.add(decoded(pair.split("=", 2)[0]));
        }
        names.remove("");
        return names;
    }

    private static String decoded(String name) {
        try {
            return URLDecoder.decode(name, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return name;
        }
    }
}

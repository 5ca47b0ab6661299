package org.hito.platform.past;

import java.lang.annotation.Annotation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.layout.AsOfPaths;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Decides which routes can show data as of a past date: every GET route at or below the page of a record, unless its handler
 * is {@link TodayOnly} or {@link Timeless}.
 */
@Component
class AsOfRoutes implements AsOfPaths {

    private static final String STATIC_FILES = "/assets/";

    private record Route(PathPattern pattern, boolean reads, boolean todayOnly, boolean timeless) {}

    private final SingletonSupplier<Pattern> recordPages;

    /** By first segment; GET routes first, and among them the most specific first. Loaded once all handlers are registered. */
    private final SingletonSupplier<Map<String, List<Route>>> routes;

    AsOfRoutes(ObjectProvider<RecordPages> pages, ObjectProvider<RequestMappingHandlerMapping> mappings) {
        this.recordPages = SingletonSupplier.of(() -> Pattern.compile(pages.stream()
                .flatMap(it -> it.asOfPaths().stream())
                .map(it -> it.contains("{id}") ? it.replace("{id}", "[^/]+") + "(/.*)?" : it)
                .collect(Collectors.joining("|", "(/api)?(", ")"))));
        this.routes = SingletonSupplier.of(() -> mappings.stream()
                .flatMap(it -> it.getHandlerMethods().entrySet().stream())
                .flatMap(it -> routes(it.getKey(), it.getValue()))
                .sorted(Comparator.comparing((Route it) -> !it.reads)
                        .thenComparing(Route::pattern, PathPattern.SPECIFICITY_COMPARATOR))
                .collect(Collectors.groupingBy(it -> firstSegment(it.pattern.getPatternString()))));
    }

    private static Stream<Route> routes(RequestMappingInfo mapping, HandlerMethod handler) {
        Set<RequestMethod> methods = mapping.getMethodsCondition().getMethods();
        return mapping.getPatternValues().stream()
                .map(it -> new Route(
                        PathPatternParser.defaultInstance.parse(it),
                        methods.isEmpty() || methods.contains(RequestMethod.GET),
                        has(handler, TodayOnly.class),
                        has(handler, Timeless.class)));
    }

    private static boolean has(HandlerMethod handler, Class<? extends Annotation> annotation) {
        return handler.hasMethodAnnotation(annotation)
                || AnnotatedElementUtils.hasAnnotation(handler.getBeanType(), annotation);
    }

    /** A path without any handler counts as well, so that its error page stays on the requested date. */
    @Override
    public boolean isAsOf(String path) {
        return recordPages.obtain().matcher(path).matches()
                && route(path)
                        .map(it -> it.reads && !it.todayOnly && !it.timeless)
                        .orElse(true);
    }

    @Override
    public boolean isTimeless(String path) {
        return path.startsWith(STATIC_FILES)
                || route(path).filter(Route::timeless).isPresent();
    }

    private Optional<Route> route(String path) {
        PathContainer parsed;
        try {
            parsed = PathContainer.parsePath(path);
        } catch (IllegalArgumentException malformedEncoding) {
            return Optional.empty();
        }
        return routes.obtain().getOrDefault(firstSegment(path), List.of()).stream()
                .filter(it -> it.pattern.matches(parsed))
                .findFirst();
    }

    /** With {@code /api} in front of it, if the path has that. */
    private static String firstSegment(String path) {
        int end = path.indexOf('/', path.startsWith("/api/") ? "/api/".length() : 1);
        return end < 0 ? path : path.substring(0, end);
    }
}

package org.hito.assurance.desk.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.audit.LoggedReads;
import org.hito.dashboard.ReadingTrail;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.web.Paths;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.ServletRequestPathUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/** Logs each page that an auditor opens in the audit area or under a {@link LoggedReads} path. Fragments are not logged. */
@Component
class AuditorReads implements HandlerInterceptor, WebMvcConfigurer {

    private static final List<String> OWN_PATHS = List.of("/audit/**", "/versions/**");

    private final ReadingTrail reading;
    private final CurrentActor currentActor;
    private final Supplier<List<PathPattern>> logged;

    AuditorReads(
            @Lazy ReadingTrail reading, @Lazy CurrentActor currentActor, ObjectProvider<LoggedReads> declarations) {
        this.reading = reading;
        this.currentActor = currentActor;
        // resolved on first use, because the declarations may depend on the web configuration
        logged = SingletonSupplier.of(
                () -> Stream.concat(OWN_PATHS.stream(), declarations.stream().flatMap(it -> it.loggedPaths().stream()))
                        .flatMap(it -> Stream.of(it, "/api" + it))
                        .map(PathPatternParser.defaultInstance::parse)
                        .toList());
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable ModelAndView view) {
        boolean page = "GET".equals(request.getMethod()) && request.getHeader("HX-Request") == null;
        if (page
                && handler instanceof HandlerMethod
                && response.getStatus() < 300
                && isLogged(request)
                && currentActor.get().kind() == Actor.Kind.PERSON) {
            String query = request.getQueryString();
            reading.read(Paths.asked(request) + (query == null ? "" : "?" + query));
        }
    }

    private boolean isLogged(HttpServletRequest request) {
        PathContainer path =
                ServletRequestPathUtils.getParsedRequestPath(request).pathWithinApplication();
        return logged.get().stream().anyMatch(it -> it.matches(path));
    }
}

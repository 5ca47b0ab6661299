package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.ModelAndViewDefiningException;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Intercepts a POST from a web page to an irreversible command or controller method, and shows the {@link Confirmation}
 * page first. Commands with a form page show it themselves, after they have validated the answers and stored the files.
 */
@Component
class ConfirmationInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private final ObjectProvider<Commands> commands;

    ConfirmationInterceptor(ObjectProvider<Commands> commands) {
        this.commands = commands;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).excludePathPatterns("/api/**").order(Ordered.LOWEST_PRECEDENCE);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws ModelAndViewDefiningException {
        if (request.getMethod().equals("POST") && handler instanceof HandlerMethod method) {
            String pattern = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
            Optional<ModelAndView> question = commandAt(pattern)
                    .flatMap(it -> ofCommand(it, request))
                    .or(() -> ofMethod(method, pattern, request).map(ConfirmationInterceptor::page));
            if (question.isPresent()) {
                throw new ModelAndViewDefiningException(question.get());
            }
        }
        return true;
    }

    private static ModelAndView page(Confirmation question) {
        return new ModelAndView(Confirmation.VIEW, Confirmation.ATTRIBUTE, question);
    }

    private Optional<CommandDefinition<?, ?>> commandAt(String pattern) {
        return commands.getObject().all().stream()
                .filter(it -> it.page() != null && it.page().path().equals(pattern))
                .filter(it -> it.command() instanceof ButtonCommand || it.command() instanceof InputCommand)
                .findFirst();
    }

    private static <S> Optional<ModelAndView> ofCommand(CommandDefinition<S, ?> command, HttpServletRequest request) {
        return Confirmation.pending(command.type(), Target.of(request).parameters())
                .map(key -> {
                    Route route = Objects.requireNonNull(command.page());
                    Target target = route.target(request);
                    S subject = command.subjects().find(target);
                    command.command().permission(subject).require();
                    if (!command.command().needsConfirmation(subject)) {
                        return null;
                    }
                    return page(new Confirmation(
                                    key,
                                    command.subjects().title(subject),
                                    target.expand(route.path()),
                                    command.back(subject, target).path(),
                                    target.parameters()))
                            .addObject("consequences", command.command().consequences(subject, target));
                });
    }

    /** Without a subject, the way back leads to the list that precedes the first path variable. */
    private static Optional<Confirmation> ofMethod(HandlerMethod method, String pattern, HttpServletRequest request) {
        Target target = Target.of(request);
        return Confirmation.pending(method.getMethod(), target.parameters())
                .map(key -> new Confirmation(
                        key, null, target.expand(pattern), pattern.replaceFirst("/\\{.*", ""), target.parameters()));
    }
}

package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.hito.platform.AsOfTime;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/**
 * Adds the ETag to the GET routes of {@link Versioned} commands. The state is read before the body, so the tag is never newer than
 * what the client sees. The header is set after Spring has evaluated {@code If-None-Match}: the tag covers only the editable part
 * of the body, so it must not cause a 304.
 */
@ControllerAdvice
class ETagReadInterceptor implements HandlerInterceptor, WebMvcConfigurer, ResponseBodyAdvice<Object> {

    private static final String STATE = ETagReadInterceptor.class.getName() + ".state";

    private final ObjectProvider<EntityTags> tags;
    private final SingletonSupplier<Map<String, CommandDefinition<?, ?>>> bySource;

    ETagReadInterceptor(ObjectProvider<Commands> commands, ObjectProvider<EntityTags> tags) {
        this.tags = tags;
        // Of the commands that share a source, the one with the fewest path variables can find its subject there.
        Comparator<CommandDefinition<?, ?>> variables =
                Comparator.comparingInt(it -> it.api().variables().size());
        this.bySource = SingletonSupplier.of(() -> commands.getObject().all().stream()
                .filter(it -> it.command() instanceof Versioned)
                .collect(Collectors.toMap(CommandDefinition::tagSource, it -> it, BinaryOperator.minBy(variables))));
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/api/**").order(Ordered.LOWEST_PRECEDENCE);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        CommandDefinition<?, ?> command = bySource.obtain()
                .get(String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE)));
        if (command != null && Set.of("GET", "HEAD").contains(request.getMethod()) && AsOfTime.read() == null) {
            request.setAttribute(STATE, state(command, Target.of(request)));
        }
        return true;
    }

    private static <S> @Nullable Object state(CommandDefinition<S, ?> command, Target target) {
        try {
            return command.state(command.subjects().find(target));
        } catch (ProblemException reportedByTheHandler) {
            return null;
        }
    }

    @Override
    public boolean supports(MethodParameter returned, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter returned,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        Object state = request.getAttributes().get(STATE);
        if (state != null) {
            tags.getObject().send(state);
        }
        return body;
    }
}

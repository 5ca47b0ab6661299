package org.hito.command;

import java.lang.reflect.Type;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.hito.platform.RequestCache;
import org.hito.platform.idempotency.Idempotency;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.util.StringUtils;

/**
 * A command together with the metadata derived from its declaration: its page and API routes, the loader of the record
 * that it acts on, and its response type.
 *
 * @param page null if only the API offers the command
 * @param responseType the type of the API response, or null if it has no body
 * @param view converts the result, or else the changed subject, to the API response
 */
public record CommandDefinition<S, R>(
        Command<S, R> command,
        Class<?> type,
        CommandRoute route,
        @Nullable Route page,
        Route api,
        Class<?> subjectType,
        SubjectLoader<S> subjects,
        @Nullable Type responseType,
        UnaryOperator<Object> view) {

    private static final SubjectLoader<None> NO_SUBJECT = new SubjectLoader<>() {
        @Override
        public None find(Target target) {
            return None.NONE;
        }

        @Override
        public String page(None subject) {
            return "/";
        }
    };

    static <S, R> CommandDefinition<S, R> of(
            Command<S, R> command, List<SubjectLoader<?>> loaders, List<ApiView<?, ?>> views) {
        Class<?> type = AopUtils.getTargetClass(command);
        CommandRoute route = type.getAnnotation(CommandRoute.class);
        if (route == null || route.page().isEmpty() && route.api().isEmpty()) {
            throw new IllegalStateException(type.getName() + " needs a @CommandRoute with a page or an API route");
        }
        Type subject = argument(command, Command.class, 0);
        return of(command, type, route, subject, argument(command, Command.class, 1), loaders, views);
    }

    static <S, R> CommandDefinition<S, R> of(
            GeneratedCommand<S, R> it, List<SubjectLoader<?>> loaders, List<ApiView<?, ?>> views) {
        return of(it.command(), it.result(), it.route(), it.subject(), it.result(), loaders, views);
    }

    @SuppressWarnings("unchecked")
    private static <S, R> CommandDefinition<S, R> of(
            Command<S, R> command,
            Class<?> type,
            CommandRoute route,
            Type subject,
            Type result,
            List<SubjectLoader<?>> loaders,
            List<ApiView<?, ?>> views) {
        Type returned = result == None.class ? subject : result;
        Object loader = subject == None.class
                ? NO_SUBJECT
                : collaborator(command, loaders, SubjectLoader.class, subject)
                        .orElseThrow(() -> new IllegalStateException(
                                type.getName() + " needs a SubjectLoader for " + subject.getTypeName()));
        Optional<ApiView<Object, Object>> view =
                collaborator(command, views, ApiView.class, returned).map(it -> (ApiView<Object, Object>) it);
        return new CommandDefinition<>(
                command,
                type,
                route,
                route.page().isEmpty() ? null : Route.parse("POST " + route.page()),
                Route.parse(route.api().isEmpty() ? "POST /api" + route.page() : route.api()),
                ResolvableType.forType(subject).toClass(),
                (SubjectLoader<S>) loader,
                route.status() == HttpStatus.NO_CONTENT
                        ? null
                        : view.map(it -> argument(it, ApiView.class, 1)).orElse(returned),
                it -> view.map(found -> found.view(it)).orElse(it));
    }

    /** The command itself if it has this role, or else the only other bean that has the role for this type. */
    private static Optional<Object> collaborator(Object command, List<?> beans, Class<?> role, Type type) {
        if (role.isInstance(command)) {
            return Optional.of(command);
        }
        List<?> found = beans.stream()
                .filter(it -> !(it instanceof Command) && argument(it, role, 0).equals(type))
                .toList();
        if (found.size() > 1) {
            throw new IllegalStateException("More than one " + role.getSimpleName() + " for " + type + ": " + found);
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
    }

    private static Type argument(Object bean, Class<?> role, int index) {
        return resolved(ResolvableType.forClass(AopUtils.getTargetClass(bean))
                        .as(role)
                        .getGeneric(index))
                .getType();
    }

    private static ResolvableType resolved(ResolvableType type) {
        return type.hasGenerics()
                ? ResolvableType.forClassWithGenerics(
                        type.toClass(),
                        Arrays.stream(type.getGenerics())
                                .map(CommandDefinition::resolved)
                                .toArray(ResolvableType[]::new))
                : ResolvableType.forClass(type.toClass());
    }

    public String operationId() {
        return route.operation().isEmpty() ? StringUtils.uncapitalize(type.getSimpleName()) : route.operation();
    }

    @Nullable
    LocksInitiative initiativeLock() {
        LocksInitiative own = type.getAnnotation(LocksInitiative.class);
        return own == null ? AopUtils.getTargetClass(subjects).getAnnotation(LocksInitiative.class) : own;
    }

    /** The GET route that sends the ETag of a {@link Versioned} command. */
    String tagSource() {
        ETagSource source = type.getAnnotation(ETagSource.class);
        return source == null ? api.path() : source.value();
    }

    @SuppressWarnings("unchecked")
    @Nullable
    Object state(S subject) {
        return ((Versioned<S>) command).state(subject);
    }

    /** Lets the outline of the API response commit with the effect, for retries. Returns the result. */
    public R announce(R result) {
        Idempotency.willRespond(route.status(), command.location(result), result);
        return result;
    }

    /** The page to return to, without a flash message. */
    public Redirect back(S subject, Target target) {
        return new Redirect(route.back().isEmpty() ? subjects.page(subject) : target.expand(route.back()), Map.of());
    }

    /** Where the browser goes after success. */
    public Redirect redirect(S subject, R result, Target target) {
        Redirect back = back(subject, target);
        return command.redirect(subject, result, route.notice().isEmpty() ? back : back.notice(route.notice()));
    }

    /** The API response after success. Nothing changes any more, so repeated reads are cached as on a page. */
    ResponseEntity<Object> response(R result, Target target) {
        ResponseEntity.BodyBuilder response = ResponseEntity.status(route.status());
        String location = command.location(result);
        if (location != null) {
            response.location(URI.create(location));
        }
        return responseType == null
                ? response.build()
                : response.body(
                        RequestCache.during(() -> view.apply(result == None.NONE ? subjects.find(target) : result)));
    }
}

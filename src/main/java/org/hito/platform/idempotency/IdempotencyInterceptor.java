package org.hito.platform.idempotency;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.PersonPrincipal;
import org.hito.platform.RequestPaths;
import org.hito.platform.Secret;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Checks the idempotency key of a POST after authentication and access checks, and answers a repeated request with the
 * stored response.
 */
@Component
class IdempotencyInterceptor implements HandlerInterceptor, HandlerExceptionResolver, Ordered {

    /** Leaves the normal handling of a request. */
    private static final class Replay extends RuntimeException {

        private final transient StoredResponse response;

        Replay(StoredResponse response) {
            super(null, null, false, false);
            this.response = response;
        }
    }

    @Component
    record Registration(IdempotencyInterceptor interceptor) implements WebMvcConfigurer {
        @Override
        public void addInterceptors(InterceptorRegistry registry) {
            registry.addInterceptor(interceptor).order(Ordered.LOWEST_PRECEDENCE - 1);
        }
    }

    private final IdempotentRequests requests;
    private final HandlerTraits traits;

    IdempotencyInterceptor(IdempotentRequests requests, HandlerTraits traits) {
        this.requests = requests;
        this.traits = traits;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        if (!request.getMethod().equals("POST")
                || request.getDispatcherType() != DispatcherType.REQUEST
                || !(handler instanceof HandlerMethod method)) {
            return true;
        }
        boolean page = isPage(request);
        String key = page ? request.getParameter(Idempotency.FIELD) : request.getHeader(Idempotency.HEADER);
        if (key == null || (page && traits.alwaysRuns(method))) {
            return true;
        }
        if (key.isBlank() || key.length() > Idempotency.MAX_KEY_LENGTH) {
            throw new BadInput("problem.bad-idempotency-key", Idempotency.MAX_KEY_LENGTH);
        }
        RequestContent content = new RequestContent(request);
        Set<String> secrets = secretFields(method);
        String fingerprint = content.fingerprint(key, page ? Set.of() : secrets);
        Consumer<String> begin = caller -> {
            IdempotentRequest keyed = new IdempotentRequest(caller, key, RequestPaths.of(request), fingerprint, page);
            keyed.secretInput = page && !secrets.isEmpty();
            request.setAttribute(IdempotentRequest.ATTRIBUTE, keyed);
            requests.begin(keyed).ifPresent(earlier -> {
                keyed.finished = true;
                throw new Replay(earlier);
            });
        };
        if (method.hasMethodAnnotation(AuthenticatesCaller.class)) {
            Idempotency.Deferred deferred = person -> begin.accept(person.toString());
            request.setAttribute(Idempotency.Deferred.ATTRIBUTE, deferred);
        } else {
            begin.accept((page ? "page:" : "") + caller(request, content));
        }
        return true;
    }

    private static boolean isPage(HttpServletRequest request) {
        return !String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE))
                .startsWith("/api/");
    }

    private static String caller(HttpServletRequest request, RequestContent content) {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        return authentication != null && authentication.getPrincipal() instanceof PersonPrincipal person
                ? person.personId() + (authentication.getDetails() instanceof KeyNamespace it ? it.keyNamespace() : "")
                : content.linkToken().map(DigestUtils::sha256Hex).orElseGet(request::getRemoteAddr);
    }

    private Set<String> secretFields(HandlerMethod handler) {
        Set<String> names = new HashSet<>();
        for (MethodParameter input : traits.inputs(handler)) {
            if (input.hasParameterAnnotation(Secret.class)) {
                names.add(input.getParameter().getName());
            } else if (input.getParameterType().isRecord()) {
                Arrays.stream(input.getParameterType().getRecordComponents())
                        .filter(it -> it.isAnnotationPresent(Secret.class))
                        .forEach(it -> names.add(it.getName()));
            }
        }
        return names;
    }

    /** Handles pages, and API responses that {@link ApiReplays} has not stored: errors and those without a body. */
    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable ModelAndView view) {
        IdempotentRequest keyed = IdempotentRequest.current();
        if (keyed == null) {
            return;
        }
        Optional<StoredResponse> success = response.getStatus() >= HttpStatus.BAD_REQUEST.value()
                ? Optional.empty()
                : keyed.page
                        ? PageReplays.capture(keyed, request, view)
                        : Optional.of(new StoredResponse(response.getStatus(), null, null, true));
        if (success.isPresent()) {
            requests.succeeded(keyed, success.get());
            return;
        }
        requests.failed(keyed, true).filter(it -> !response.isCommitted()).ifPresent(earlier -> {
            throw new Replay(earlier);
        });
    }

    /** Sees exceptions before they are logged as rejections. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception failure) {
        return earlierResponse(failure)
                .map(it -> isPage(request) ? PageReplays.replay(it, request) : ApiReplays.replay(it, request, response))
                .orElse(null);
    }

    private Optional<StoredResponse> earlierResponse(Exception failure) {
        if (failure instanceof Replay replay) {
            return Optional.of(replay.response);
        }
        IdempotentRequest keyed = IdempotentRequest.current();
        if (keyed == null) {
            return Optional.empty();
        }
        if (failure instanceof DataAccessResourceFailureException
                || failure instanceof CannotCreateTransactionException
                || failure instanceof TransactionSystemException) {
            // Asking an unreachable database again would only delay the error.
            keyed.finished = true;
            return Optional.empty();
        }
        return requests.failed(
                keyed,
                failure instanceof ProblemException problem && problem.status().is4xxClientError());
    }
}

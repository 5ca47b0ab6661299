package org.hito.identity.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenHolder;
import org.hito.identity.TokenScope;
import org.hito.identity.token.Tokens;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.rejection.ProblemRenderer;
import org.hito.platform.servlet.UserLogContext;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Authenticates an API request by its token and enforces the token's scope, before anything reads the body. A request without
 * a valid token stays anonymous.
 */
class TokenFilter extends OncePerRequestFilter {

    /** Here a READ token also works as the password of HTTP Basic, which Excel and Power BI can store safely. */
    static final RequestMatcher TABLES = PathPatternRequestMatcher.pathPattern("/api/tables/**");

    /** Here a WORKER token does, because Camunda's Spring starter sends nothing else. */
    private static final RequestMatcher ENGINE = PathPatternRequestMatcher.pathPattern("/api/engine/**");

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");
    private static final String BEARER = "Bearer ";

    private final Tokens tokens;
    private final ProblemRenderer problemRenderer;

    TokenFilter(Tokens tokens, ProblemRenderer problemRenderer) {
        this.tokens = tokens;
        this.problemRenderer = problemRenderer;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<TokenHolder> holder = holder(request);
        holder.ifPresent(TokenFilter::authenticate);
        Optional<ProblemException> denial =
                holder.flatMap(it -> permission(it, request).denial());
        if (denial.isPresent()) {
            problemRenderer.send(denial.get(), request, response);
        } else {
            chain.doFilter(request, response);
        }
    }

    private Optional<TokenHolder> holder(HttpServletRequest request) {
        String header = request.getHeader(HttpHeaders.AUTHORIZATION);
        if (header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return tokens.holder(header.substring(BEARER.length()).strip());
        }
        return BasicCredentials.parse(header)
                .filter(it -> TABLES.matches(request) || ENGINE.matches(request))
                .flatMap(it -> tokens.holder(it.password().strip()))
                .filter(it -> it.grant().scope() == (TABLES.matches(request) ? TokenScope.READ : TokenScope.WORKER));
    }

    private static Permission permission(TokenHolder holder, HttpServletRequest request) {
        TokenScope scope = holder.grant().scope();
        List<TokenArea> areas = holder.grant().areas();
        return scope.permission(holder.person())
                .unless(
                        scope == TokenScope.READ && !SAFE_METHODS.contains(request.getMethod()),
                        () -> new NotAllowed("problem.token-reads-only"))
                .unless(
                        scope == TokenScope.WORKER && !ENGINE.matches(request),
                        () -> new NotAllowed("problem.token-works-only"))
                .unless(
                        areas != null && !TokenArea.covers(areas, request),
                        () -> new NotAllowed("problem.token-area", String.valueOf(areas)));
    }

    private static void authenticate(TokenHolder holder) {
        PersonAuthentication authentication =
                PersonAuthentication.forRequest(holder.person(), holder.grant().id());
        authentication.setDetails(holder.grant());
        SecurityContext context = SecurityContextHolder.createEmptyContext();
        context.setAuthentication(authentication);
        SecurityContextHolder.setContext(context);
        UserLogContext.put(holder.person().username());
    }
}

package org.hito.identity.web;

import org.hito.identity.People;
import org.hito.identity.password.SignInLinks;
import org.hito.identity.token.Tokens;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.NotSignedIn;
import org.hito.platform.rejection.ProblemRenderer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.ProviderNotFoundException;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.csrf.CsrfTokenRepository;
import org.springframework.security.web.csrf.XorCsrfTokenRequestAttributeHandler;
import org.springframework.security.web.savedrequest.NullRequestCache;
import org.springframework.security.web.util.matcher.AndRequestMatcher;

/**
 * The Spring Security filter chains, in matching order: public paths, the REST API with tokens, and pages with sessions. A
 * chain only authenticates; permissions are checked behind it.
 */
@Configuration(proxyBeanMethods = false)
class SecurityChains {

    private static final String[] OPEN = {
        // the secret in the URL identifies the action
        "/progress/*",
        // the secret in the URL identifies the question
        "/firms/*",
        "/firms/*/stop",
        // the secret in the URL identifies the consent
        "/consents/*",
        "/consents/*/stop",
        "/assets/**",
        "/favicon.ico",
        "/actuator/health",
        "/actuator/health/**",
        "/v3/api-docs",
        "/v3/api-docs/**",
        "/v3/api-docs.yaml",
        "/swagger-ui.html",
        "/api-docs",
        // the secret in the URL identifies the calendar's owner
        "/calendar/personal/*",
        // content approved for publication
        "/public",
        "/public/**"
    };

    /** Disables all other authentication. Only the sign-in page and {@code POST /api/tokens} accept usernames and passwords. */
    @Bean
    AuthenticationManager noOtherWayIn() {
        return authentication -> {
            throw new ProviderNotFoundException("People sign in by page or token");
        };
    }

    @Bean
    SecurityContextRepository securityContextRepository() {
        return new HttpSessionSecurityContextRepository();
    }

    /** Stores the CSRF token in a cookie, so that showing a form to an anonymous user creates no session. */
    @Bean
    CsrfTokenRepository csrfTokenRepository() {
        CookieCsrfTokenRepository tokens = new CookieCsrfTokenRepository();
        tokens.setCookieName("csrf");
        tokens.setHeaderName("X-CSRF-TOKEN");
        tokens.setCookieCustomizer(cookie -> cookie.sameSite("Lax").httpOnly(true));
        return tokens;
    }

    @Bean
    @Order(0)
    SecurityFilterChain apiPage(HttpSecurity http) {
        return stateless(http.securityMatcher("/swagger-ui/**"))
                .headers(SecurityHeaders::writeForApiPage)
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .build();
    }

    @Bean
    @Order(1)
    SecurityFilterChain openToAll(HttpSecurity http) {
        return stateless(http.securityMatcher(OPEN))
                .headers(SecurityHeaders::write)
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .build();
    }

    @Bean
    @Order(2)
    SecurityFilterChain api(
            HttpSecurity http, Tokens tokens, ControllerPathMatcher known, ProblemRenderer problemRenderer) {
        return stateless(http.securityMatcher("/api", "/api/**"))
                .headers(SecurityHeaders::write)
                .addFilterBefore(new TokenFilter(tokens, problemRenderer), AnonymousAuthenticationFilter.class)
                .authorizeHttpRequests(requests -> requests.requestMatchers(
                                org.springframework.http.HttpMethod.POST,
                                "/api/tokens",
                                "/api/first-administrator",
                                "/api/new-password",
                                "/api/new-password/decline",
                                "/api/forgotten-password",
                                "/api/invitations/taken-up")
                        .permitAll()
                        .anyRequest()
                        .authenticated())
                .exceptionHandling(refusals -> refusals.authenticationEntryPoint((request, response, refusal) -> {
                            if (!known.matches(request)) {
                                problemRenderer.send(new NotFound("problem.not-found"), request, response);
                                return;
                            }
                            if (TokenFilter.TABLES.matches(request)) {
                                problemRenderer.send(
                                        new NotSignedIn("problem.read-token-needed", BasicCredentials.CHALLENGE),
                                        request,
                                        response);
                                return;
                            }
                            response.setHeader("WWW-Authenticate", "Bearer realm=\"hito\"");
                            problemRenderer.send(refusal, request, response);
                        })
                        .accessDeniedHandler(
                                (request, response, refusal) -> problemRenderer.send(refusal, request, response)))
                .build();
    }

    @Bean
    @Order(3)
    SecurityFilterChain pages(
            HttpSecurity http,
            People people,
            ControllerPathMatcher known,
            ProblemRenderer problemRenderer,
            SecurityContextRepository contexts,
            CsrfTokenRepository csrfTokens) {
        XorCsrfTokenRequestAttributeHandler masked = new XorCsrfTokenRequestAttributeHandler();
        // Load the token eagerly: when the form is rendered, the headers may already have been sent.
        masked.setCsrfRequestAttributeName(null);
        return http.headers(SecurityHeaders::write)
                .securityContext(context -> context.securityContextRepository(contexts))
                .requestCache(cache -> cache.requestCache(new NullRequestCache()))
                .formLogin(AbstractHttpConfigurer::disable)
                .httpBasic(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .csrf(csrf -> csrf.csrfTokenRepository(csrfTokens)
                        .csrfTokenRequestHandler(masked)
                        .requireCsrfProtectionMatcher(new AndRequestMatcher(CsrfFilter.DEFAULT_CSRF_MATCHER, known)))
                .addFilterBefore(new FreshPersonFilter(people), AnonymousAuthenticationFilter.class)
                .authorizeHttpRequests(requests -> requests.dispatcherTypeMatchers(jakarta.servlet.DispatcherType.ERROR)
                        .permitAll()
                        .requestMatchers(
                                "/sign-in",
                                "/sign-in/demo",
                                SignInLinks.PATH,
                                SignInLinks.PATH + "/confirm",
                                Sessions.SECOND_STEP,
                                "/sign-in/with/**",
                                "/login/oauth2/code/*",
                                "/first-administrator",
                                "/new-password",
                                "/new-password/decline",
                                "/forgotten-password",
                                "/invitation",
                                "/error")
                        .permitAll()
                        .anyRequest()
                        .access((person, asked) -> new AuthorizationDecision(
                                person.get() instanceof PersonAuthentication || !known.matches(asked.getRequest()))))
                .exceptionHandling(refusals -> refusals.authenticationEntryPoint(new SignInEntryPoint(problemRenderer))
                        .accessDeniedHandler(
                                (request, response, refusal) -> problemRenderer.send(refusal, request, response)))
                .build();
    }

    private static HttpSecurity stateless(HttpSecurity http) {
        return http.sessionManagement(session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .requestCache(AbstractHttpConfigurer::disable)
                .csrf(AbstractHttpConfigurer::disable)
                .formLogin(AbstractHttpConfigurer::disable)
                .httpBasic(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable);
    }
}

package org.hito.platform.servlet;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.hito.platform.Secret;
import org.hito.platform.text.InvisibleCharacters;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Cleans the text that a page posts to a hand-written controller, so that no controller has to. Generated command handlers
 * clean their own input. {@link Secret} and {@link Verbatim} parameters stay as they are. So do the parameters that start
 * with an underscore, which belong to the page, and all that the security filters read.
 */
@Component
class CleanParameters extends OncePerRequestFilter implements HandlerInterceptor, WebMvcConfigurer {

    /** The names that stay as they are. It is set once the handler is known, and nothing is cleaned before. */
    private static final String VERBATIM = CleanParameters.class.getName();

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getMethod().equals("POST");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        chain.doFilter(new CleanRequest(request), response);
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // after ParameterValueValidator, which rejects NUL
        registry.addInterceptor(this).order(-1);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getMethod().equals("POST")
                && handler instanceof HandlerMethod method
                && !(method.getBean() instanceof HandlerParameters.Declared)) {
            request.setAttribute(VERBATIM, HandlerParameters.verbatim(method));
        }
        return true;
    }

    private static final class CleanRequest extends HttpServletRequestWrapper {

        CleanRequest(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable String getParameter(String name) {
            return clean(name, super.getParameter(name));
        }

        @Override
        public String @Nullable [] getParameterValues(String name) {
            String[] values = super.getParameterValues(name);
            return values == null ? null : cleanAll(name, values);
        }

        @Override
        public Map<String, String[]> getParameterMap() {
            Map<String, String[]> all = new LinkedHashMap<>(super.getParameterMap());
            all.replaceAll(this::cleanAll);
            return all;
        }

        private String[] cleanAll(String name, String[] values) {
            return Arrays.stream(values).map(it -> clean(name, it)).toArray(String[]::new);
        }

        private @Nullable String clean(String name, @Nullable String value) {
            boolean cleaned =
                    getAttribute(VERBATIM) instanceof Set<?> names && !names.contains(name) && !name.startsWith("_");
            return cleaned && value != null ? InvisibleCharacters.clean(value) : value;
        }
    }
}

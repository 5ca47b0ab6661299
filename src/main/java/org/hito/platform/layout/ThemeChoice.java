package org.hito.platform.layout;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.util.WebUtils;

/**
 * Stores the light or dark theme in a cookie when a page is requested with {@code ?theme=}. Without the cookie, the system
 * preference applies.
 */
class ThemeChoice implements HandlerInterceptor {
    private static final String NAME = "theme";
    private static final Set<String> THEMES = Set.of("light", "dark");

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        String requested = request.getParameter(NAME);
        if (requested != null && THEMES.contains(requested)) {
            Cookie cookie = new Cookie(NAME, requested);
            cookie.setPath("/");
            cookie.setMaxAge((int) Duration.ofDays(365).toSeconds());
            cookie.setAttribute("SameSite", "Lax");
            response.addCookie(cookie);
            request.setAttribute(ThemeChoice.class.getName(), requested);
        }
        return true;
    }

    static @Nullable String of(HttpServletRequest request) {
        if (request.getAttribute(ThemeChoice.class.getName()) instanceof String requested) {
            return requested;
        }
        Cookie cookie = WebUtils.getCookie(request, NAME);
        return cookie != null && THEMES.contains(cookie.getValue()) ? cookie.getValue() : null;
    }
}

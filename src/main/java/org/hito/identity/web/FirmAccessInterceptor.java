package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.command.CommandHandler;
import org.hito.identity.OpenToFirms;
import org.hito.identity.People;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestPaths;
import org.hito.platform.problem.NotFound;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Restricts firm accounts to handlers marked {@link OpenToFirms}. Their start page is their firm's page. */
@Component
class FirmAccessInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final String START = "/firm";

    private final CurrentUser currentUser;
    private final People people;

    FirmAccessInterceptor(CurrentUser currentUser, People people) {
        this.currentUser = currentUser;
        this.people = people;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).order(Ordered.HIGHEST_PRECEDENCE);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        if (!(handler instanceof HandlerMethod method) || isOpen(method) || !isFirmAccount()) {
            return true;
        }
        if (RequestPaths.of(request).equals(ReturnPath.HOME) && HttpMethod.GET.matches(request.getMethod())) {
            response.sendRedirect(request.getContextPath() + START);
            return false;
        }
        throw new NotFound("problem.not-found");
    }

    private boolean isFirmAccount() {
        return currentUser.get().kind() == ActingUser.Kind.PERSON
                && people.current().organisation() != null;
    }

    private static boolean isOpen(HandlerMethod method) {
        return method.hasMethodAnnotation(OpenToFirms.class)
                || AnnotatedElementUtils.hasAnnotation(CommandHandler.declaringType(method), OpenToFirms.class)
                || ErrorController.class.isAssignableFrom(method.getBeanType());
    }
}

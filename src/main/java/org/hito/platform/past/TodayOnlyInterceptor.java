package org.hito.platform.past;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Set;
import org.hito.platform.RequestPaths;
import org.hito.platform.layout.AsOfPaths;
import org.hito.platform.layout.PageLayout;
import org.hito.platform.problem.BadInput;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Prevents current data from being mistaken for past data. If a handler does not support {@code ?at=}, its page says so; a
 * response that cannot show such a message is rejected.
 */
@Component
class TodayOnlyInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final Set<Class<?>> PAGES = Set.of(String.class, ModelAndView.class);

    private final AsOfParameter asOfParameter;
    private final AsOfPaths asOf;

    TodayOnlyInterceptor(AsOfParameter asOfParameter, AsOfPaths asOf) {
        this.asOfParameter = asOfParameter;
        this.asOf = asOf;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        String path = RequestPaths.of(request);
        if (handler instanceof HandlerMethod method
                && !ErrorController.class.isAssignableFrom(method.getBeanType())
                && AsOfParameter.isPresent(request)
                && !asOf.isAsOf(path)
                && !asOf.isTimeless(path)) {
            asOfParameter.past(request).ifPresent(requested -> {
                if (!isPage(method)) {
                    throw new BadInput("problem.past-of-list");
                }
                request.setAttribute(PageLayout.NOT_SHOWN, requested);
            });
        }
        return true;
    }

    private static boolean isPage(HandlerMethod method) {
        return PAGES.contains(method.getMethod().getReturnType())
                && !method.hasMethodAnnotation(ResponseBody.class)
                && !AnnotatedElementUtils.hasAnnotation(method.getBeanType(), ResponseBody.class);
    }
}

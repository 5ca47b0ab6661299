package org.hito.platform.servlet;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.download.ListExport;
import org.hito.platform.lock.HeavyRead;
import org.hito.platform.lock.HeavyReads;
import org.hito.platform.lock.Permits;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Queues exports, and the handlers that are marked {@link HeavyRead}, before they take a connection. */
@Component
class HeavyReadInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final String ADMISSION = HeavyReadInterceptor.class.getName();

    private final HeavyReads queue;

    HeavyReadInterceptor(HeavyReads queue) {
        this.queue = queue;
    }

    /** A request that is refused or over its rate limit does not queue. */
    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).order(Ordered.LOWEST_PRECEDENCE);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getDispatcherType() == DispatcherType.REQUEST
                && handler instanceof HandlerMethod method
                && (isHeavy(method) || ListExport.isRequested(request))) {
            request.setAttribute(ADMISSION, queue.enter());
        }
        return true;
    }

    private static boolean isHeavy(HandlerMethod method) {
        return method.hasMethodAnnotation(ExpensiveExport.class)
                || method.hasMethodAnnotation(HeavyRead.class)
                || method.getBeanType().isAnnotationPresent(HeavyRead.class);
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
        if (request.getAttribute(ADMISSION) instanceof Permits.Permit admission) {
            request.removeAttribute(ADMISSION);
            admission.close();
        }
    }
}

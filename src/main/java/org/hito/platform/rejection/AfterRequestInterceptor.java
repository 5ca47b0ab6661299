package org.hito.platform.rejection;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.platform.AfterRequest;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Writes the audit entries that were deferred to the end of a request: errors that a controller caught and showed on
 * its own page, and entries that the transaction's rollback would have removed.
 */
@Component
class AfterRequestInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final Logger LOG = LoggerFactory.getLogger(AfterRequestInterceptor.class);

    private final RejectionRecorder recorder;

    AfterRequestInterceptor(@Lazy RejectionRecorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
        RequestAttributes ended = new ServletRequestAttributes(request);
        AfterRequest.takeRejection(ended).ifPresent(it -> recorder.record(Problem.of(it), request));
        for (Runnable work : AfterRequest.takeWork(ended)) {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.error(
                        "Work that was deferred to the end of the request {} {} failed",
                        request.getMethod(),
                        RequestPaths.of(request),
                        e);
            }
        }
    }
}

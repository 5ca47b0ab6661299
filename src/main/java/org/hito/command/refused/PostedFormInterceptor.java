package org.hito.command.refused;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.platform.RequestPaths;
import org.hito.platform.idempotency.HandlerTraits;
import org.hito.platform.rejection.UnsentForm;
import org.hito.platform.servlet.HandlerParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpStatus;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;

/** Passes the input of a refused form on to the page that reports the refusal. A password or a secret ballot is never kept. */
final class PostedFormInterceptor implements HandlerInterceptor {

    private static final String POSTED = PostedForm.class.getName();

    /** The flash attribute for the page after a redirect. The layout shows its texts if that page lacks the form. */
    static final String REDIRECTED = "refusedForm";

    /** The request attribute for a page that the controller shows again. */
    static final String REDISPLAYED = "redisplayedForm";

    /** A conflict is not among them, because its page shows merged values. */
    private static final Set<Integer> INVALID_INPUT =
            Set.of(HttpStatus.BAD_REQUEST.value(), HttpStatus.UNPROCESSABLE_CONTENT.value());

    private final HandlerTraits traits;

    PostedFormInterceptor(HandlerTraits traits) {
        this.traits = traits;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getMethod().equals("POST")
                && request.getDispatcherType() == DispatcherType.REQUEST
                && request.getParameter(UnsentForm.SECRET_MARK) == null
                && handler instanceof HandlerMethod method
                && traits.inputs(method).stream().noneMatch(PostedFormInterceptor::hasSecret)) {
            request.setAttribute(POSTED, read(request));
        }
        return true;
    }

    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable ModelAndView view) {
        if (view == null || isCamundaForm(request) || !(request.getAttribute(POSTED) instanceof PostedForm posted)) {
            return;
        }
        FlashMap flash = RequestContextUtils.getOutputFlashMap(request);
        int status = view.getStatus() == null
                ? response.getStatus()
                : view.getStatus().value();
        if ("bad".equals(flash.get("noticeTone"))) {
            flash.put(REDIRECTED, posted);
        } else if (INVALID_INPUT.contains(status)) {
            request.setAttribute(REDISPLAYED, posted);
        }
    }

    /** Such a form shows its own input again. */
    private static boolean isCamundaForm(HttpServletRequest request) {
        return request.getParameter("_action") != null;
    }

    private static boolean hasSecret(MethodParameter input) {
        Class<?> type = input.getParameterType();
        return HandlerParameters.isVerbatim(input.getParameter())
                || (type.isRecord() && Stream.of(type.getRecordComponents()).anyMatch(HandlerParameters::isVerbatim));
    }

    private static PostedForm read(HttpServletRequest request) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, sent) -> {
            if (!name.startsWith("_")) {
                values.put(name, List.of(sent));
            }
        });
        return new PostedForm(RequestPaths.of(request), values);
    }
}

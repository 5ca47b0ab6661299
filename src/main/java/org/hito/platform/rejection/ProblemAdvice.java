package org.hito.platform.rejection;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.ModelAndView;

/** The global exception handler for all controllers, and for paths that have no handler. */
@ControllerAdvice
class ProblemAdvice {

    private final ProblemRenderer problemRenderer;

    ProblemAdvice(ProblemRenderer problemRenderer) {
        this.problemRenderer = problemRenderer;
    }

    @ExceptionHandler(Throwable.class)
    @Nullable
    ModelAndView refuse(Throwable failure, HttpServletRequest request, HttpServletResponse response) throws Exception {
        return problemRenderer.render(failure, request, response);
    }
}

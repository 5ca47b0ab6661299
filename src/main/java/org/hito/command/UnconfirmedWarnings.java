package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.core.annotation.Order;
import org.springframework.http.server.PathContainer;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.util.pattern.PathPatternParser;

/** Rolls back a page's request if the user has not yet confirmed its {@link PlausibilityWarnings}, and shows them for confirmation. */
public final class UnconfirmedWarnings extends RuntimeException {

    /** The parameter that repeats the text of each doubt that the user has read. */
    private static final String WARNED = "_warned";

    private final transient Confirmation question;

    private UnconfirmedWarnings(Confirmation question) {
        this.question = question;
    }

    /** Whether the input confirms every doubt of the current request. */
    public static boolean areConfirmed(Map<String, List<String>> input) {
        return input.getOrDefault(WARNED, List.of()).containsAll(texts());
    }

    /** The texts to show. The page sends each of them back as {@code _warned}. */
    public static List<String> texts() {
        return PlausibilityWarnings.raised().stream().map(ApiWarning::text).toList();
    }

    /** Asks if the current request was sent to the command's page. Call it in the transaction, after the effect. */
    static <S> void ask(CommandDefinition<S, ?> command, S subject, Target target) {
        Route page = command.page();
        if (PlausibilityWarnings.raised().isEmpty()
                || page == null
                || !command.route().transactional()
                || !(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)) {
            return;
        }
        HttpServletRequest request = current.getRequest();
        String path = request.getRequestURI().substring(request.getContextPath().length());
        Map<String, List<String>> input = Target.of(request).parameters();
        if (PathPatternParser.defaultInstance.parse(page.path()).matches(PathContainer.parsePath(path))
                && !areConfirmed(input)) {
            input.put(WARNED, texts());
            throw new UnconfirmedWarnings(new Confirmation(
                    "inbox.start-form.anyway",
                    command.subjects().title(subject),
                    path,
                    command.back(subject, target).path(),
                    input));
        }
    }

    @ControllerAdvice
    @Order(0)
    static class Handler {

        @ExceptionHandler
        ModelAndView show(UnconfirmedWarnings open) {
            return new ModelAndView(
                    Confirmation.VIEW, Map.of(Confirmation.ATTRIBUTE, open.question, "doubts", texts()));
        }
    }
}

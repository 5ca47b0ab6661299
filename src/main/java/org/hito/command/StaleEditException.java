package org.hito.command;

import java.util.List;
import java.util.Map;
import org.hito.form.FormValue;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.ModelAndView;

/**
 * Thrown when a hand-written edit form is submitted after another user has changed the record. It rolls back the request and
 * shows the conflict page.
 */
final class StaleEditException extends RuntimeException {

    /**
     * @param typed the user's own changes
     * @param input the merged parameters, which the page's button sends to the same path again
     */
    public record Page(
            EditConflict conflict, List<FormValue> typed, Map<String, List<String>> input, String path, String back) {}

    private final transient Page page;

    StaleEditException(Page page) {
        this.page = page;
    }

    @ControllerAdvice
    @Order(0)
    static class Handler {

        @ExceptionHandler
        ModelAndView show(StaleEditException stale) {
            return new ModelAndView("form/stale-edit", Map.of("stale", stale.page), HttpStatus.CONFLICT);
        }
    }
}

package org.hito.platform.servlet;

import java.beans.PropertyEditorSupport;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;

/** Reads date parameters as ISO dates. {@link ParameterValueValidator} checks their years. */
@ControllerAdvice
class DateParameters {

    @InitBinder
    void isoDates(WebDataBinder binder) {
        binder.registerCustomEditor(LocalDate.class, new PropertyEditorSupport() {
            @Override
            public void setAsText(String text) {
                setValue(text.isBlank() ? null : parse(text.strip()));
            }
        });
    }

    /** Spring answers an {@link IllegalArgumentException} with a message that names the parameter. */
    private static LocalDate parse(String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException noDate) {
            throw new IllegalArgumentException("Not an ISO date", noDate);
        }
    }
}

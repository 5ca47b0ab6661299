package org.hito.platform.web;

import java.beans.PropertyEditorSupport;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;

/**
 * Rejects a date parameter whose year has more than four digits or a sign. Java parses such years, but the next day or the database
 * overflows.
 */
@ControllerAdvice
class DateParameters {

    @InitBinder
    void fourDigitYears(WebDataBinder binder) {
        binder.registerCustomEditor(LocalDate.class, new PropertyEditorSupport() {
            @Override
            public void setAsText(String text) {
                setValue(text.isBlank() ? null : parse(text.strip()));
            }
        });
    }

    /** Spring answers an {@link IllegalArgumentException} with a message that names the parameter. */
    private static LocalDate parse(String text) {
        LocalDate day;
        try {
            day = LocalDate.parse(text);
        } catch (DateTimeParseException noDate) {
            throw new IllegalArgumentException("Not an ISO date", noDate);
        }
        if (day.getYear() < 1 || day.getYear() > 9999) {
            throw new IllegalArgumentException("The year is not between 1 and 9999");
        }
        return day;
    }
}

package org.hito.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.InvalidData;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Starts the validation of a command's input, and rejects invalid input with translated messages. */
@Component
public class InputChecks {

    private final MessageSource messages;
    private final CommunityCalendar calendar;
    private final DateRule dates;

    InputChecks(MessageSource messages, CommunityCalendar calendar, DateRule dates) {
        this.messages = messages;
        this.calendar = calendar;
        this.dates = dates;
    }

    /**
     * Normalises the text of an input record, and rejects forbidden characters and impossible dates. Every command's input
     * passes here.
     */
    @SuppressWarnings("unchecked")
    public <I> I checked(String name, I input) {
        List<FieldError> errors = new ArrayList<>();
        I checked = (I) InputValues.checked(input, dates, errors);
        reject(name, errors);
        return checked;
    }

    /** For input that is validated outside a command, such as that of a preview. */
    public InputCheck start(String name, Object input) {
        return start(name, input, Permission.granted());
    }

    InputCheck start(String name, Object input, Permission precondition) {
        InputCheck check = new InputCheck(calendar, dates, errors -> {
            reject(name, errors);
            precondition.require();
        });
        Map<String, @Nullable Object> unknown = input instanceof ExtraKeys extra ? extra.others() : null;
        if (unknown != null) {
            unknown.keySet().stream().sorted().forEach(key -> check.add(FieldError.of(key, "unknown")));
        }
        return check;
    }

    /** Throws {@link FormInvalid} if there are errors in the input of the named form or command. */
    public void reject(String name, List<FieldError> errors) {
        if (errors.isEmpty()) {
            return;
        }
        Locale locale = LocaleContextHolder.getLocale();
        FormInvalid invalid = new FormInvalid(
                name,
                List.copyOf(errors),
                errors.stream()
                        .map(it -> new InvalidData.Error(it.field(), it.code(), it.message(messages, locale)))
                        .toList());
        // Most pages show the errors beside the fields, so the error handler that logs rejections never sees them.
        AfterRequest.rememberRejection(invalid);
        throw invalid;
    }
}

package org.hito.platform;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Collects warnings about implausible values that the current request has stored. A form page rolls the request back and
 * asks the user to confirm them. The API accepts the request and lists them as {@code warnings}. Outside a request they are
 * dropped.
 */
@Component
public class PlausibilityWarnings {

    private static final String ATTRIBUTE = PlausibilityWarnings.class.getName();

    private final MessageSource messages;

    PlausibilityWarnings(MessageSource messages) {
        this.messages = messages;
    }

    /**
     * Reports a doubt. Its text is {@code doubt.<code>}, and must be the same when the same input is sent again.
     *
     * @param code a permanent constant
     */
    public void raise(String code, Object... arguments) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            String text = messages.getMessage("doubt." + code, arguments, LocaleContextHolder.getLocale());
            List<ApiWarning> all = Stream.concat(raised().stream(), Stream.of(new ApiWarning(code, text)))
                    .distinct()
                    .toList();
            request.setAttribute(ATTRIBUTE, all, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** The doubts of the current request so far. */
    @SuppressWarnings("unchecked")
    public static List<ApiWarning> raised() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        Object all = request == null ? null : request.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST);
        return all == null ? List.of() : (List<ApiWarning>) all;
    }

    /** Returns the doubts so far and forgets them, so that a request with many records can report them for each one. */
    public static List<ApiWarning> take() {
        List<ApiWarning> all = raised();
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            request.removeAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST);
        }
        return all;
    }
}

package org.hito.platform.problem;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Collects warnings about implausible values that the current request has stored. A form page rolls the request back and
 * asks the user to confirm them. The API lists them as {@code warnings}, and asks only for the codes of
 * {@link ConfirmationRequired}. Outside a request they are dropped.
 */
@Component
public class PlausibilityWarnings {

    private static final String ATTRIBUTE = PlausibilityWarnings.class.getName();
    private static final String COMMIT_CHECK = CommitCheck.class.getName();

    /** Rolls back the transaction that raised a warning, unless the warning was confirmed or {@link #take taken}. */
    private record CommitCheck(List<String> confirmed) implements TransactionSynchronization {

        @Override
        public void beforeCommit(boolean readOnly) {
            if (!readOnly) {
                ConfirmationRequired.unlessConfirmed(raised(), confirmed);
            }
        }
    }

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
        if (RequestContextHolder.getRequestAttributes() != null) {
            add(new ApiWarning(code, messages.getMessage("doubt." + code, arguments, LocaleContextHolder.getLocale())));
        }
    }

    /** Reports a doubt that has its text already. */
    public static void add(ApiWarning warning) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request == null) {
            return;
        }
        List<ApiWarning> all =
                Stream.concat(raised().stream(), Stream.of(warning)).distinct().toList();
        request.setAttribute(ATTRIBUTE, all, RequestAttributes.SCOPE_REQUEST);
        if (request.getAttribute(COMMIT_CHECK, RequestAttributes.SCOPE_REQUEST) instanceof CommitCheck check
                && TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(check);
        }
    }

    /** Makes the current request fail with {@link ConfirmationRequired} if it raises one of its codes that is not among these. */
    public static void commitOnlyIfConfirmed(List<String> codes) {
        RequestContextHolder.currentRequestAttributes()
                .setAttribute(COMMIT_CHECK, new CommitCheck(codes), RequestAttributes.SCOPE_REQUEST);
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

package org.hito.platform;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Defers work until the request and its transactions have ended. Used for audit entries about rejected requests, which would
 * otherwise be rolled back with the transaction.
 */
public final class AfterRequest {

    private static final String WORK = AfterRequest.class.getName() + ".work";
    private static final String TOLD = AfterRequest.class.getName() + ".told";

    private AfterRequest() {}

    /** Runs the work after the request has ended, or immediately outside a request or transaction. */
    public static void then(Runnable work) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request == null || !TransactionSynchronizationManager.isActualTransactionActive()) {
            work.run();
            return;
        }
        List<Runnable> all = new ArrayList<>(deferredWork(request));
        all.add(work);
        request.setAttribute(WORK, all, RequestAttributes.SCOPE_REQUEST);
    }

    /**
     * Remembers a rejection that a page shows next to the user's input, so that it is logged. Rejections shown on an error
     * page are logged without this call.
     */
    public static void rememberRejection(ProblemException rejection) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null && rejection.countsAsRejection()) {
            request.setAttribute(TOLD, rejection, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** Returns and clears the rejection that this request showed but has not logged yet. */
    public static Optional<ProblemException> takeRejection(RequestAttributes request) {
        return Optional.ofNullable((ProblemException) takeAttribute(request, TOLD));
    }

    /** Returns and clears the deferred work of this request. */
    public static List<Runnable> takeWork(RequestAttributes request) {
        List<Runnable> all = deferredWork(request);
        takeAttribute(request, WORK);
        return all;
    }

    @SuppressWarnings("unchecked")
    private static List<Runnable> deferredWork(RequestAttributes request) {
        Object all = request.getAttribute(WORK, RequestAttributes.SCOPE_REQUEST);
        return all == null ? List.of() : (List<Runnable>) all;
    }

    private static @Nullable Object takeAttribute(RequestAttributes request, String name) {
        Object kept = request.getAttribute(name, RequestAttributes.SCOPE_REQUEST);
        request.removeAttribute(name, RequestAttributes.SCOPE_REQUEST);
        return kept;
    }
}

package org.hito.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.LoadState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Waits until a page is idle: it is loaded, no request is running, and none starts during a short pause. The pause is measured in
 * the page, so it grows while a script is busy. Playwright's own NETWORKIDLE takes half a second for each page.
 */
class Traffic {

    private static final String PAUSE =
            "millis => new Promise(done => requestAnimationFrame(() => setTimeout(done, millis)))";

    /** A script may still start a navigation, and the browser reports that late. */
    private static final int MILLIS_AFTER_ACTION = 100;

    /** A new page only starts requests of its own. This covers the timer with which htmx starts. */
    private static final int MILLIS_AFTER_LOAD = 25;

    private final Page page;
    private final boolean script;
    private final Set<Request> underWay = new HashSet<>();
    private int begun;
    private boolean loaded;

    Traffic(Page page, boolean script) {
        this.page = page;
        this.script = script;
        page.onRequest(request -> {
            begun++;
            underWay.add(request);
        });
        page.onLoad(it -> loaded = true);
        page.onRequestFinished(underWay::remove);
        page.onRequestFailed(underWay::remove);
        // a script does not read the body of an error response, and the browser never reports an unread response as
        // finished
        page.onResponse(response -> {
            if (!response.ok()) {
                underWay.remove(response.request());
            }
        });
        // do not wait for requests that a page sends while it unloads
        page.onFrameNavigated(frame -> underWay.removeIf(request -> !request.isNavigationRequest()));
    }

    /** Runs the action and waits for all that it causes. */
    void perform(Runnable action) {
        loaded = false;
        action.run();
        awaitIdle();
    }

    List<String> pendingRequests() {
        return underWay.stream().map(Request::url).toList();
    }

    void awaitIdle() {
        int before;
        do {
            page.waitForLoadState(LoadState.LOAD);
            page.waitForCondition(underWay::isEmpty);
            before = begun;
        } while (!quiet() || before != begun || !underWay.isEmpty());
    }

    /** Returns false if the browser navigated away meanwhile, for example after a script's confirmation dialog. */
    private boolean quiet() {
        try {
            if (script) {
                page.evaluate(PAUSE, loaded ? MILLIS_AFTER_LOAD : MILLIS_AFTER_ACTION);
            }
            return true;
        } catch (PlaywrightException left) {
            if (String.valueOf(left.getMessage()).contains("Execution context was destroyed")) {
                return false;
            }
            throw left;
        }
    }
}

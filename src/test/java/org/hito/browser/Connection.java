package org.hito.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;

/** The connection of a page to the server. It can hold back or lose what the page posts. */
final class Connection {

    private enum State {
        OPEN,
        HOLDING,
        CUT
    }

    private final Page page;
    private final List<Route> held = new ArrayList<>();
    private State state = State.OPEN;

    Connection(Page page) {
        this.page = page;
        page.route(
                url -> url.contains("/tasks/") || url.contains("/initiatives/") || url.contains("/forms/"),
                this::carry);
        page.route("**/actuator/health/liveness", route -> {
            if (state == State.CUT) {
                route.abort();
            } else {
                route.resume();
            }
        });
    }

    private void carry(Route route) {
        if (state == State.OPEN || !route.request().method().equals("POST")) {
            route.resume();
        } else if (state == State.CUT) {
            route.abort();
        } else if (route.request().isNavigationRequest()) {
            route.resume();
        } else {
            held.add(route);
        }
    }

    /** Runs the action, and returns when a request of the page's script is waiting. Later ones wait too. */
    void holdDuring(Runnable action) {
        state = State.HOLDING;
        action.run();
        page.waitForCondition(() -> !held.isEmpty());
    }

    void cut() {
        state = State.CUT;
    }

    /** Lets new requests through, and delivers those that wait. */
    void restore() {
        List<Route> waiting = List.copyOf(held);
        restoreWithoutAnswers();
        waiting.forEach(Route::resume);
    }

    /** Lets new requests through. Those that wait are never answered. */
    void restoreWithoutAnswers() {
        state = State.OPEN;
        held.clear();
    }
}

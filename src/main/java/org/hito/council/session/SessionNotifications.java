package org.hito.council.session;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.workflow.task.Notices;

/** Sends and withdraws the in-app notifications about a session to its body's members. */
final class SessionNotifications {

    private SessionNotifications() {}

    static void put(Notices notices, Session session, String body, String event) {
        notices.putLatest(
                List.of(
                        Notices.key("chair", session.body()),
                        Notices.key("member", session.body()),
                        Notices.key("substitute", session.body())),
                event,
                Map.of("body", body, "planned", session.planned().toString(), "place", session.place()),
                path(session.id()),
                session.until());
    }

    /** Withdraws the notifications of a session that ends before its scheduled time. */
    static void withdraw(Notices notices, UUID session) {
        notices.withdraw(path(session));
    }

    private static String path(UUID session) {
        return "/sessions/" + session;
    }
}

package org.hito.council.session;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.workflow.task.pending.InAppNotifications;

/** Sends and withdraws the in-app notifications about a session to its body's members. */
public final class SessionNotifications {

    private SessionNotifications() {}

    public static void put(InAppNotifications inAppNotifications, Session session, String body, String event) {
        inAppNotifications.putLatest(
                List.of(
                        InAppNotifications.key("chair", session.body()),
                        InAppNotifications.key("member", session.body()),
                        InAppNotifications.key("substitute", session.body())),
                event,
                Map.of("body", body, "planned", session.planned().toString(), "place", session.place()),
                path(session.id()),
                session.plannedEnd());
    }

    /** Withdraws the notifications of a session that ends before its scheduled time. */
    public static void withdraw(InAppNotifications inAppNotifications, UUID session) {
        inAppNotifications.withdraw(path(session));
    }

    private static String path(UUID session) {
        return "/sessions/" + session;
    }
}

package org.hito.council.session;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.workflow.task.Notices;

/** What the members of a body find in their inboxes about its sessions. */
final class SessionTold {

    private SessionTold() {}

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

    /** A session that ends before its hour is nothing to be told of any more. */
    static void over(Notices notices, UUID session) {
        notices.withdraw(path(session));
    }

    private static String path(UUID session) {
        return "/sessions/" + session;
    }
}

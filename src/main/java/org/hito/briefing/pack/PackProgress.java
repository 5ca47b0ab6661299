package org.hito.briefing.pack;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.council.session.Session;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Tracks, for each user on this instance, how much of the requested meeting pack (the PDF for a council session) has been
 * built.
 */
@Component
public class PackProgress {

    private record Running(UUID session, int percent) {}

    private final Map<UUID, Running> byPerson = new ConcurrentHashMap<>();
    private final CurrentUser currentUser;

    PackProgress(CurrentUser currentUser) {
        this.currentUser = currentUser;
    }

    public void set(Session session, int percent) {
        byPerson.put(currentUser.person(), new Running(session.id(), percent));
    }

    void end() {
        byPerson.remove(currentUser.person());
    }

    /** Null unless the current user's pack for this session is being prepared. */
    public @Nullable Integer percent(Session session) {
        Running running = byPerson.get(currentUser.person());
        return running != null && running.session().equals(session.id()) ? running.percent() : null;
    }
}

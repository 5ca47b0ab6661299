package org.hito.platform.lock;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.stereotype.Component;

/** A first-come, first-served queue for each initiative, in which the writers of this instance wait without a connection. */
@Component
class LockQueues {

    /** A queue disappears once no thread refers to it. */
    private final Map<UUID, WeakReference<ReentrantLock>> queues = new HashMap<>();

    synchronized ReentrantLock of(UUID initiative) {
        WeakReference<ReentrantLock> known = queues.get(initiative);
        ReentrantLock queue = known == null ? null : known.get();
        if (queue == null) {
            queues.values().removeIf(it -> it.refersTo(null));
            queue = new ReentrantLock(true);
            queues.put(initiative, new WeakReference<>(queue));
        }
        return queue;
    }
}

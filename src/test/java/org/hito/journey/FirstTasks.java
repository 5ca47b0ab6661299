package org.hito.journey;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.journey.ReadyTasks.Ready;

/** Prepares task completion requests for benchmarks. */
final class FirstTasks {

    private final ApiClient client;
    private final ReadyTasks ready;

    FirstTasks(ApiClient client) {
        this.client = client;
        this.ready = new ReadyTasks(client);
    }

    /** Prepares the first task of this many new initiatives, so that registering and filling in are not timed. */
    List<Runnable> tasks(int many) {
        List<Runnable> work = new ArrayList<>();
        for (int i = 0; i < many; i++) {
            Ready task = ready.next();
            work.add(() -> client.post("director", task.path(), Map.of("data", task.data()))
                    .must(200));
        }
        return work;
    }
}

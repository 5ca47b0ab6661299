package org.hito.creation.progress;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.springframework.stereotype.Component;

/** Counts the steps of the running phases for a list. Everybody who reads an initiative may see its count. */
@Component
public class StepCounts {

    private final Initiatives initiatives;
    private final ProgressReader reader;

    StepCounts(Initiatives initiatives, ProgressReader reader) {
        this.initiatives = initiatives;
        this.reader = reader;
    }

    /** Initiatives without a running phase are left out. */
    public Map<UUID, StepCount> of(Collection<UUID> ids) {
        List<Initiative> running = ids.isEmpty()
                ? List.of()
                : initiatives.all(ids).stream().filter(it -> it.phase() != null).toList();
        if (running.isEmpty()) {
            return Map.of();
        }
        ProgressReader.Loaded loaded =
                reader.load(running.stream().map(Initiative::id).toList());
        return running.stream()
                .collect(Collectors.toMap(
                        Initiative::id,
                        it -> loaded.of(it, Objects.requireNonNull(it.phase())).count()));
    }
}

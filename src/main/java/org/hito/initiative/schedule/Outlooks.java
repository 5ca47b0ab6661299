package org.hito.initiative.schedule;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.initiative.Initiative;

/** The one source of an initiative's progress and expected dates. Callers check that the user sees more than its name. */
public interface Outlooks {

    /** By initiative. The number of SQL statements does not depend on the number of initiatives. */
    Map<UUID, Outlook> of(List<Initiative> initiatives);

    default Outlook of(Initiative initiative) {
        return Objects.requireNonNull(of(List.of(initiative)).get(initiative.id()));
    }
}

package org.hito.history.diagram;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.project.register.Project;
import org.jspecify.annotations.Nullable;

/**
 * The initiative, project or request whose diagrams are shown.
 *
 * @param process its root process
 * @param key that process's business key, the id of its aggregate
 * @param project null unless it is a project
 * @param base the base URL of the diagrams
 * @param elsewhere the steps that were completed before the import, each with its date if that is known
 * @param readable whether the user may see what was entered at that moment
 */
public record Lifecycle(
        String process,
        UUID key,
        UUID initiative,
        @Nullable Project project,
        String base,
        Map<String, Optional<LocalDate>> elsewhere,
        Predicate<Instant> readable) {

    public static final String OF_INITIATIVE = "initiative-lifecycle";

    public boolean isRequest() {
        return project == null && !process.equals(OF_INITIATIVE);
    }
}

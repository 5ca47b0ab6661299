package org.hito.creation.importing;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * A milestone that was decided before the initiative was imported.
 *
 * @param decidedBy who decided it, as free text
 * @param minutes a reference to its minutes, or null
 * @param files ids of documents
 * @param undocumented whether it has no record of its own, and repeats the data of the fourth milestone
 */
public record PassedMilestone(
        Phase phase,
        LocalDate day,
        String decidedBy,
        @Nullable String minutes,
        List<String> files,
        boolean undocumented) {

    /** From the answers of a form; empty without a day. The fourth milestone is always documented. */
    static Optional<PassedMilestone> of(
            Phase phase,
            @Nullable LocalDate day,
            @Nullable String by,
            @Nullable String minutes,
            @Nullable Boolean undocumented) {
        return Optional.ofNullable(day)
                .map(it -> new PassedMilestone(
                        phase,
                        it,
                        Objects.requireNonNull(by).strip(),
                        minutes,
                        List.of(),
                        Boolean.TRUE.equals(undocumented) && phase != Phase.IMPLEMENTATION));
    }

    /** Returns its audit entry for the imported initiative. */
    AuditEntry entry(UUID initiative) {
        AuditEntry entry = AuditEntry.of(
                        AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN)
                .with("milestone", phase.milestone())
                .with("phase", phase.name())
                .with("decided", day.toString())
                .with("decidedBy", decidedBy)
                .with("minutes", minutes == null ? "" : minutes)
                .with("broughtIn", true);
        return undocumented ? entry.with("undocumented", true) : entry;
    }

    static Initiative markUndocumented(Initiative initiative, List<PassedMilestone> passed) {
        passed.stream().filter(PassedMilestone::undocumented).forEach(it -> initiative.markUndocumented(it.phase()));
        return initiative;
    }
}

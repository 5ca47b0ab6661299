package org.hito.organisation.enrolment;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reconciles enrolments when duplicate firms are merged. A firm is enrolled at most once in an initiative, and in at
 * most two initiatives.
 */
@Component
public class MergeEnrolments {

    private final EnrolmentTable table;
    private final DropEnrolment drop;
    private final EnrolmentAuditWriter auditLog;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final Clock clock;

    MergeEnrolments(
            EnrolmentTable table,
            DropEnrolment drop,
            EnrolmentAuditWriter auditLog,
            Initiatives initiatives,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.drop = drop;
        this.auditLog = auditLog;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** The initiatives among which the merged firm must declare its primary one. Empty if no declaration is needed. */
    public List<UUID> identities(UUID one, UUID other) {
        return identities(one, other, initiatives(Stream.concat(living(one).stream(), living(other).stream())));
    }

    private List<UUID> identities(UUID one, UUID other, List<UUID> all) {
        return all.size() == Eligibility.MOST_INITIATIVES
                        && table.identity(one).isEmpty()
                        && table.identity(other).isEmpty()
                ? all
                : List.of();
    }

    /**
     * Of two enrolments in the same initiative, keeps the decided one, or else the survivor's.
     *
     * @param primary the merged firm's primary initiative, if none was declared yet
     * @throws StateConflict with more than two initiatives, or two and no primary one
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void beforeMerge(UUID merged, UUID survivor, @Nullable UUID primary) {
        List<Enrolment> going = living(merged);
        List<Enrolment> staying = living(survivor);
        List<UUID> all = initiatives(Stream.concat(going.stream(), staying.stream()));
        if (all.size() > Eligibility.MOST_INITIATIVES) {
            throw new StateConflict("problem.merge-too-many", names(all));
        }
        List<UUID> missing = identities(merged, survivor, all);
        if (!missing.isEmpty() && !missing.contains(primary)) {
            throw new StateConflict("problem.merge-identity", names(missing));
        }
        var kept = staying.stream().collect(Collectors.toMap(Enrolment::initiative, it -> it));
        for (Enrolment it : going) {
            Enrolment other = kept.get(it.initiative());
            if (other != null) {
                drop.merged(!it.open() && other.open() ? other : it);
            }
        }
        if (primary != null && missing.contains(primary)) {
            declare(survivor, primary, Stream.concat(staying.stream(), going.stream()));
        }
    }

    private void declare(UUID survivor, UUID primary, Stream<Enrolment> both) {
        table.identity(survivor, primary, currentUser.person(), clock.instant());
        both.filter(it -> it.initiative().equals(primary))
                .findFirst()
                .ifPresent(it -> auditLog.identified(it, null, primary, null));
    }

    private List<Enrolment> living(UUID firm) {
        return table.ofFirm(firm).stream().filter(Enrolment::living).toList();
    }

    private static List<UUID> initiatives(Stream<Enrolment> these) {
        return these.map(Enrolment::initiative).distinct().toList();
    }

    private String names(List<UUID> these) {
        return initiatives.all(these).stream().map(Initiative::name).sorted().collect(Collectors.joining(", "));
    }
}

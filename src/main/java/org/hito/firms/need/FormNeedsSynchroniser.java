package org.hito.firms.need;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.DismissedNeeds.Dismissed;
import org.hito.initiative.event.NeedsReported;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates a record for each firm's need that is entered in a form while an initiative is being set up. It keeps the
 * records in sync with that form, so that nobody enters a need twice.
 */
@Component
public class FormNeedsSynchroniser {

    /**
     * A need as entered in a form.
     *
     * @param saidBy as typed; an unregistered name is not copied, because it may be that of a person who has not consented
     */
    public record NeedRow(
            String what, String saidBy, @Nullable NeedArea area) {}

    private final NeedTable table;
    private final RecordNeed record;
    private final ParticipantRegister register;
    private final NeedAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final DismissedNeeds dismissals;

    FormNeedsSynchroniser(
            NeedTable table,
            RecordNeed record,
            ParticipantRegister register,
            NeedAuditWriter auditLog,
            CommunityCalendar calendar,
            DismissedNeeds dismissals) {
        this.table = table;
        this.record = record;
        this.register = register;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.dismissals = dismissals;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(NeedsReported event) {
        syncWithForm(
                event.initiative(),
                event.form(),
                event.needs().stream()
                        .map(it -> new NeedRow(
                                it.what(), it.reportedBy(), it.area() == null ? null : NeedArea.valueOf(it.area())))
                        .toList());
    }

    /**
     * Synchronises the stored needs with those that the form lists. Needs that it no longer lists are deleted, unless they
     * were answered or referred.
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void syncWithForm(UUID initiative, String form, List<NeedRow> submitted) {
        syncWithForm(initiative, form, submitted, calendar.today());
    }

    /** @param day the date on which the form was filled in */
    @Transactional(propagation = Propagation.MANDATORY)
    public void syncWithForm(UUID initiative, String form, List<NeedRow> submitted, LocalDate day) {
        List<Need> before = new ArrayList<>(table.enteredInForm(initiative, form));
        List<Dismissed> dismissed = dismissals.of(initiative, form);
        List<Dismissed> unnamed = new ArrayList<>(dismissed);
        for (NeedRow it : submitted) {
            UUID firm = register.resolve(initiative, it.saidBy()).orElse(null);
            boolean known = before.removeIf(existing -> same(existing, it, firm));
            List<Dismissed> matching = dismissed.stream()
                    .filter(one -> one.what().equals(it.what().strip())
                            && Objects.equals(one.firm(), firm)
                            && one.area() == it.area())
                    .toList();
            unnamed.removeAll(matching);
            if (!known && matching.isEmpty()) {
                record.keep(initiative, firm, it.what(), it.area(), NeedSource.PHASE, day, form);
            }
        }
        unnamed.forEach(dismissals::forget);
        before.stream().filter(it -> it.answer() == null).forEach(it -> {
            if (table.drop(it.id())) {
                auditLog.dropped(it);
            }
        });
    }

    private static boolean same(Need existing, NeedRow submitted, @Nullable UUID firm) {
        return existing.what().equals(submitted.what().strip())
                && Objects.equals(
                        existing.firm() == null ? null : existing.firm().id(), firm)
                && existing.area() == submitted.area();
    }
}

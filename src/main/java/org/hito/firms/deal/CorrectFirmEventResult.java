package org.hito.firms.deal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.Edit;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventChange;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.firms.event.FirmEventChanges;
import org.hito.firms.event.FirmEvents;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;

/**
 * The base of the commands that correct or remove a sale or an agreed contact from a firm event. It stores the previous
 * values with the reason.
 *
 * @param <T> the type of result
 * @param <F> its form
 */
abstract class CorrectFirmEventResult<T, F extends CorrectFirmEventResult.Correction>
        implements FormCommand<CorrectFirmEventResult.Recorded<T>, FirmEventChange>,
                SubjectLoader<CorrectFirmEventResult.Recorded<T>>,
                Edit<CorrectFirmEventResult.Recorded<T>> {
    /** The action to take and its reason. */
    interface Correction {
        Action action();

        String grounds();
    }

    public enum Action {
        CORRECT,
        REMOVE
    }

    /** A result and the firm event that it belongs to. */
    public record Recorded<T>(FirmEvent encounter, UUID id, T result) {}

    private final About about;
    private final Class<F> type;
    private final FirmEvents firmEvents;
    private final FirmEventChanges changes;
    final DealParties parties;
    final DealTable table;

    CorrectFirmEventResult(
            About about,
            Class<F> type,
            FirmEvents firmEvents,
            FirmEventChanges changes,
            DealParties parties,
            DealTable table) {
        this.firmEvents = firmEvents;
        this.about = about;
        this.type = type;
        this.changes = changes;
        this.parties = parties;
        this.table = table;
    }

    @Override
    public Recorded<T> find(Target target) {
        UUID id = target.id("problem.encounter-not-found");
        UUID firmEventId = firmEventOf(id);
        if (firmEventId == null) {
            throw FirmEvents.notFound();
        }
        FirmEvent firmEvent = firmEvents.get(firmEventId);
        return new Recorded<>(firmEvent, id, find(firmEvent, id));
    }

    @Override
    public String page(Recorded<T> recorded) {
        return firmEvents.page(recorded.encounter());
    }

    @Override
    public String title(Recorded<T> recorded) {
        return recorded.encounter().name();
    }

    @Override
    public Permission permission(Recorded<T> recorded) {
        return parties.permission(recorded.encounter());
    }

    @Override
    public ChangeLog changes(Recorded<T> recorded) {
        return ChangeLog.ofInitiative(
                        recorded.encounter().initiative(),
                        FirmAuditEvents.CONTACT_CORRECTED,
                        FirmAuditEvents.DEAL_CORRECTED)
                .about(recorded.id());
    }

    @Override
    public FormPrefill prefill(Recorded<T> recorded) {
        FormPrefill current = toPrefill(recorded.result());
        return new FormPrefill(
                current.data(), Map.of("firms", parties.options(recorded.encounter())), current.hidden());
    }

    @Override
    public FirmEventChange execute(Recorded<T> recorded, FormInput input) {
        FirmEvent firmEvent = recorded.encounter();
        UUID id = recorded.id();
        T before = recorded.result();
        F form = input.validate(type, answers -> crossFieldErrors(firmEvent, answers));
        if (form.action() == Action.REMOVE) {
            remove(id);
            return changes.keep(
                    firmEvent,
                    about,
                    name(before),
                    answers(before),
                    null,
                    Map.of(kind(), id.toString()),
                    form.grounds());
        }
        input.reject(validate(firmEvent, before, form));
        T now = corrected(firmEvent, before, form);
        save(now);
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        details.put(kind(), id.toString());
        details.put(DealAuditWriter.TERMS, terms(now));
        return changes.keep(firmEvent, about, name(now), answers(before), answers(now), details, form.grounds());
    }

    private String kind() {
        return about == About.DEAL ? DealAuditWriter.DEAL : DealAuditWriter.CONTACT;
    }

    abstract @Nullable UUID firmEventOf(UUID id);

    abstract T find(FirmEvent firmEvent, UUID id);

    /** The current values as form data. */
    abstract FormPrefill toPrefill(T it);

    List<FieldError> crossFieldErrors(FirmEvent firmEvent, Answers answers) {
        return List.of();
    }

    abstract List<FieldError> validate(FirmEvent firmEvent, T before, F form);

    abstract T corrected(FirmEvent firmEvent, T before, F form);

    abstract void save(T now);

    abstract void remove(UUID id);

    abstract String name(T it);

    /** The values for the audit log. */
    abstract Map<String, @Nullable Object> terms(T it);

    /** Returns the values by form key, in the form's order. */
    abstract Map<String, @Nullable String> answers(T it);
}

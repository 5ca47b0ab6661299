package org.hito.firms.deal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.Edit;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.event.Encounter;
import org.hito.firms.event.EncounterChange;
import org.hito.firms.event.EncounterChange.About;
import org.hito.firms.event.EncounterChanges;
import org.hito.firms.event.Encounters;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.jspecify.annotations.Nullable;

/**
 * Corrects or removes a result of a firm event, and stores its previous values with the reasons.
 *
 * @param <T> the type of result
 * @param <F> its form
 */
public abstract class CorrectResult<T, F extends CorrectResult.Correction>
        implements FormCommand<CorrectResult.Recorded<T>, EncounterChange>,
                SubjectLoader<CorrectResult.Recorded<T>>,
                Edit<CorrectResult.Recorded<T>> {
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
    public record Recorded<T>(Encounter encounter, UUID id, T result) {}

    private final About about;
    private final Class<F> type;
    private final Encounters encounters;
    private final EncounterChanges changes;
    final EncounterFirms firms;
    final DealTable table;

    CorrectResult(
            About about,
            Class<F> type,
            Encounters encounters,
            EncounterChanges changes,
            EncounterFirms firms,
            DealTable table) {
        this.encounters = encounters;
        this.about = about;
        this.type = type;
        this.changes = changes;
        this.firms = firms;
        this.table = table;
    }

    @Override
    public Recorded<T> find(Target target) {
        UUID id = target.id("problem.encounter-not-found");
        UUID encounterId = encounterOf(id);
        if (encounterId == null) {
            throw Encounters.unknown();
        }
        Encounter encounter = encounters.get(encounterId);
        return new Recorded<>(encounter, id, find(encounter, id));
    }

    @Override
    public String page(Recorded<T> recorded) {
        return encounters.page(recorded.encounter());
    }

    @Override
    public String title(Recorded<T> recorded) {
        return recorded.encounter().name();
    }

    @Override
    public Permission permission(Recorded<T> recorded) {
        return firms.permission(recorded.encounter());
    }

    @Override
    public ChangeLog changes(Recorded<T> recorded) {
        return ChangeLog.ofInitiative(
                        recorded.encounter().initiative(), "business.contact-corrected", "business.deal-corrected")
                .about(recorded.id());
    }

    @Override
    public FormPrefill prefill(Recorded<T> recorded) {
        FormPrefill current = as(recorded.result());
        return new FormPrefill(current.data(), Map.of("firms", firms.options(recorded.encounter())), current.hidden());
    }

    @Override
    public EncounterChange execute(Recorded<T> recorded, FormInput input) {
        Encounter encounter = recorded.encounter();
        UUID id = recorded.id();
        T before = recorded.result();
        F form = input.validate(type, answers -> between(encounter, answers));
        if (form.action() == Action.REMOVE) {
            remove(id);
            return changes.keep(
                    encounter,
                    about,
                    name(before),
                    answers(before),
                    null,
                    Map.of(kind(), id.toString()),
                    form.grounds());
        }
        input.reject(wrong(encounter, before, form));
        T now = corrected(encounter, before, form);
        keep(now);
        Map<String, @Nullable Object> told = new LinkedHashMap<>();
        told.put(kind(), id.toString());
        told.put(DealTrail.TERMS, terms(now));
        return changes.keep(encounter, about, name(now), answers(before), answers(now), told, form.grounds());
    }

    private String kind() {
        return about == About.DEAL ? DealTrail.DEAL : DealTrail.CONTACT;
    }

    abstract @Nullable UUID encounterOf(UUID id);

    abstract T find(Encounter encounter, UUID id);

    /** The current values as form data. */
    abstract FormPrefill as(T it);

    List<FieldError> between(Encounter encounter, Answers answers) {
        return List.of();
    }

    abstract List<FieldError> wrong(Encounter encounter, T before, F form);

    abstract T corrected(Encounter encounter, T before, F form);

    abstract void keep(T now);

    abstract void remove(UUID id);

    abstract String name(T it);

    /** The values for the audit log. */
    abstract Map<String, @Nullable Object> terms(T it);

    /** Returns the values by form key, in the form's order. */
    abstract Map<String, @Nullable String> answers(T it);
}

package org.hito.firms.deal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterAct;
import org.hito.firms.encounter.EncounterChange;
import org.hito.firms.encounter.EncounterChange.About;
import org.hito.firms.encounter.EncounterChanges;
import org.hito.firms.encounter.Encounters;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Puts right what was recorded wrongly of an encounter, or takes it away; how it stood is kept with the reason.
 *
 * @param <T> what was recorded
 * @param <F> its form
 */
public abstract class CorrectResult<T, F extends CorrectResult.Correction> extends EncounterAct<EncounterChange> {
    /** What is done with it, and why. */
    interface Correction {
        Action action();

        String grounds();
    }

    public enum Action {
        CORRECT,
        REMOVE
    }

    private final About about;
    private final Class<F> type;
    private final EncounterChanges changes;
    final EncounterFirms firms;
    final DealTable table;

    CorrectResult(
            StartForms forms,
            String form,
            About about,
            Class<F> type,
            Encounters encounters,
            EncounterChanges changes,
            EncounterFirms firms,
            DealTable table) {
        super(forms, form, encounters);
        this.about = about;
        this.type = type;
        this.changes = changes;
        this.firms = firms;
        this.table = table;
    }

    @Override
    public Encounter encounter(@Nullable UUID id) {
        return super.encounter(id == null ? null : encounterOf(id));
    }

    @Override
    public FormPrefill prefill(@Nullable UUID id) {
        Encounter it = encounter(id);
        FormPrefill answered = as(find(it, Objects.requireNonNull(id)));
        return new FormPrefill(answered.data(), begin(it).options(), answered.hidden());
    }

    @Override
    protected FormPrefill begin(Encounter it) {
        return new FormPrefill(null, Map.of("firms", firms.options(it)));
    }

    @Override
    public Permission permission(Encounter it) {
        return firms.permission(it);
    }

    @Override
    @Transactional
    public EncounterChange submitted(UUID id, ObjectNode sent) {
        Encounter encounter = encounter(id);
        T before = find(encounter, id);
        StartForms.Filled<F> filled =
                forms.accept(handed(id), sent, null, type, answers -> between(encounter, answers));
        F form = filled.form();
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
        forms.refuse(filled, wrong(encounter, before, form));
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

    /** The form as it would have been filled in. */
    abstract FormPrefill as(T it);

    List<FieldError> between(Encounter encounter, Answers answers) {
        return List.of();
    }

    abstract List<FieldError> wrong(Encounter encounter, T before, F form);

    abstract T corrected(Encounter encounter, T before, F form);

    abstract void keep(T now);

    abstract void remove(UUID id);

    abstract String name(T it);

    /** All of it, as the trail tells it. */
    abstract Map<String, @Nullable Object> terms(T it);

    /** By the keys of the form, in their order. */
    abstract Map<String, @Nullable String> answers(T it);
}

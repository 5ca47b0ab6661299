package org.hito.firms.encounter;

import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;

/**
 * Something that the team does about an encounter by a form.
 *
 * @param <T> what comes of it
 */
public abstract class EncounterAct<T> extends StartForms.About<T> {
    private final String form;
    protected final Encounters encounters;

    protected EncounterAct(StartForms forms, String form, Encounters encounters) {
        super(forms);
        this.form = form;
        this.encounters = encounters;
    }

    @Override
    public String formId() {
        return form;
    }

    /** The encounter that it is about, for whoever records what is done there; for others it does not exist. */
    public Encounter encounter(@Nullable UUID about) {
        return encounters.recorded(about);
    }

    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        return begin(encounter(about));
    }

    @Override
    public Permission permission(@Nullable UUID about) {
        return permission(encounter(about));
    }

    @Override
    public TaskForms.Handed handed(UUID about) {
        return forms.offered(form, about);
    }

    /** What the form begins with. */
    protected abstract FormPrefill begin(Encounter it);

    /** Leave to do it now. */
    public abstract Permission permission(Encounter it);
}

package org.hito.results.indicator;

import java.util.UUID;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A form with which the team of an initiative adds something to an indicator.
 *
 * @param <R> what comes of it
 */
public abstract class IndicatorStart<R> implements StartForm {

    protected final StartForms forms;
    protected final Indicators indicators;
    private final TeamAccess access;

    protected IndicatorStart(StartForms forms, Indicators indicators, TeamAccess access) {
        this.forms = forms;
        this.indicators = indicators;
        this.access = access;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID indicator) {
        indicators.recorded(indicator);
        return FormPrefill.NONE;
    }

    @Override
    public Permission permission(@Nullable UUID indicator) {
        return permission(indicators.recorded(indicator));
    }

    /** Leave to begin now, for whoever sees the indicator. */
    public Permission permission(Indicator it) {
        return access.permission(it.initiative());
    }

    public TaskForms.Handed offered(UUID indicator) {
        return forms.offered(formId(), indicator);
    }

    public TaskForms.Handed handed(UUID indicator) {
        return forms.handed(formId(), indicator);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public R submitted(UUID indicator, SentForm sent) {
        indicators.recorded(indicator);
        return submitted(indicator, forms.data(formId(), sent));
    }

    public abstract R submitted(UUID indicator, ObjectNode sent);
}

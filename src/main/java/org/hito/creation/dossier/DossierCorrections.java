package org.hito.creation.dossier;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.gap.RecheckGaps;
import org.hito.creation.phase.Registrations;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.ProblemException;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The entry point for correcting a dossier: the registration or any finished step, identified by its form. */
@Component
public class DossierCorrections {

    private final InitiativeAccess access;
    private final CorrectStep steps;
    private final CorrectRegistration registration;
    private final MessageSource messages;

    DossierCorrections(
            InitiativeAccess access, CorrectStep steps, CorrectRegistration registration, MessageSource messages) {
        this.access = access;
        this.steps = steps;
        this.registration = registration;
        this.messages = messages;
    }

    /**
     * Marks the sections of the live dossier that the current user may correct. A section that is locked only because of the
     * step itself gets an explanation.
     */
    DossierView offered(Initiative initiative, DossierView dossier) {
        if (!PhaseCorrectionRule.permission(initiative, dossier.phase()).isGranted()) {
            return dossier;
        }
        Map<String, Permission> leaves = new HashMap<>(steps.permissions(initiative, dossier.phase()));
        if (dossier.phase() == Phase.MOBILISATION) {
            leaves.put(Registrations.FORM, registration.permission(initiative));
        }
        return dossier.with(dossier.sections().stream()
                .map(it -> offered(it, leaves.getOrDefault(it.form(), Permission.granted())))
                .toList());
    }

    private DossierView.Section offered(DossierView.Section section, Permission permission) {
        return permission
                .denial()
                .map(it -> it instanceof NotAllowed ? section : section.fixed(message(it)))
                .orElseGet(section::correctable);
    }

    private String message(ProblemException rejection) {
        Locale locale = LocaleContextHolder.getLocale();
        return messages.getMessage(rejection.messageKey(), rejection.args(), locale);
    }

    /** Returns the form with its current answers, if the user may correct them now. */
    @Transactional(readOnly = true)
    public TaskForms.PreparedForm form(UUID id, String form) {
        Initiative initiative = access.requireWorkAccess(id);
        return form.equals(Registrations.FORM) ? registration.form(initiative) : steps.form(initiative, form);
    }

    /** Stores the correction with its reason, and returns what that did to the justification of gaps. */
    @Transactional
    public Optional<RecheckGaps.Move> execute(UUID id, String form, ObjectNode sent) {
        access.requireWorkAccess(id);
        if (form.equals(Registrations.FORM)) {
            registration.execute(id, sent);
            return Optional.empty();
        }
        return steps.execute(id, form, sent);
    }
}

package org.hito.creation.arrival;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adds the minutes of a decision that was taken elsewhere; files that were there before stay. */
@Component
public class RecordMinutes extends StartForms.About<PassedMilestone> {

    private final ArrivalRegister arrivals;
    private final InitiativeAccess access;
    private final Trail trail;
    private final MessageSource texts;
    private final JsonMapper json;

    RecordMinutes(
            StartForms forms,
            ArrivalRegister arrivals,
            InitiativeAccess access,
            Trail trail,
            MessageSource texts,
            JsonMapper json) {
        super(forms);
        this.arrivals = arrivals;
        this.access = access;
        this.trail = trail;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public String formId() {
        return "record-minutes";
    }

    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        Initiative initiative = access.as(id(about), TeamRole.DIRECTOR);
        List<PassedMilestone> passed = passed(initiative.id());
        ObjectNode data = json.createObjectNode();
        passed.stream()
                .filter(it -> it.files().isEmpty())
                .findFirst()
                .or(() -> passed.stream().findFirst())
                .ifPresent(it -> {
                    data.put("milestone", it.phase().name()).put("decidedBy", it.decidedBy());
                    if (it.minutes() != null) {
                        data.put("minutes", it.minutes());
                    }
                });
        return new FormPrefill(
                data,
                Map.of(
                        "passed",
                        passed.stream()
                                .map(it -> new FormOption(
                                        it.phase().name(),
                                        it.phase().milestone() + ", " + text("creation.milestone." + it.phase())))
                                .toList()));
    }

    @Override
    public Permission permission(@Nullable UUID about) {
        return Permission.granted()
                .unless(passed(id(about)).isEmpty(), () -> new StateMoved("problem.arrival-nothing-passed"));
    }

    @Override
    @Transactional
    public PassedMilestone submitted(UUID id, ObjectNode sent) {
        TaskForms.Handed handed = handed(id);
        permission(id).require();
        StartForms.Filled<RecordMinutesForm> filled = forms.accept(handed, sent, id, RecordMinutesForm.class);
        RecordMinutesForm form = filled.form();
        PassedMilestone before = passed(id).stream()
                .filter(it -> it.phase() == form.milestone())
                .findFirst()
                .orElseThrow(NotBroughtIn::new);
        Set<String> files = new LinkedHashSet<>(before.files());
        files.addAll(form.files() == null ? List.of() : form.files());
        PassedMilestone after = new PassedMilestone(
                before.phase(),
                before.day(),
                form.decidedBy().strip(),
                form.minutes().strip(),
                List.copyOf(files));
        arrivals.tell(id, after);
        trail.record(TrailEntry.of(AuditStream.initiative(id), "initiative.earlier-minutes")
                .with("milestone", after.phase().milestone())
                .with("decidedBy", after.decidedBy())
                .with("minutes", after.minutes())
                .with("evidence", filled.evidence()));
        return after;
    }

    private List<PassedMilestone> passed(UUID id) {
        return arrivals.of(id).orElseThrow(NotBroughtIn::new).passed();
    }

    private static UUID id(@Nullable UUID about) {
        if (about == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        return about;
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}

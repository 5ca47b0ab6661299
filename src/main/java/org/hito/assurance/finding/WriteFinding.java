package org.hito.assurance.finding;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An auditor writes a finding and names who answers it until when. */
@Component
public class WriteFinding implements StartForm {

    static final String PROCESS = "audit-finding";

    private static final String FORM = "write-finding";

    /** To answer in (ours); whoever writes may name another day. */
    static final int DAYS = 15;

    private static final Pattern ENTRY = Pattern.compile("([a-z]+(?::[0-9a-f-]{36})?)/([0-9]{1,18})");

    private final StartForms forms;
    private final FindingTable table;
    private final FindingTrail trail;
    private final History history;
    private final Processes processes;
    private final People people;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    WriteFinding(
            StartForms forms,
            FindingTable table,
            FindingTrail trail,
            History history,
            Processes processes,
            People people,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.forms = forms;
        this.table = table;
        this.trail = trail;
        this.history = history;
        this.processes = processes;
        this.people = people;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        people.require(Role.AUDITOR);
        List<FormOption> owners = Findings.answering(people).stream()
                .map(it -> new FormOption(it.id().toString(), it.displayName()))
                .toList();
        return new FormPrefill(
                json.createObjectNode()
                        .put("due", calendar.today().plusDays(DAYS).toString()),
                Map.of("people", owners));
    }

    /** @param entry of the trail that it is about, or null */
    public TaskForms.Handed handed(@Nullable String entry) {
        TaskForms.Handed handed = forms.handed(FORM, null);
        return entry == null || entry.isBlank()
                ? handed
                : handed.about(entry, handed.initial().deepCopy().put("entry", entry));
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Finding submitted(SentForm sent) {
        handed(null);
        return submitted(forms.data(FORM, sent));
    }

    @Transactional
    public Finding submitted(ObjectNode sent) {
        WriteFindingForm form = forms.accept(handed(null), sent, null, WriteFindingForm.class, this::wrong)
                .form();
        Finding made = new Finding(
                UUID.randomUUID(),
                table.next(),
                form.title().strip(),
                form.words().strip(),
                form.entry(),
                form.owner(),
                form.due(),
                currentActor.person(),
                clock.instant(),
                List.of());
        table.add(made);
        trail.written(made);
        processes.start(PROCESS, made.id().toString(), Map.of());
        return made;
    }

    private List<FieldError> wrong(Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notBefore("due", calendar.today()));
        answers.text("entry")
                .filter(it -> !it.isBlank() && !known(it))
                .ifPresent(it -> errors.add(new FieldError("entry", "option", Map.of("kind", "entry"))));
        return errors;
    }

    private boolean known(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        return parts.matches()
                && history.entry(new AuditStream(parts.group(1)), Long.parseLong(parts.group(2)))
                        .isPresent();
    }
}

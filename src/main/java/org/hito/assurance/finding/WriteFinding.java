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
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;

/** Records an auditor's finding, with its owner and due date, and starts its process. */
@CommandRoute(
        name = "write-finding",
        summary = "Record a finding",
        page = "/findings/new",
        api = "POST /api/findings",
        operation = "finding_write",
        status = HttpStatus.CREATED,
        notice = "finding.written",
        back = "/findings")
@CommandForm(title = "finding.write", lead = "finding.write.lead", backLabel = "finding.title")
class WriteFinding implements FormCommand<None, Finding> {

    static final String PROCESS = "audit-finding";

    /** The default number of days for the answer. */
    static final int DAYS = 15;

    private static final Pattern ENTRY = Pattern.compile("([a-z]+(?::[0-9a-f-]{36})?)/([0-9]{1,18})");

    private final FindingTable table;
    private final FindingAuditWriter auditLog;
    private final History history;
    private final Processes processes;
    private final People people;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    WriteFinding(
            FindingTable table,
            FindingAuditWriter auditLog,
            History history,
            Processes processes,
            People people,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.history = history;
        this.processes = processes;
        this.people = people;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.AUDITOR);
    }

    @Override
    public FormPrefill prefill(None none) {
        List<FormOption> owners = Findings.possibleOwners(people).stream()
                .map(it -> new FormOption(it.id().toString(), it.displayName()))
                .toList();
        return new FormPrefill(
                json.createObjectNode()
                        .put("due", calendar.today().plusDays(DAYS).toString()),
                Map.of("people", owners));
    }

    /** The link may name the audit entry that the finding is about. */
    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm form, None none, Target target) {
        String entry = target.parameter("entry");
        return entry == null || entry.isBlank()
                ? form
                : form.about(entry, form.initial().deepCopy().put("entry", entry));
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, None none, Model model) {
        model.addAttribute("entryField", "entry");
        return standard;
    }

    @Override
    public Finding execute(None none, FormInput input) {
        WriteFindingForm form = input.validate(WriteFindingForm.class, this::errors);
        Finding made = new Finding(
                UUID.randomUUID(),
                table.nextNumber(),
                form.title().strip(),
                form.words().strip(),
                form.entry(),
                form.owner(),
                form.due(),
                currentUser.person(),
                clock.instant(),
                List.of());
        table.add(made);
        auditLog.written(made);
        processes.start(PROCESS, made.id().toString(), Map.of());
        return made;
    }

    @Override
    public Redirect redirect(None none, Finding finding, Redirect standard) {
        return standard.to("/findings/" + finding.id());
    }

    @Override
    public String location(Finding finding) {
        return "/api/findings/" + finding.id();
    }

    private List<FieldError> errors(Answers answers) {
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

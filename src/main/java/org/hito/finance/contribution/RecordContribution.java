package org.hito.finance.contribution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.OwnInitiatives;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.TaxId;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records what an organisation pledges to an initiative or to one of its projects. */
@CommandRoute(
        name = RecordContribution.FORM,
        summary = "Record a contribution",
        page = "/initiatives/{id}/funding/new",
        operation = "contribution_record",
        notice = "funding.recorded",
        api = "POST /api/contributions",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/funding")
@CommandForm(title = "funding.record", lead = "funding.record.lead", branching = true, subjectField = "initiative")
public class RecordContribution implements FormCommand<OwnInitiatives, Contribution> {

    static final String FORM = "record-contribution";

    private final TeamAccess access;
    private final Contributions contributions;
    private final ActorRegister register;
    private final Organisations organisations;
    private final ProjectsFunded projects;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;

    RecordContribution(
            TeamAccess access,
            Contributions contributions,
            ActorRegister register,
            Organisations organisations,
            ProjectsFunded projects,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json) {
        this.access = access;
        this.contributions = contributions;
        this.register = register;
        this.organisations = organisations;
        this.projects = projects;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public Permission permission(OwnInitiatives initiatives) {
        return access.permission(initiatives.first());
    }

    @Override
    public FormPrefill prefill(OwnInitiatives initiatives) {
        UUID initiative = initiatives.first().id();
        ObjectNode data = json.createObjectNode()
                .put("initiative", initiative.toString())
                .put("project", RecordContributionForm.NO_PROJECT)
                .put("due", calendar.today().toString());
        return new FormPrefill(data, Map.of("initiatives", initiatives.options(), "projects", purposes(initiative)));
    }

    @Override
    public Contribution execute(OwnInitiatives initiatives, FormInput input) {
        RecordContributionForm form = input.validate(RecordContributionForm.class, this::unregistered);
        String typed = form.contributor().strip();
        Optional<String> registered = organisations.withTaxId(typed);
        UUID initiative = UUID.fromString(form.initiative());
        projects.lock(form.projectId());
        projects.takes(form.projectId()).require();
        return contributions.promise(
                initiative, form.projectId(), FORM, form.by(contributor(initiative, registered.orElse(typed))));
    }

    @Override
    public String location(Contribution contribution) {
        return "/api/contributions/" + contribution.id();
    }

    private List<FormOption> purposes(UUID initiative) {
        List<FormOption> all = new ArrayList<>();
        all.add(new FormOption(
                RecordContributionForm.NO_PROJECT,
                Objects.requireNonNull(
                        texts.getMessage("funding.for-initiative", null, "", LocaleContextHolder.getLocale()))));
        projects.open(initiative).entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(it -> all.add(new FormOption(it.getKey().toString(), it.getValue())));
        return all;
    }

    /** A tax id names an organisation of the register, or nobody. */
    private List<FieldError> unregistered(Answers answers) {
        return answers
                .text("contributor")
                .map(String::strip)
                .filter(it -> TaxId.read(it).isPresent()
                        && organisations.withTaxId(it).isEmpty())
                .map(it -> FieldError.of("contributor", "option"))
                .stream()
                .toList();
    }

    /** An organisation that is not registered yet is. */
    private UUID contributor(UUID initiative, String name) {
        return Objects.requireNonNull(register.parts(initiative, List.of(name)).get(name))
                .organisation();
    }
}

package org.hito.organisation.contact;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;

/** Records a contact person and their consent. The form shows the current version of the consent text. */
@CommandRoute(
        name = "record-contact",
        summary = "Record a contact person with their consent; name your initiative if the organisation is outside it",
        page = "/actors/{id}/contacts/new",
        api = "POST /api/actors/{id}/contacts",
        operation = "contact_record",
        query = "initiative",
        status = HttpStatus.CREATED,
        notice = "actor.contact.recorded")
@CommandForm(title = "actor.contact.new", button = "actor.contact.do")
public class RecordContact
        implements FormCommand<RecordContact.Request, Contact>, SubjectLoader<RecordContact.Request> {

    /** @param outside the initiative that records the contact, if the organisation does not take part in it */
    public record Request(
            Organisation organisation, @Nullable Initiative outside) {}

    private final Contacts contacts;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final Organisations organisations;
    private final CommunityProfile community;
    private final ContactWriter writer;
    private final RecordingTeams teams;
    private final InitiativeAccess access;

    RecordContact(
            Contacts contacts,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            Organisations organisations,
            CommunityProfile community,
            ContactWriter writer,
            RecordingTeams teams,
            InitiativeAccess access) {
        this.contacts = contacts;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.organisations = organisations;
        this.community = community;
        this.writer = writer;
        this.teams = teams;
        this.access = access;
    }

    @Override
    public Request find(Target target) {
        Organisation organisation = organisations.find(target);
        Initiative outside = Optional.ofNullable(target.parameter("initiative"))
                .map(it -> access.visible(Ids.ofInitiative(it)))
                .filter(named -> organisations.initiatives(organisation).stream()
                        .noneMatch(it -> it.id().equals(named.id())))
                .orElse(null);
        return new Request(organisation, outside);
    }

    @Override
    public String page(Request request) {
        return organisations.page(request.organisation());
    }

    @Override
    public String title(Request request) {
        return request.organisation().name();
    }

    /** A draft is saved without its initiative, so every team may keep one. */
    @Override
    public Permission permission(Request request) {
        Permission permission = precondition(request);
        return permission.isGranted() || teams.ofCurrentUser().isEmpty() ? permission : Permission.granted();
    }

    @Override
    public Permission precondition(Request request) {
        Initiative outside = request.outside();
        return outside == null
                ? contacts.permission(request.organisation())
                : Permission.granted()
                        .unless(
                                access.sight(outside) != InitiativeAccess.Sight.TEAM,
                                () -> new NotAllowed("problem.contacts-of-team"))
                        .and(outside.status().workPermission());
    }

    @Override
    public FormPrefill prefill(Request request) {
        String text = texts.getMessage(
                ConsentTerms.current(community, request.outside()).text(), LocaleContextHolder.getLocale());
        return FormPrefill.of(json.createObjectNode()
                .put("consentText", text)
                .put("consentedOn", calendar.today().toString()));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Request request) {
        return form.withSchema(form.schema().conditionallyRequiring(RecordContactForm.PHONE));
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Request request, Model model) {
        Initiative outside = request.outside();
        return outside == null ? standard : standard.withQuery("initiative=" + outside.id());
    }

    /** Stores one contact for each purpose, and returns that of the first. */
    @Override
    public Contact execute(Request request, FormInput input) {
        precondition(request).require();
        RecordContactForm form = RecordContactForm.read(input, answers -> answers.notInFuture("consentedOn", calendar));
        input.reject(form.checkReachable(form.purposes()));
        Organisation organisation = request.organisation();
        if (organisations.mergedInto(organisation.id()).isPresent()) {
            throw StateConflict.harmless("problem.merged-already", organisation.name());
        }
        ConsentTerms terms = ConsentTerms.current(community, request.outside());
        List<Contact> added = new ArrayList<>();
        for (ContactPurpose purpose : form.purposes()) {
            added.add(writer.add(organisation.id(), form.person(), form.consent(purpose), terms));
        }
        return added.get(0);
    }

    @Override
    public String location(Contact contact) {
        return "/api/contacts/" + contact.id();
    }
}

package org.hito.organisation.contact;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.SealedValues;
import org.hito.command.CommandRoute;
import org.hito.identity.People;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CommunityProfile;
import org.hito.platform.DataController;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;

/** Records a contact person and their consent. The form shows the current version of the consent text. */
@CommandRoute(
        name = "record-contact",
        summary = "Record a contact person with their consent",
        page = "/actors/{id}/contacts/new",
        api = "POST /api/actors/{id}/contacts",
        operation = "contact_record",
        status = HttpStatus.CREATED,
        notice = "actor.contact.recorded")
@CommandForm(title = "actor.contact.new", button = "actor.contact.do")
public class RecordContact implements FormCommand<Organisation, Contact> {

    private final Contacts contacts;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final ContactTable table;
    private final Organisations organisations;
    private final People people;
    private final AuditLog auditLog;
    private final Clock clock;
    private final CommunityProfile community;

    RecordContact(
            Contacts contacts,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            ContactTable table,
            Organisations organisations,
            People people,
            AuditLog auditLog,
            Clock clock,
            CommunityProfile community) {
        this.contacts = contacts;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.table = table;
        this.organisations = organisations;
        this.people = people;
        this.auditLog = auditLog;
        this.clock = clock;
        this.community = community;
    }

    @Override
    public Permission permission(Organisation organisation) {
        return contacts.permission(organisation);
    }

    @Override
    public FormPrefill prefill(Organisation organisation) {
        DataController controller = community.controller().orElse(null);
        return FormPrefill.of(json.createObjectNode()
                .put(
                        "consentText",
                        texts.getMessage(
                                Contact.text(Contact.textVersion(controller), controller),
                                LocaleContextHolder.getLocale())));
    }

    @Override
    public Contact execute(Organisation subject, FormInput input) {
        RecordContactForm form =
                input.validate(RecordContactForm.class, answers -> answers.notInFuture("consentedOn", calendar));
        UUID organisation = subject.id();
        if (organisations.mergedInto(organisation).isPresent()) {
            throw StateConflict.harmless("problem.merged-already", subject.name());
        }
        DataController controller = community.controller().orElse(null);
        return add(organisation, form, Contact.textVersion(controller), controller);
    }

    /** Stores and logs a contact who has agreed to this version of the consent text. */
    Contact add(UUID organisation, RecordContactForm form, int textVersion, @Nullable DataController controller) {
        SealedValues sealed = form.person().seal();
        Contact contact = new Contact(
                UUID.randomUUID(),
                organisation,
                null,
                form.purpose(),
                textVersion,
                form.obtained(),
                form.consentedOn(),
                people.current().id(),
                clock.instant(),
                sealed.commitment(),
                null,
                null,
                null,
                controller);
        table.add(contact, sealed);
        AuditEntry entry = contacts.entry("actor.contact-recorded", contact)
                .with("purpose", contact.purpose().name())
                .with("textVersion", contact.textVersion())
                .with("obtained", contact.obtained().name())
                .with("consentedOn", contact.consentedOn().toString())
                .with("commitment", contact.commitment());
        auditLog.record(controller == null ? entry : entry.with("dataController", List.of(controller.arguments())));
        return table.get(contact.id());
    }

    @Override
    public String location(Contact contact) {
        return "/api/contacts/" + contact.id();
    }
}

package org.hito.organisation.contact;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.SealedValues;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.Erasure;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects and annuls contacts. The person's earlier data is deleted and never logged, and each correction confirms the consent again.
 * A contact with another mail address replaces the old one, so that no link or account of the wrong address keeps working.
 * A correction covers all purposes of the person. An annulment removes one, which may be a duplicate.
 */
@Component
class CorrectableContacts implements Correctable<Contact> {

    static final String TYPE = "contact";

    private static final String CONSENTED = "consented";

    private final ContactTable table;
    private final Contacts contacts;
    private final Organisations organisations;
    private final Erasure erasure;
    private final Annulments annulments;
    private final ObjectProvider<TaskForms> forms;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource messages;
    private final AuditLog auditLog;
    private final ContactWriter writer;

    CorrectableContacts(
            ContactTable table,
            Contacts contacts,
            Organisations organisations,
            Erasure erasure,
            Annulments annulments,
            ObjectProvider<TaskForms> forms,
            People people,
            CommunityCalendar calendar,
            MessageSource messages,
            AuditLog auditLog,
            ContactWriter writer) {
        this.table = table;
        this.contacts = contacts;
        this.organisations = organisations;
        this.erasure = erasure;
        this.annulments = annulments;
        this.forms = forms;
        this.people = people;
        this.calendar = calendar;
        this.messages = messages;
        this.auditLog = auditLog;
        this.writer = writer;
    }

    @Override
    public String type() {
        return TYPE;
    }

    /** Auditors find the record too, but never its personal data. */
    @Override
    public Contact find(UUID id) {
        return people.current().has(Role.AUDITOR) ? table.get(id) : contacts.get(id);
    }

    @Override
    public Contact lock(UUID id) {
        return table.lock(find(id).id());
    }

    /** The title is logged, so it is the name of the organisation. */
    @Override
    public String title(Contact contact) {
        return organisation(contact).name();
    }

    @Override
    public String page(Contact contact) {
        return contacts.page(contact);
    }

    @Override
    public @Nullable UUID initiative(Contact contact) {
        return null;
    }

    @Override
    public Permission permission(Contact contact) {
        return Permission.granted().unless(!contacts.seen(contact), () -> new NotAllowed("problem.contacts-of-team"));
    }

    @Override
    public Permission correctionPermission(Contact contact) {
        return Permission.granted()
                .unless(
                        contact.status() != Contact.Status.ACTIVE,
                        () -> StateConflict.harmless("problem.contact-withdrawn"));
    }

    @Override
    public ChangeLog changes(Contact contact) {
        return ChangeLog.of(
                        AuditStream.SYSTEM,
                        OrganisationAuditEvents.CONTACT_CORRECTED,
                        OrganisationAuditEvents.CONTACT_ANNULLED)
                .about(contact.id());
    }

    /** Another purpose needs another consent, so it is only shown. */
    @Override
    public TaskForms.PreparedForm form(Contact contact) {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("consentText", messages.getMessage(contact.text(), LocaleContextHolder.getLocale()))
                .put("purpose", contact.purpose().name())
                .put("obtained", contact.obtained().name())
                .put("consentedOn", contact.consentedOn().toString());
        ContactPerson person = contacts.seen(contact) ? contact.person() : null;
        if (person != null) {
            data.put("name", person.name()).put("position", person.position());
            data.put("mail", person.mail().isEmpty() ? null : person.mail()).put("phone", person.phone());
        }
        TaskForms.PreparedForm form = forms.getObject()
                .blank("record-contact", FormPrefill.of(data.removeNulls()), contact.id())
                .withReadOnly(List.of("purpose"));
        FormSchema schema =
                form.schema().without(RecordContactForm.OTHER_PURPOSES).conditionallyRequiring(RecordContactForm.PHONE);
        return form.withSchema(
                person == null ? schema.without("name", "position", "mail", "phone", CONSENTED) : schema);
    }

    @Override
    public UUID correct(Contact contact, FormInput input, String grounds) {
        RecordContactForm form = RecordContactForm.read(input, this::errors);
        List<Contact> all = table.ofSamePerson(contact);
        input.reject(form.checkReachable(
                all.stream().filter(Contact::isActive).map(Contact::purpose).toList()));
        ContactPerson before = Objects.requireNonNull(contact.person());

        if (before.equals(form.person())
                && contact.obtained() == form.obtained()
                && contact.consentedOn().equals(form.consentedOn())) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        boolean wrongAddress = !before.mail().isEmpty()
                && !before.mail().equalsIgnoreCase(form.person().mail());
        UUID corrected = contact.id();
        for (Contact it : all) {
            boolean givenTogether =
                    it.obtained() == contact.obtained() && it.consentedOn().equals(contact.consentedOn());
            GivenConsent consent = givenTogether
                    ? form.consent(it.purpose())
                    : new GivenConsent(it.purpose(), it.obtained(), it.consentedOn());
            if (wrongAddress && it.isActive()) {
                UUID replacement = writer.add(it.organisation(), form.person(), consent, it.terms())
                        .id();
                annul(it, grounds, replacement);
                corrected = it.id().equals(contact.id()) ? replacement : corrected;
            } else {
                update(it, form.person(), consent, grounds);
                if (wrongAddress) {
                    table.deleteLinks(it.id());
                }
            }
        }
        return corrected;
    }

    private void update(Contact contact, ContactPerson person, GivenConsent consent, String grounds) {
        SealedValues values = person.seal();
        table.correct(contact.id(), consent.obtained(), consent.consentedOn(), values);
        auditLog.record(entry(OrganisationAuditEvents.CONTACT_CORRECTED, contact)
                .changed(
                        "obtained",
                        contact.obtained().name(),
                        consent.obtained().name())
                .changed(
                        "consentedOn",
                        contact.consentedOn().toString(),
                        consent.consentedOn().toString())
                .with("commitment", values.commitment())
                .with("grounds", grounds));
    }

    private List<FieldError> errors(Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture("consentedOn", calendar));
        if (!answers.data().path(CONSENTED).asBoolean(false)) {
            errors.add(FieldError.of(CONSENTED, "required"));
        }
        return errors;
    }

    @Override
    public void annul(Contact contact, String grounds) {
        annul(contact, grounds, null);
    }

    private void annul(Contact contact, String grounds, @Nullable UUID replacement) {
        if (contact.status() != Contact.Status.ERASED) {
            erasure.discard(ContactsToErase.KIND, contact.id());
        }
        annulments.add(
                TYPE, contact.id(), grounds, replacement, entry(OrganisationAuditEvents.CONTACT_ANNULLED, contact));
    }

    private AuditEntry entry(String event, Contact contact) {
        return contacts.entry(event, contact)
                .with(Amendable.RECORD, contact.id().toString())
                .with(Annulments.TITLE, title(contact));
    }

    private Organisation organisation(Contact contact) {
        return organisations.known(contact.organisation());
    }
}

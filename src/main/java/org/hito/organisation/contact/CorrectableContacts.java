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
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.Erasure;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskForms;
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
 */
@Component
class CorrectableContacts implements Correctable<Contact> {

    static final String TYPE = "contact";
    static final String CORRECTED = "actor.contact-corrected";
    static final String ANNULLED = "actor.contact-annulled";

    private static final String CONSENTED = "consented";

    private final ContactTable table;
    private final Contacts contacts;
    private final RecordContact recording;
    private final Organisations organisations;
    private final Erasure erasure;
    private final Annulments annulments;
    private final ObjectProvider<TaskForms> forms;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource messages;
    private final AuditLog auditLog;

    CorrectableContacts(
            ContactTable table,
            Contacts contacts,
            RecordContact recording,
            Organisations organisations,
            Erasure erasure,
            Annulments annulments,
            ObjectProvider<TaskForms> forms,
            People people,
            CommunityCalendar calendar,
            MessageSource messages,
            AuditLog auditLog) {
        this.table = table;
        this.contacts = contacts;
        this.recording = recording;
        this.organisations = organisations;
        this.erasure = erasure;
        this.annulments = annulments;
        this.forms = forms;
        this.people = people;
        this.calendar = calendar;
        this.messages = messages;
        this.auditLog = auditLog;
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
        return contacts.seen(organisation(contact)) ? contacts.page(contact) : "/actors/" + contact.organisation();
    }

    @Override
    public @Nullable UUID initiative(Contact contact) {
        return null;
    }

    @Override
    public Permission permission(Contact contact) {
        return contacts.permission(organisation(contact));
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
        return ChangeLog.of(AuditStream.SYSTEM, CORRECTED, ANNULLED).about(contact.id());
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
        ContactPerson person = contacts.seen(organisation(contact)) ? contact.person() : null;
        if (person != null) {
            data.put("name", person.name()).put("position", person.position());
            data.put("mail", person.mail()).put("phone", person.phone());
        }
        TaskForms.PreparedForm form = forms.getObject()
                .blank("record-contact", FormPrefill.of(data.removeNulls()), contact.id())
                .showing(List.of("purpose"));
        return person == null
                ? form.offering(form.schema().without("name", "position", "mail", "phone", CONSENTED))
                : form;
    }

    @Override
    public UUID correct(Contact contact, FormInput input, String grounds) {
        RecordContactForm form = input.validate(RecordContactForm.class, this::errors);
        ContactPerson before = Objects.requireNonNull(contact.person());
        if (!before.mail().equalsIgnoreCase(form.person().mail())) {
            UUID replacement = recording
                    .add(contact.organisation(), form, contact.textVersion(), contact.controller())
                    .id();
            annul(contact, grounds, replacement);
            return replacement;
        }
        if (before.equals(form.person())
                && contact.obtained() == form.obtained()
                && contact.consentedOn().equals(form.consentedOn())) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        SealedValues values = form.person().seal();
        table.correct(contact.id(), form.obtained(), form.consentedOn(), values);
        auditLog.record(entry(CORRECTED, contact)
                .changed("obtained", contact.obtained().name(), form.obtained().name())
                .changed(
                        "consentedOn",
                        contact.consentedOn().toString(),
                        form.consentedOn().toString())
                .with("commitment", values.commitment())
                .with("grounds", grounds));
        return contact.id();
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
        annulments.add(TYPE, contact.id(), grounds, replacement, entry(ANNULLED, contact));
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

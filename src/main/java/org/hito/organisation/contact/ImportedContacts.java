package org.hito.organisation.contact;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.form.FormSchema;
import org.hito.platform.colombia.PhoneNumbers;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Records the people in an imported spreadsheet as contacts of their organisations, and annuls those contacts if the
 * import is undone.
 */
@Component
public class ImportedContacts implements ImportReversal {

    public record Candidate(UUID organisation, ContactPerson person) {}

    /** A mail address in lower case, or the digits of a phone number. */
    private record Address(UUID organisation, String value) {

        static Address ofPhone(UUID organisation, ContactPerson person) {
            return new Address(organisation, PhoneNumbers.line(person.phone()).orElse(""));
        }

        static Address of(UUID organisation, ContactPerson person) {
            return person.mail().isEmpty()
                    ? ofPhone(organisation, person)
                    : new Address(organisation, person.mail().toLowerCase(Locale.ROOT));
        }
    }

    record Recorded(UUID organisation, ContactPerson person, boolean withdrawn) {}

    private final CommunityProfile community;
    private final ObjectProvider<TaskForms> forms;
    private final ImportedRecordAnnuller annuller;
    private final JdbcClient jdbc;
    private final ContactWriter writer;

    ImportedContacts(
            CommunityProfile community,
            ObjectProvider<TaskForms> forms,
            ImportedRecordAnnuller annuller,
            JdbcClient jdbc,
            ContactWriter writer) {
        this.community = community;
        this.forms = forms;
        this.annuller = annuller;
        this.jdbc = jdbc;
        this.writer = writer;
    }

    /** The fields of the contact form that describe the person. */
    public FormSchema personFields() {
        return forms.getObject()
                .blank("record-contact", FormPrefill.of(JsonNodeFactory.instance.objectNode()), UUID.randomUUID())
                .schema()
                .without(
                        "consentText",
                        "purpose",
                        RecordContactForm.OTHER_PURPOSES,
                        "obtained",
                        "consentedOn",
                        "consented");
    }

    /** The text that the people must have agreed to. */
    public MessageSourceResolvable consentText() {
        return ConsentTerms.current(community, null).text();
    }

    /**
     * Leaves out repeated addresses, people who have withdrawn a consent, and those who are contacts for the purpose.
     * News needs a mail address.
     *
     * @param purpose null while it is not known
     */
    public List<Candidate> unrecorded(List<Candidate> candidates, @Nullable ContactPurpose purpose) {
        List<Recorded> recorded = jdbc.sql("""
                        SELECT c.organisation, v.data AS person, c.withdrawn_at IS NOT NULL AS withdrawn
                        FROM actor_contact c JOIN actor_contact_value v ON v.contact = c.id
                        WHERE c.organisation = ANY (?) AND (c.withdrawn_at IS NOT NULL OR (c.purpose = ? AND %s))
                        """.formatted(ContactSql.unrestricted("c")))
                .param(candidates.stream().map(Candidate::organisation).toArray(UUID[]::new))
                .param(Objects.toString(purpose, ""))
                .query(Rows.of(Recorded.class))
                .list();
        Set<Address> known = recorded.stream()
                .map(it -> Address.of(it.organisation(), it.person()))
                .collect(Collectors.toCollection(HashSet::new));
        Set<Address> withdrawnPhones = recorded.stream()
                .filter(Recorded::withdrawn)
                .map(it -> Address.ofPhone(it.organisation(), it.person()))
                .filter(it -> !it.value().isEmpty())
                .collect(Collectors.toSet());
        return candidates.stream()
                .filter(it ->
                        purpose != ContactPurpose.NEWS || !it.person().mail().isEmpty())
                .filter(it -> !withdrawnPhones.contains(Address.ofPhone(it.organisation(), it.person())))
                .filter(it -> known.add(Address.of(it.organisation(), it.person())))
                .toList();
    }

    /** The caller has checked that each organisation is a participant in an initiative of the current user's teams. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<ImportItem> record(List<Candidate> candidates, GivenConsent importedConsent) {
        ConsentTerms terms = ConsentTerms.current(community, null);
        List<ImportItem> items = new ArrayList<>();
        for (Candidate it : unrecorded(candidates, importedConsent.purpose())) {
            Contact contact = writer.add(it.organisation(), it.person(), importedConsent, terms);
            items.add(ImportItem.created(type(), contact.id()));
        }
        return items;
    }

    @Override
    public String type() {
        return CorrectableContacts.TYPE;
    }

    /** A withdrawal stays, because it keeps a later import from recording the person again. So does an account. */
    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        jdbc.sql("""
                        SELECT id, withdrawn_at IS NOT NULL AS withdrawn FROM actor_contact
                        WHERE id = ANY (?) AND erased_at IS NULL AND (withdrawn_at IS NOT NULL OR account IS NOT NULL)
                        """)
                .param(items.stream().map(ImportItem::record).toArray(UUID[]::new))
                .query(row -> {
                    kept.put(
                            row.getObject("id", UUID.class),
                            row.getBoolean("withdrawn") ? KeptReason.CHANGED : KeptReason.USED);
                });
        kept.putAll(annuller.annul(
                items.stream().filter(it -> !kept.containsKey(it.record())).toList(), grounds));
        return kept;
    }
}

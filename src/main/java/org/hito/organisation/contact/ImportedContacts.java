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
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.form.FormSchema;
import org.hito.platform.CommunityProfile;
import org.hito.platform.DataController;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskForms;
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

    record Address(UUID organisation, String mail) {}

    private final RecordContact recording;
    private final CommunityProfile community;
    private final ObjectProvider<TaskForms> forms;
    private final ImportedRecordAnnuller unchanged;
    private final JdbcClient jdbc;

    ImportedContacts(
            RecordContact recording,
            CommunityProfile community,
            ObjectProvider<TaskForms> forms,
            ImportedRecordAnnuller unchanged,
            JdbcClient jdbc) {
        this.recording = recording;
        this.community = community;
        this.forms = forms;
        this.unchanged = unchanged;
        this.jdbc = jdbc;
    }

    /** The fields of the contact form that describe the person. */
    public FormSchema personFields() {
        return forms.getObject()
                .blank("record-contact", FormPrefill.of(JsonNodeFactory.instance.objectNode()), UUID.randomUUID())
                .schema()
                .without("consentText", "purpose", "obtained", "consentedOn", "consented");
    }

    /** The text that the people must have agreed to. */
    public MessageSourceResolvable consentText() {
        DataController controller = community.controller().orElse(null);
        return Contact.text(Contact.textVersion(controller), controller);
    }

    /**
     * Leaves out repeated addresses, people who have withdrawn a consent, and those who are contacts for the purpose.
     *
     * @param purpose null while it is not known
     */
    public List<Candidate> unrecorded(List<Candidate> candidates, @Nullable ContactPurpose purpose) {
        Set<Address> known = new HashSet<>(jdbc.sql(
                        """
                        SELECT c.organisation, lower(v.data::jsonb ->> 'mail') AS mail
                        FROM actor_contact c JOIN actor_contact_value v ON v.contact = c.id
                        WHERE c.organisation = ANY (?) AND (c.withdrawn_at IS NOT NULL OR c.purpose = ?)
                        """)
                .param(candidates.stream().map(Candidate::organisation).toArray(UUID[]::new))
                .param(Objects.toString(purpose, ""))
                .query(Address.class)
                .list());
        return candidates.stream()
                .filter(it -> known.add(
                        new Address(it.organisation(), it.person().mail().toLowerCase(Locale.ROOT))))
                .toList();
    }

    /** The caller has checked that each organisation is a participant in an initiative of the current user's teams. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<ImportItem> record(List<Candidate> candidates, ImportedConsent importedConsent) {
        DataController controller = community.controller().orElse(null);
        List<ImportItem> items = new ArrayList<>();
        for (Candidate it : unrecorded(candidates, importedConsent.purpose())) {
            ContactPerson person = it.person();
            RecordContactForm form = new RecordContactForm(
                    person.name(),
                    person.position(),
                    person.mail(),
                    person.phone(),
                    null,
                    importedConsent.purpose(),
                    importedConsent.obtained(),
                    importedConsent.consentedOn(),
                    true);
            Contact contact = recording.add(it.organisation(), form, Contact.textVersion(controller), controller);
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
        jdbc.sql(
                        """
                        SELECT id, withdrawn_at IS NOT NULL AS withdrawn FROM actor_contact
                        WHERE id = ANY (?) AND erased_at IS NULL AND (withdrawn_at IS NOT NULL OR account IS NOT NULL)
                        """)
                .param(items.stream().map(ImportItem::record).toArray(UUID[]::new))
                .query(row -> {
                    kept.put(
                            row.getObject("id", UUID.class),
                            row.getBoolean("withdrawn") ? KeptReason.CHANGED : KeptReason.USED);
                });
        kept.putAll(unchanged.annul(
                items.stream().filter(it -> !kept.containsKey(it.record())).toList(), grounds));
        return kept;
    }
}

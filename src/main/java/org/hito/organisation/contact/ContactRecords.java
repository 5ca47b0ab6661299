package org.hito.organisation.contact;

import java.util.List;
import org.hito.annulment.Annulments;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.organisation.OrganisationAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type and audit events of organisations' contact persons. */
@Component
class ContactRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("contact", "actor_contact")
                .notCompared("contacts", "Personal data must be erasable, so the log holds only a hash.")
                .searchable(search())
                .events(
                        OrganisationAuditEvents.CONSENT_TAKEN_BACK,
                        OrganisationAuditEvents.CONSENT_WITHDRAWN,
                        OrganisationAuditEvents.CONTACT_ERASED,
                        OrganisationAuditEvents.CONTACT_RECORDED,
                        OrganisationAuditEvents.EARLIER_CONTACTS_ERASED)
                .events(ReadRule.TEAM, SharedAuditEvents.SUBSCRIBERS_EXPORTED)
                .amendable(
                        CorrectableContacts.TYPE,
                        OrganisationAuditEvents.CONTACT_CORRECTED,
                        OrganisationAuditEvents.CONTACT_ANNULLED)
                .referencesOrganisation("organisation")
                .address("/contacts/{id}")
                .titledByNameOf("organisation", "organisation"));
    }

    /** Follows the read rule of {@link Contacts}. It finds a person once, and only while a consent lasts. */
    private static Searchable search() {
        return Searchable.of(
                        "contact",
                        "actor_contact it JOIN actor_contact_value v ON v.contact = it.id",
                        "v.data::jsonb ->> 'name'",
                        "/actors/{it.organisation}")
                .matching(
                        "(v.data::jsonb ->> 'name') || ' ' || coalesce(v.data::jsonb ->> 'mail', '')",
                        ContactSql.phoneDigits("v"))
                .noting(
                        "concat_ws(' · ', v.data::jsonb ->> 'position', (SELECT name FROM organisation WHERE id = it.organisation))")
                .withoutInitiative()
                .onlyIf(
                        "NOT :auditor AND it.withdrawn_at IS NULL AND "
                                + Annulments.notAnnulled(CorrectableContacts.TYPE, "it.id") + " AND NOT "
                                + ContactSql.hasConsent(
                                        "it",
                                        "v",
                                        "(other.recorded_at, other.id) < (it.recorded_at, it.id) AND other_value.data = v.data"))
                .visibleIf(scope -> """
                        CASE WHEN %s THEN EXISTS (SELECT 1 FROM actor a WHERE a.organisation = it.organisation AND %s OFFSET 0)
                        ELSE %s END
                        """.formatted(
                                ContactSql.unrestricted("it"),
                                scope.worksIn("a.initiative"),
                                scope.worksIn("it.recorded_for")));
    }
}

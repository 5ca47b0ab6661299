package org.hito.organisation.contact;

import org.hito.platform.colombia.PhoneNumbers;

/** The SQL expressions that the queries on contacts share. Their arguments are table aliases. */
final class ContactSql {

    private ContactSql() {}

    /** The initiative whose team alone reads the contact. Null once the organisation has joined it. */
    static String restrictedTo(String contact) {
        return """
                (CASE WHEN %1$s.recorded_for IS NOT NULL AND NOT EXISTS (SELECT 1 FROM actor joined
                  WHERE joined.organisation = %1$s.organisation AND joined.initiative = %1$s.recorded_for OFFSET 0)
                  THEN %1$s.recorded_for END)
                """.formatted(contact);
    }

    static String unrestricted(String contact) {
        return restrictedTo(contact) + " IS NULL";
    }

    static String phoneDigits(String value) {
        return "regexp_replace(" + value + ".data::jsonb ->> 'phone', '[^0-9]', '', 'g')";
    }

    /**
     * Equal for the contacts of one person: those with the same organisation, readers, name and mail address, or phone number if
     * there is no address. The name counts because colleagues share mailboxes. An erased contact stands alone.
     */
    static String personKey(String contact, String value) {
        return """
                md5(concat_ws('/', %1$s.organisation, %3$s, searchable_text(%2$s.data::jsonb ->> 'name'),
                  coalesce(nullif(lower(%2$s.data::jsonb ->> 'mail'), ''), right(%4$s, %5$s), %1$s.id::text)))
                """.formatted(contact, value, restrictedTo(contact), phoneDigits(value), PhoneNumbers.NATIONAL_DIGITS);
    }

    /** Whether the person has a valid consent, called {@code other}, that meets the condition. */
    static String hasConsent(String contact, String value, String condition) {
        return """
                EXISTS (SELECT 1 FROM actor_contact other JOIN actor_contact_value other_value ON other_value.contact = other.id
                  WHERE other.organisation = %s.organisation AND other.withdrawn_at IS NULL AND %s AND %s = %s OFFSET 0)
                """.formatted(contact, condition, personKey("other", "other_value"), personKey(contact, value));
    }
}

package org.hito.organisation.contact;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.SealedValues;
import org.hito.platform.colombia.PhoneNumbers;
import org.jspecify.annotations.Nullable;

/** A contact's name, position, mail address and phone number. The address is empty if there is only a number. */
public record ContactPerson(
        String name,
        @Nullable String position,
        String mail,
        @Nullable String phone) {

    public List<PhoneNumbers.PhoneNumber> phoneNumbers() {
        return PhoneNumbers.all(phone);
    }

    SealedValues seal() {
        Map<String, @Nullable String> values = new LinkedHashMap<>();
        values.put("name", name);
        values.put("position", position);
        values.put("mail", mail);
        values.put("phone", phone);
        return SealedValues.of(values);
    }
}

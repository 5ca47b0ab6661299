package org.hito.organisation.contact;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.platform.colombia.PhoneNumbers;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The form that records a contact and their consent. */
record RecordContactForm(
        String name,
        @Nullable String position,
        @Nullable String mail,
        @Nullable String phone,
        @Nullable String consentText,
        ContactPurpose purpose,
        @Nullable List<ContactPurpose> otherPurposes,
        ConsentWay obtained,
        LocalDate consentedOn,
        boolean consented) {

    static final String MAIL = "mail";
    static final String PHONE = "phone";
    static final String OTHER_PURPOSES = "otherPurposes";

    private static final FieldError MAIL_OR_PHONE = new FieldError(MAIL, "required", Map.of("kind", "mail-or-phone"));

    /**
     * A phone number can replace the mail address. A schema cannot say "one of both", so it keeps requiring the address, and data that
     * satisfy it are always accepted.
     */
    static RecordContactForm read(FormInput input, Function<Answers, List<FieldError>> rules) {
        TaskForms.PreparedForm form = input.form();
        ObjectNode sent = input.raw().deepCopy();
        if (isEmpty(sent.path(MAIL))) {
            sent.remove(MAIL);
            form = form.withSchema(form.schema().without(MAIL));
        }
        List<FieldError> missing =
                isEmpty(sent.path(MAIL)) && isEmpty(sent.path(PHONE)) ? List.of(MAIL_OR_PHONE) : List.of();
        return input.validate(
                form,
                sent,
                RecordContactForm.class,
                answers -> Stream.concat(missing.stream(), rules.apply(answers).stream())
                        .toList());
    }

    private static boolean isEmpty(JsonNode answer) {
        return answer.isMissingNode()
                || answer.isNull()
                || (answer.isString() && answer.asString().isBlank());
    }

    /** Returns an error if the person cannot be reached for these purposes. */
    List<FieldError> checkReachable(List<ContactPurpose> purposes) {
        if (StringUtils.hasText(mail)) {
            return List.of();
        }
        if (purposes.contains(ContactPurpose.NEWS)) {
            return List.of(new FieldError(MAIL, "required", Map.of("kind", "mail-for-news")));
        }
        return PhoneNumbers.digits(phone).isPresent() ? List.of() : List.of(MAIL_OR_PHONE);
    }

    List<ContactPurpose> purposes() {
        return Stream.concat(
                        Stream.of(purpose), Stream.ofNullable(otherPurposes).flatMap(List::stream))
                .distinct()
                .toList();
    }

    GivenConsent consent(ContactPurpose chosen) {
        return new GivenConsent(chosen, obtained, consentedOn);
    }

    ContactPerson person() {
        return new ContactPerson(name.strip(), position, mail == null ? "" : mail.strip(), phone);
    }
}

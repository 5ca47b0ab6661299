package org.hito.organisation.sheet;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormSchema;
import org.hito.form.FormValidationResult;
import org.hito.organisation.contact.ContactPerson;
import org.hito.organisation.sheet.HeadingKeywordMatcher.Topic;
import org.hito.platform.colombia.PhoneNumbers;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.MailCell;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.YesNo;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the contact person in each row of an uploaded spreadsheet of organisations, and validates them with the rules
 * of the contact form.
 */
final class ContactCells {

    /**
     * @param person null if the row gives no contact
     * @param warning the code of a warning about the row, or null
     */
    record Result(@Nullable ContactPerson person, @Nullable String warning) {}

    static final String INVALID = "CONTACT_INVALID";
    static final String REFUSED = "CONTACT_NOT_AGREED";
    static final String PARTIAL = "CONTACT_VALUE_IGNORED";

    private final MappedSheet mapped;
    private final FormSchema form;
    private final HeadingKeywordMatcher headingKeywordMatcher;

    ContactCells(MappedSheet mapped, FormSchema form, HeadingKeywordMatcher headingKeywordMatcher) {
        this.mapped = mapped;
        this.form = form;
        this.headingKeywordMatcher = headingKeywordMatcher;
    }

    boolean present() {
        return mapped.has(DetailColumn.CONTACT_NAME.name()) || mapped.has(DetailColumn.CONTACT_MAIL.name());
    }

    Result of(Sheet.Line line) {
        String name = name(line);
        String mail = MailCell.addresses(text(line, DetailColumn.CONTACT_MAIL)).stream()
                .findFirst()
                .orElse("");
        if (name.isEmpty() && mail.isEmpty()) {
            return new Result(null, null);
        }
        if (!mapped.columns(DetailColumn.CONTACT_CONSENT.name()).stream().allMatch(it -> agrees(line.typed(it)))) {
            return new Result(null, REFUSED);
        }
        ObjectNode sent =
                JsonNodeFactory.instance.objectNode().put("name", name).put("mail", mail);
        Map.of("position", DetailColumn.CONTACT_POSITION, "phone", DetailColumn.CONTACT_PHONE)
                .forEach((field, column) -> {
                    if (!text(line, column).isEmpty()) {
                        sent.put(field, text(line, column));
                    }
                });
        Set<String> wrong =
                check(sent).errors().stream().map(FieldError::field).collect(Collectors.toCollection(HashSet::new));
        if (text(line, DetailColumn.CONTACT_MAIL).isEmpty()
                && !wrong.contains("phone")
                && PhoneNumbers.digits(text(line, DetailColumn.CONTACT_PHONE)).isPresent()) {
            wrong.remove("mail");
        }
        if (wrong.contains("name") || wrong.contains("mail")) {
            return new Result(null, INVALID);
        }
        ObjectNode data = check(sent.remove(wrong)).data();
        return new Result(
                new ContactPerson(
                        data.path("name").asString(name),
                        data.path("position").stringValue(null),
                        data.path("mail").asString(mail),
                        data.path("phone").stringValue(null)),
                wrong.isEmpty() ? null : PARTIAL);
    }

    private FormValidationResult check(ObjectNode sent) {
        return FormDataValidator.check(
                form, sent, JsonNodeFactory.instance.objectNode(), FormDataValidator.Mode.COMPLETE);
    }

    /** An empty answer is no consent. */
    private boolean agrees(Cell answer) {
        return !headingKeywordMatcher.mentions(answer.text(), Topic.REFUSED)
                && (Boolean.TRUE.equals(YesNo.read(answer).value())
                        || headingKeywordMatcher.mentions(answer.text(), Topic.AGREED));
    }

    /** A full name beside a column of surnames does not get them twice. */
    private String name(Sheet.Line line) {
        String name = text(line, DetailColumn.CONTACT_NAME);
        String surnames = mapped.columns(DetailColumn.CONTACT_SURNAME.name()).stream()
                .map(it -> text(line.typed(it)))
                .collect(Collectors.joining(" "))
                .strip();
        return (" " + NameNormaliser.of(name)).endsWith(" " + NameNormaliser.of(surnames))
                ? name
                : (name + " " + surnames).strip();
    }

    private String text(Sheet.Line line, DetailColumn column) {
        return text(mapped.cell(line, column.name()));
    }

    private static String text(Cell cell) {
        return cell.blank() || NoValue.is(cell) || CellError.is(cell.text()) ? "" : cell.text();
    }
}

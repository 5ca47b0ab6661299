package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormSchema;
import org.hito.form.FormValidationResult;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.organisation.register.TaxIdRule;
import org.hito.platform.colombia.TaxId;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates a spreadsheet row against the form that registers one organisation. Fields that apply only to firms are ignored
 * for other kinds.
 */
final class OrganisationRowValidator {

    /** One more than the number of chain links, which is enough to reject a longer list. */
    private static final int MOST_LINKS = ChainLink.values().length + 1;

    private static final List<String> OF_FIRMS = List.of("size", "chainLinks", "anchor");

    private final FormSchema schema;
    private final OrganisationSheetColumns organisationSheetColumns;
    private final OrganisationSheetLabels sheetLabels;
    private final JsonMapper json;

    OrganisationRowValidator(
            FormSchema schema,
            OrganisationSheetColumns organisationSheetColumns,
            OrganisationSheetLabels sheetLabels,
            JsonMapper json) {
        this.schema = schema;
        this.organisationSheetColumns = organisationSheetColumns;
        this.sheetLabels = sheetLabels;
        this.json = json;
    }

    ImportLine check(Sheet.Line read) {
        List<FieldError> errors = cellErrors(read);
        Set<String> unread = errors.stream().map(FieldError::field).collect(Collectors.toSet());
        Sheet.Line line = read.withoutErrors();
        ObjectNode sent = toFormData(line, errors);
        List<String> omitted =
                Stream.of("anchor", "constituted").filter(it -> !sent.has(it)).toList();
        FormValidationResult outcome =
                FormDataValidator.check(schema, sent, json.createObjectNode(), FormDataValidator.Mode.COMPLETE);
        outcome.errors().stream()
                .filter(it -> !unread.contains(it.field()))
                .forEach(it -> errors.add(withAllowedValues(it)));
        String taxId = sent.path("taxId").asString("");
        TaxIdRule.wrong(taxId).ifPresent(errors::add);
        String name = organisationSheetColumns.of(line, Column.NAME);
        if (!errors.isEmpty()) {
            return new ImportLine(line.number(), cut(name), null, errors, null, null);
        }
        ObjectNode data = outcome.data();
        data.remove(omitted);
        return new ImportLine(
                        line.number(), name, json.treeToValue(data, RegisterActorForm.class), List.of(), null, null)
                .withDigit(digitWorkedOut(line));
    }

    /** Whether the row has a size, a chain link or an anchor mark that is ignored because it describes no firm. */
    boolean ignoresFirmData(Sheet.Line line) {
        return !organisationSheetColumns.choice(line, Column.KIND).equals(ActorKind.FIRM.name())
                && (!organisationSheetColumns.of(line, Column.SIZE).isEmpty()
                        || !organisationSheetColumns
                                .of(line, Column.CHAIN_LINKS)
                                .isEmpty()
                        || Boolean.TRUE.equals(organisationSheetColumns.answer(line, Column.ANCHOR)));
    }

    /** Returns an error for each cell that holds a spreadsheet error value instead of data. */
    private List<FieldError> cellErrors(Sheet.Line line) {
        return Arrays.stream(Column.values())
                .filter(it -> CellError.is(organisationSheetColumns.of(line, it)))
                .map(it -> new FieldError(
                        it.field(), "type", Map.of("kind", "cell", "limit", organisationSheetColumns.of(line, it))))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Adds the allowed values to the error, because a file, unlike a form, does not show them. */
    private FieldError withAllowedValues(FieldError error) {
        Enum<?>[] choices = switch (error.code() + " " + OrganisationImport.withoutIndex(error.field())) {
            case "option kind" -> ActorKind.values();
            case "option size" -> FirmSize.values();
            case "option chainLinks" -> ChainLink.values();
            default -> new Enum<?>[0];
        };
        if (choices.length == 0) {
            return error;
        }
        String known = Arrays.stream(choices)
                .map(it -> sheetLabels.word(it, LocaleContextHolder.getLocale()))
                .collect(Collectors.joining(", "));
        return new FieldError(error.field(), error.code(), Map.of("kind", "words", "limit", known));
    }

    private ObjectNode toFormData(Sheet.Line line, List<FieldError> errors) {
        ObjectNode sent = json.createObjectNode();
        text(sent, "name", organisationSheetColumns.of(line, Column.NAME));
        text(sent, "taxId", taxId(line));
        text(sent, "kind", organisationSheetColumns.choice(line, Column.KIND));
        text(sent, "size", organisationSheetColumns.choice(line, Column.SIZE));
        List<String> links =
                organisationSheetColumns.links(line).stream().limit(MOST_LINKS).toList();
        if (!links.isEmpty()) {
            links.forEach(sent.putArray("chainLinks")::add);
        }
        answer(line, Column.ANCHOR, "anchor", errors).ifPresent(it -> sent.put("anchor", it));
        answer(line, Column.CONSTITUTED, "constituted", errors).ifPresent(it -> sent.put("constituted", it));
        text(sent, "municipality", organisationSheetColumns.of(line, Column.MUNICIPALITY));
        if (!sent.path("kind").asString("").equals("FIRM")) {
            sent.remove(OF_FIRMS);
        }
        return sent;
    }

    /** Returns the tax id in the form's format, or the cell unchanged if it is not a tax id. */
    private String taxId(Sheet.Line line) {
        String written = organisationSheetColumns.taxIds().of(line);
        return TaxId.read(written)
                .map(it -> it.taxId().digits() + "-" + it.checkDigit())
                .orElse(written);
    }

    /** Whether the cell has the tax id without its check digit. */
    private boolean digitWorkedOut(Sheet.Line line) {
        String written = organisationSheetColumns.taxIds().of(line);
        String digits =
                written.replaceFirst("[.,]0$", "").replaceAll("[^0-9]", "").replaceFirst("^0+", "");
        return TaxId.read(written)
                .filter(it -> it.taxId().digits().equals(digits))
                .isPresent();
    }

    private Optional<Boolean> answer(Sheet.Line line, Column column, String field, List<FieldError> errors) {
        String written = organisationSheetColumns.of(line, column);
        if (written.isEmpty()) {
            return Optional.empty();
        }
        Boolean answer = organisationSheetColumns.answer(line, column);
        if (answer == null) {
            errors.add(new FieldError(field, "type", Map.of("kind", "answer")));
        }
        return Optional.ofNullable(answer);
    }

    private static void text(ObjectNode sent, String field, String value) {
        if (!value.isEmpty()) {
            sent.put(field, value);
        }
    }

    private static @Nullable String cut(String name) {
        return name.isEmpty() ? null : name.length() > 160 ? name.substring(0, 160) : name;
    }
}

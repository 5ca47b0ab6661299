package org.hito.admin.invitation;

import static org.hito.admin.invitation.PersonField.EMAIL;
import static org.hito.admin.invitation.PersonField.FIRST_NAME;
import static org.hito.admin.invitation.PersonField.FULL_NAME;
import static org.hito.admin.invitation.PersonField.MIDDLE_NAME;
import static org.hito.admin.invitation.PersonField.NAME;
import static org.hito.admin.invitation.PersonField.SECOND_SURNAME;
import static org.hito.admin.invitation.PersonField.SURNAME;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Recognises the columns of a list of people, including the contact exports of Outlook and Google. */
@Component
class PeopleSchema implements ImportSchema {

    private static final int MAX_PEOPLE = 2_000;
    private static final int NUMBERED_ADDRESSES = 9;

    private final ImportTarget target;

    PeopleSchema(MessageSource texts) {
        Vocabulary<PersonField> headings = Vocabulary.of(texts, PersonField.class);
        for (String heading : Vocabulary.words(texts, "PersonField.EMAIL.numbered")) {
            headings.add(
                    EMAIL,
                    IntStream.rangeClosed(1, NUMBERED_ADDRESSES)
                            .mapToObj(it -> heading.replace("#", String.valueOf(it)))
                            .toList());
        }
        List<ImportField> fields =
                Stream.of(PersonField.values()).map(PeopleSchema::field).toList();
        target = new ImportTarget(
                "people", Message.of("identity.people.title"), fields, headings.map(PersonField::name));
    }

    private static ImportField field(PersonField constant) {
        ImportField field = ImportField.of(constant, ImportField.Type.TEXT);
        return Set.of(NAME, SURNAME, EMAIL).contains(constant) ? field.asRepeatable() : field;
    }

    @Override
    public List<ImportTarget> targets() {
        return List.of(target);
    }

    @Override
    public Sheet sheet(Workbook workbook, @Nullable String name, @Nullable Integer headingRow) {
        Sheet sheet = ImportSchema.super.sheet(workbook, name, headingRow);
        if (sheet.lines().size() > MAX_PEOPLE) {
            throw new TooLarge("problem.people-list-lines", MAX_PEOPLE);
        }
        return sheet;
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        List<@Nullable String> keys = new ArrayList<>(target.recognise(sheet));
        if (includes(sheet, keys, NAME, SURNAME) || (keys.contains(FIRST_NAME.name()) && keys.contains(NAME.name()))) {
            reassign(keys, NAME, keys.contains(FULL_NAME.name()) ? null : FULL_NAME);
        }
        if (includes(sheet, keys, NAME, MIDDLE_NAME)) {
            reassign(keys, MIDDLE_NAME, null);
        }
        if (includes(sheet, keys, SURNAME, SECOND_SURNAME)) {
            reassign(keys, SECOND_SURNAME, null);
        }
        Set<String> taken = new HashSet<>();
        for (int column = 0; column < keys.size(); column++) {
            String key = keys.get(column);
            if (key != null && !taken.add(key) && !continues(sheet, column, key)) {
                keys.set(column, null);
            }
        }
        EmailColumnDetector.correct(sheet, keys);
        return keys;
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return List.of(EmailColumnDetector.choice(sheet, proposed));
    }

    /** Further columns of a field are read if they hold addresses, or if one heading is merged across them. */
    private static boolean continues(Sheet sheet, int column, String key) {
        return key.equals(EMAIL.name())
                || (field(PersonField.valueOf(key)).repeatable()
                        && sheet.header().get(column).equals(sheet.header().get(column - 1)));
    }

    private static void reassign(List<@Nullable String> keys, PersonField from, @Nullable PersonField to) {
        keys.set(keys.indexOf(from.name()), to == null ? null : to.name());
    }

    /** Whether one column includes the other in most rows. A single Juan Martín whose surname is Martín does not decide it. */
    private static boolean includes(Sheet sheet, List<@Nullable String> keys, PersonField whole, PersonField part) {
        int outer = keys.indexOf(whole.name());
        int inner = keys.indexOf(part.name());
        if (outer < 0 || inner < 0) {
            return false;
        }
        List<Sheet.Line> filled =
                sheet.lines().stream().filter(it -> !it.cell(inner).isEmpty()).toList();
        return 2
                        * filled.stream()
                                .filter(it -> PersonRow.includes(it.cell(outer), it.cell(inner)))
                                .count()
                > filled.size();
    }

    @Override
    public List<Message> problems(MappedSheet sheet) {
        return Stream.of(FULL_NAME, NAME, FIRST_NAME).anyMatch(it -> sheet.has(it.name()))
                ? List.of()
                : List.of(Message.of("identity.list.unclear"));
    }
}

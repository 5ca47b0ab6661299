package org.hito.form;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.NameNormaliser;
import tools.jackson.databind.JsonNode;

/** Recognises the rows of a list by their names, as a person would. */
public final class RowNames {

    private RowNames() {}

    /** The field that names a row: the first text of one line, or else the first longer text. */
    public static Optional<FormField> field(FormField list) {
        return firstText(FormField.flatten(list.children()));
    }

    static Optional<FormField> firstText(List<FormField> fields) {
        return Stream.of(FieldType.TEXTFIELD, FieldType.TEXTAREA)
                .flatMap(type -> fields.stream().filter(it -> it.type() == type))
                .findFirst();
    }

    /** The text by which names are compared. It ignores case, accents, punctuation and an organisation's legal form. */
    public static String normalised(FormField field, JsonNode name) {
        String text = name.isValueNode() ? name.asString("") : "";
        return field.holdsOrganisation() ? NameNormaliser.withoutLegalForm(text) : NameNormaliser.of(text);
    }
}

package org.hito.onboarding.workbook;

import java.util.List;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;

/**
 * The fields of the initiative import form that one workbook sheet holds: either one repeating list, or all fields outside
 * the lists.
 *
 * @param list the key of the list; empty for the fields outside the lists
 */
record SheetPart(String list, String name, List<FormField> fields) {

    /** The first part has the fields outside the lists, and is called {@code mainName}. */
    static List<SheetPart> of(FormSchema schema, String mainName) {
        List<FormField> all = FormField.flatten(schema.fields());
        SheetPart main = new SheetPart(
                "",
                mainName,
                all.stream().filter(it -> it.type() != FieldType.LIST).toList());
        Stream<SheetPart> lists = all.stream()
                .filter(it -> it.type() == FieldType.LIST)
                .map(it -> new SheetPart(it.key(), it.label(), FormField.flatten(it.children())));
        return Stream.concat(Stream.of(main), lists).toList();
    }

    boolean isList() {
        return !list.isEmpty();
    }

    String key() {
        return isList() ? list : "initiative";
    }

    /** The path of a field in the answers of the form. */
    String path(int row, String field) {
        return isList() ? list + "[" + row + "]." + field : field;
    }
}

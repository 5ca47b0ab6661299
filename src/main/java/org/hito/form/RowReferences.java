package org.hito.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.hito.platform.text.NameNormaliser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fields that name a row of another list in their form, as a connection names its ends. The answer is the row's name. A page sends
 * the row's id instead, so that the field follows a row that is renamed.
 */
public final class RowReferences {

    private static final String BY_ID = "_row:";

    private RowReferences() {}

    /** The rows that a field can name, for a drop-down list. */
    static List<FormOption> options(FormField reference, List<FormField> form, JsonNode answers) {
        return names(reference, form, answers).stream()
                .map(it -> new FormOption(valueOf(it), it.text()))
                .toList();
    }

    private static String valueOf(FieldSlot name) {
        String id = RowIds.of(name.holder());
        return id.isEmpty() ? name.text() : BY_ID + id;
    }

    /** The option with exactly this name, or else with a name that is only spelt differently. */
    static Optional<FormOption> named(String name, List<FormOption> options) {
        String plain = NameNormaliser.of(name);
        return options.stream()
                .filter(it -> it.label().equals(name))
                .findFirst()
                .or(() -> options.stream()
                        .filter(it -> !plain.isEmpty()
                                && NameNormaliser.of(it.label()).equals(plain))
                        .findFirst());
    }

    /** Replaces the ids that a page sent with the names that their rows have now. */
    static void resolve(List<FormField> form, ObjectNode answers) {
        forEach(form, answers, List.of(answers), (slot, options) -> {
            if (slot.text().startsWith(BY_ID)) {
                slot.holder()
                        .put(
                                slot.field().key(),
                                labelOf(slot.text(), options.get(0)).orElse(null));
            }
        });
    }

    /** After a merge, lets the fields that one writer filled follow the rows that the other renamed. */
    public static void followRenames(FormSchema schema, ObjectNode merged, ObjectNode mine, ObjectNode theirs) {
        forEach(schema.fields(), merged, List.of(merged, mine, theirs), (slot, options) -> {
            List<FormOption> now = options.get(0);
            if (named(slot.text(), now).isEmpty()) {
                options.stream()
                        .flatMap(it -> named(slot.text(), it).stream())
                        .flatMap(it -> labelOf(it.value(), now).stream())
                        .findFirst()
                        .ifPresent(it -> slot.holder().put(slot.field().key(), it));
            }
        });
    }

    /** The answers that name no row. */
    public static List<FieldSlot> unknown(FormSchema schema, ObjectNode answers) {
        List<FieldSlot> unknown = new ArrayList<>();
        forEach(schema.fields(), answers, List.of(answers), (slot, options) -> {
            if (named(slot.text(), options.get(0)).isEmpty()) {
                unknown.add(slot);
            }
        });
        return unknown;
    }

    /** The names that an earlier row has too, in lists whose names must differ. */
    public static List<FieldSlot> repeatedNames(FormSchema schema, ObjectNode answers) {
        Set<List<String>> seen = new HashSet<>();
        return FieldSlot.in(schema.fields(), answers)
                .filter(it -> it.field().properties().containsKey(FormField.UNIQUE))
                .filter(it -> !NameNormaliser.of(it.text()).isEmpty())
                .filter(it -> !seen.add(List.of(it.field().path(), NameNormaliser.of(it.text()))))
                .toList();
    }

    /** Visits each answered reference with the options that it has in each of these versions of the answers. */
    private static void forEach(
            List<FormField> form,
            ObjectNode answers,
            List<ObjectNode> versions,
            BiConsumer<FieldSlot, List<List<FormOption>>> action) {
        Map<String, List<List<FormOption>>> byField = new HashMap<>();
        List<FieldSlot> slots = FieldSlot.in(form, answers)
                .filter(it -> it.field().isReference() && !it.text().isBlank())
                .toList();
        for (FieldSlot slot : slots) {
            action.accept(
                    slot,
                    byField.computeIfAbsent(
                            slot.field().path(),
                            path -> versions.stream()
                                    .map(it -> options(slot.field(), form, it))
                                    .toList()));
        }
    }

    private static Optional<String> labelOf(String value, List<FormOption> options) {
        return options.stream()
                .filter(it -> it.value().equals(value))
                .map(FormOption::label)
                .findFirst();
    }

    private static List<FieldSlot> names(FormField reference, List<FormField> form, JsonNode answers) {
        String column = reference.referencedField();
        return FieldSlot.in(form, answers)
                .filter(it -> it.field().path().equals(column) && !it.text().isBlank())
                .toList();
    }
}

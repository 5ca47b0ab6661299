package org.hito.workflow.list;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FieldSlot;
import org.hito.form.FormSchema;
import org.hito.form.RowReferences;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Rejects two rows with one name, and a reference to no row. Faults of the initial values pass, so that stored answers stay editable. */
public final class RowNameChecks {

    private RowNameChecks() {}

    public static List<FieldError> errors(FormSchema schema, ObjectNode answers, @Nullable ObjectNode initial) {
        return Stream.concat(
                        errors("same-name", it -> RowReferences.repeatedNames(schema, it), answers, initial),
                        errors("no-row", it -> RowReferences.unknown(schema, it), answers, initial))
                .toList();
    }

    private static Stream<FieldError> errors(
            String kind,
            Function<ObjectNode, List<FieldSlot>> faults,
            ObjectNode answers,
            @Nullable ObjectNode initial) {
        List<String> stored = initial == null
                ? List.of()
                : faults.apply(initial).stream().map(FieldSlot::text).toList();
        return faults.apply(answers).stream()
                .filter(it -> !stored.contains(it.text()))
                .map(it -> new FieldError(it.name(), "option", Map.of("kind", kind, "actual", it.text())));
    }
}

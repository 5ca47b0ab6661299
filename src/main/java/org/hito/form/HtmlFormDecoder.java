package org.hito.form;

import java.util.List;
import org.hito.platform.problem.TooLarge;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the parameters of the HTML form that {@code templates/form/fields.html} renders to the JSON that the REST API
 * accepts. Uploaded files arrive as document ids under their field's name. Parameters that start with {@code _} belong to
 * the page. Other unknown parameters are passed on, so that validation rejects them.
 */
public final class HtmlFormDecoder {
    /** Parameter that says which button was pressed. */
    public static final String ACTION = "_action";
    /** The parameter that names a checkbox, choice, list or row that the page showed, whether or not it sent a value. */
    static final String SHOWN = "_shown";

    private static final int MOST_PARAMETERS = 50_000;
    private static final int MOST_CHARACTERS = 16_000_000;

    private HtmlFormDecoder() {}

    /** As {@link #decode(FormSchema, MultiValueMap, ObjectNode)}, for forms without initial data. */
    public static ObjectNode decode(FormSchema schema, MultiValueMap<String, String> params) {
        return decode(schema, params, JsonNodeFactory.instance.objectNode());
    }

    /**
     * Returns the entered data, without empty rows and currently hidden fields. Unparsable numbers remain text.
     *
     * @throws TooLarge if the request is larger than any real form
     */
    public static ObjectNode decode(FormSchema schema, MultiValueMap<String, String> params, ObjectNode initial) {
        return RowIds.removedFrom(decodeWithRowIds(schema, params, initial));
    }

    /** The same, with the {@link RowIds} that the page sent. */
    public static ObjectNode decodeWithRowIds(
            FormSchema schema, MultiValueMap<String, String> params, ObjectNode initial) {
        checkSize(params);
        ObjectNode data = new ParameterReader(params, false).read(schema.fields());
        FieldVisibility.dropHidden(schema.fields(), data, initial);
        return data;
    }

    /** Whether the pressed button only changes the page: it adds, removes or moves a row, detaches a document or refreshes. */
    public static boolean isEdit(MultiValueMap<String, String> params) {
        return RowAction.of(params.getFirst(ACTION)).isPresent();
    }

    /**
     * Returns the data to show next: the input, with the change that the pressed button requests. Empty rows stay while the
     * user is editing. After any other button they are dropped from lists that have filled rows, so that errors refer to the
     * rows shown. Rows keep their {@link RowIds}.
     */
    public static ObjectNode edit(FormSchema schema, MultiValueMap<String, String> params, ObjectNode initial) {
        checkSize(params);
        boolean atWork = params.getFirst(ACTION) == null || isEdit(params);
        ObjectNode data = new ParameterReader(params, atWork).read(schema.fields());
        if (!atWork) {
            keepBlank(schema.fields(), data, new ParameterReader(params, true).read(schema.fields()));
        }
        FieldVisibility.dropHidden(schema.fields(), data, initial);
        RowAction.of(params.getFirst(ACTION)).ifPresent(action -> action.apply(schema, data));
        return data;
    }

    /** The rows of a list as the page holds them, with blank rows, read-only values and {@link RowIds}. */
    public static ArrayNode rows(
            FormSchema schema, FormField list, MultiValueMap<String, String> params, ObjectNode initial) {
        checkSize(params);
        ObjectNode data =
                ReadOnlyOverlay.of(schema.fields(), new ParameterReader(params, true).read(schema.fields()), initial);
        return list.valueIn(data) instanceof ArrayNode rows ? rows : data.arrayNode();
    }

    /** Keeps the rows of a list that has only blank rows. No error refers to them, and the form stays as it was. */
    private static void keepBlank(List<FormField> fields, ObjectNode data, ObjectNode shown) {
        for (FormField field : fields) {
            if (!field.hasKey()) {
                keepBlank(field.children(), data, shown);
            } else if (field.type() == FieldType.GROUP
                    && data.get(field.key()) instanceof ObjectNode inside
                    && shown.get(field.key()) instanceof ObjectNode typed) {
                keepBlank(field.children(), inside, typed);
            } else if (field.type() == FieldType.LIST
                    && data.path(field.key()).isEmpty()
                    && !shown.path(field.key()).isEmpty()) {
                data.set(field.key(), shown.get(field.key()));
            }
        }
    }

    private static void checkSize(MultiValueMap<String, String> params) {
        long count = 0;
        long characters = 0;
        for (var entry : params.entrySet()) {
            List<String> values = entry.getValue() == null ? List.of() : entry.getValue();
            count += values.size();
            characters += entry.getKey().length();
            for (String value : values) {
                characters += value == null ? 0 : value.length();
            }
        }
        if (count > MOST_PARAMETERS) {
            throw new TooLarge("problem.too-many-fields", MOST_PARAMETERS);
        }
        if (characters > MOST_CHARACTERS) {
            throw new TooLarge("problem.too-many-characters", MOST_CHARACTERS);
        }
    }
}

package org.hito.workflow.task;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.GridView;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.RowRule;
import org.hito.platform.BadInput;
import org.hito.platform.ProblemException;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds rows from pasted text or an uploaded spreadsheet to the editable tables (grids) of a form page. They are
 * validated with the form, like typed rows.
 */
@Component
class FormGrids {

    /** Prefix of the parameter with a grid's spreadsheet, which is not stored as a document. */
    static final String FILE = "_sheet.";

    private static final String PASTED = "_pasted.";
    private static final String TICK = "_tick.";
    private static final String SHOWN = "_shown";
    private static final String REPORT = FormGrids.class.getName() + ".";

    private final GridRows rows;
    private final MessageSource messages;
    private final HttpServletRequest request;

    FormGrids(GridRows rows, MessageSource messages, HttpServletRequest request) {
        this.rows = rows;
        this.messages = messages;
        this.request = request;
    }

    /** An import never submits the form: the user sees the new rows first. */
    void importRows(
            FormSchema schema, MultiValueMap<String, String> params, MultiValueMap<String, MultipartFile> files) {
        String action = params.getFirst(HtmlFormDecoder.ACTION);
        for (FormField list : grids(schema)) {
            String pasted = Objects.requireNonNullElse(params.getFirst(PASTED + list.key()), "");
            MultipartFile sent = files.getFirst(FILE + list.key());
            MultipartFile file = sent == null || sent.isEmpty() ? null : sent;
            boolean pending = (file != null || !pasted.isBlank()) && !"discard".equals(action);
            if (pending || ("import:" + list.key()).equals(action)) {
                params.set(HtmlFormDecoder.ACTION, "refresh");
                request.setAttribute(REPORT + list.key(), importInto(schema, list, params, pasted, file));
            }
        }
    }

    Map<String, GridView> views(FormSchema schema, ObjectNode data, UUID initiative) {
        return grids(schema).stream()
                .collect(Collectors.toMap(
                        FormField::key,
                        list -> new GridView(
                                rows.verdicts(initiative, list, data.path(list.key())),
                                (GridView.ImportReport) request.getAttribute(REPORT + list.key()))));
    }

    private static List<FormField> grids(FormSchema schema) {
        return FormField.flatten(schema.fields()).stream()
                .filter(it -> it.rows() != null && it.rows().addRemove() && !it.readonly())
                .filter(it -> "true".equals(it.properties().get("grid")))
                .toList();
    }

    private GridView.ImportReport importInto(
            FormSchema schema,
            FormField list,
            MultiValueMap<String, String> params,
            String pasted,
            @Nullable MultipartFile file) {
        JsonNode existing = HtmlFormDecoder.decode(schema, params).path(list.key());
        try {
            GridRows.Imported imported = read(list, existing, pasted, file);
            int total = existing.size() + imported.rows().size();
            if (total > RowRule.MAX_ROWS) {
                throw new BadInput("problem.grid-rows", RowRule.MAX_ROWS, total);
            }
            append(list, imported.rows(), params);
            List<String> lines = new ArrayList<>(imported.warnings());
            lines.add(0, text("grid.imported", imported.rows().size()));
            return new GridView.ImportReport(false, lines, "");
        } catch (ProblemException problem) {
            return new GridView.ImportReport(true, List.of(text(problem.messageKey(), problem.args())), pasted);
        }
    }

    private GridRows.Imported read(FormField list, JsonNode existing, String pasted, @Nullable MultipartFile file) {
        if ((file == null) == pasted.isBlank()) {
            throw new BadInput("problem.grid-source");
        }
        // Pasted cells are separated by tabs or semicolons, never by commas, because names contain commas.
        return rows.read(
                list, existing, file == null ? UploadedFile.pasted("sep=;\n" + pasted) : UploadedFile.of(file));
    }

    /** Blank rows are dropped. New rows get indexes beyond any that a page sends; reading the parameters closes the gap. */
    private static void append(FormField list, List<Map<String, String>> added, MultiValueMap<String, String> params) {
        String prefix = list.key() + "[";
        params.entrySet()
                .removeIf(it ->
                        it.getKey().startsWith(prefix) && it.getValue().stream().allMatch(String::isBlank));
        params.computeIfPresent(SHOWN, (key, names) -> names.stream()
                .filter(it -> !it.startsWith(prefix))
                .toList());
        List<String> ticked = FormField.flatten(list.children()).stream()
                .map(FormField::key)
                .filter(params.getOrDefault(TICK + list.key(), List.of())::contains)
                .toList();
        int index = RowRule.MAX_ROWS;
        for (Map<String, String> row : added) {
            index++;
            String name = prefix + index + "].";
            ticked.forEach(key -> params.set(name + key, "true"));
            row.forEach((key, value) -> params.set(name + key, value));
        }
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

package org.hito.workflow.list;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.command.FormVersion;
import org.hito.form.CarriedList;
import org.hito.form.FormField;
import org.hito.form.FormListView;
import org.hito.form.FormListView.Report;
import org.hito.form.FormSchema;
import org.hito.form.HiddenFields;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.HtmlFormEncoder;
import org.hito.form.PasteSource;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.upload.UploadStore;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.workflow.paste.PastedRows;
import org.hito.workflow.prefill.EarlierAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds pasted, imported and ticked rows to the parameters of a form's page, and undoes that. They are validated with the form,
 * like typed rows. Adding rows never submits the form: the user sees them first.
 */
@Component
public class ListAdditions {

    /** Prefix of the parameter with a list's spreadsheet, which is not stored as a document. */
    public static final String FILE = "_sheet.";

    private static final String REPORT = ListAdditions.class.getName() + ".";

    private static final Pattern UPLOAD_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final PastedRows pastedRows;
    private final UploadStore uploads;
    private final EarlierAnswers earlierAnswers;
    private final MessageSource messages;
    private final HttpServletRequest request;

    ListAdditions(
            PastedRows pastedRows,
            UploadStore uploads,
            EarlierAnswers earlierAnswers,
            MessageSource messages,
            HttpServletRequest request) {
        this.pastedRows = pastedRows;
        this.uploads = uploads;
        this.earlierAnswers = earlierAnswers;
        this.messages = messages;
        this.request = request;
    }

    /** Returns whether the page has a result to show, so that a pressed submit button must not leave it. */
    public boolean apply(
            FormSchema schema,
            ObjectNode initial,
            MultiValueMap<String, String> params,
            MultiValueMap<String, MultipartFile> files,
            @Nullable UUID initiative) {
        if ("discard".equals(params.getFirst(HtmlFormDecoder.ACTION))) {
            return false;
        }
        boolean reported = false;
        for (FormField list : schema.lists()) {
            MultipartFile file = files.getFirst(FILE + list.path());
            ListRequest asked = new ListRequest(list, params, file == null || file.isEmpty() ? null : file);
            if (asked.isForAnotherControl()) {
                continue;
            }
            Report report = null;
            if (asked.carries() || asked.pastes() || asked.pressed("undo")) {
                report = add(
                        asked,
                        HtmlFormDecoder.rows(schema, list, params, initial),
                        initiative == null ? null : earlierAnswers.of(initiative, schema, form -> form));
            } else if (asked.settles()) {
                report = droppedValues(list, HtmlFormDecoder.rows(schema, list, params, initial));
            }
            if (report != null) {
                request.setAttribute(REPORT + list.path(), report);
                reported = true;
            }
        }
        if (reported
                && Objects.toString(params.getFirst(HtmlFormDecoder.ACTION), ":")
                        .contains(":")) {
            params.set(HtmlFormDecoder.ACTION, "refresh");
        }
        return reported;
    }

    /** The text of a list's paste box. It stays there until its rows are in the list. */
    String pasted(FormField list) {
        Report report = report(list);
        return report == null
                ? Objects.toString(request.getParameter(ListRequest.BOX + list.path()), "")
                : report.pasted();
    }

    /** What the current request has done to a list. */
    @Nullable
    Report report(FormField list) {
        return (Report) request.getAttribute(REPORT + list.path());
    }

    /** Changes nothing unless all of it succeeds. */
    private Report add(ListRequest asked, ArrayNode shown, EarlierAnswers.@Nullable Reader earlier) {
        try {
            ArrayNode before = asked.earlierRows().orElse(shown);
            if (asked.pressed("undo")) {
                write(asked, before);
                return new Report(false, false, List.of(text("list.undone")), asked.unusedText(), null, null);
            }
            Optional<CarriedRows> carried = CarriedList.of(asked.list())
                    .filter(it -> asked.list().hasOwnRows())
                    .flatMap(list -> Optional.ofNullable(earlier).map(it -> new CarriedRows(list, it.rows(list))));
            ArrayNode rows = before.deepCopy();
            List<String> lines = new ArrayList<>();
            if (asked.carries()) {
                int added = carried.map(it -> it.add(asked.carriedIds(), rows)).orElse(0);
                if (added == 0) {
                    throw new BadInput("problem.list-nothing-ticked");
                }
                lines.add(text("list.carried", added));
            }
            carried.ifPresent(it -> it.addWordings(rows));
            MultipartFile sent = asked.file();
            UploadedFile file = sent == null ? keptFile(asked) : UploadedFile.of(sent);
            PastedRows.Result result =
                    asked.pastes() ? paste(asked, file, rows) : new PastedRows.Result(rows, List.of(), null);
            carried.ifPresent(it -> it.completeNew(result.rows()));
            lines.addAll(result.messages());
            write(asked, result.rows());
            PasteSource source = result.source();
            String waiting = source == null || source.openQuestions().isEmpty() ? "" : asked.text();
            String upload = sent == null || file == null
                    ? asked.upload()
                    : uploads.keep(purpose(asked), file).toString();
            return new Report(
                    false, false, lines, box(asked, waiting), before.toString(), reading(asked, source, upload));
        } catch (ProblemException problem) {
            List<String> lines = List.of(text(problem.messageKey(), problem.args()));
            boolean full = problem.messageKey().equals("problem.paste-rows");
            return new Report(true, full, lines, box(asked, asked.text()), null, null);
        }
    }

    /** What the user has typed into the box comes first. A table that came as HTML is still where it was copied from. */
    private static String box(ListRequest asked, String notTaken) {
        return asked.unusedText().isBlank() && !SheetReader.isHtml(notTaken) ? notTaken : asked.unusedText();
    }

    /** A page cannot send a file twice, so it is kept for the user's answers about it. */
    private @Nullable UploadedFile keptFile(ListRequest asked) {
        if (asked.upload().isEmpty()) {
            return null;
        }
        return Optional.of(asked.upload())
                .filter(UPLOAD_ID.asMatchPredicate())
                .flatMap(it -> uploads.kept(purpose(asked), UUID.fromString(it)))
                .orElseThrow(() -> new BadInput("problem.list-file-gone"));
    }

    private static String purpose(ListRequest asked) {
        return "list:" + asked.list().path();
    }

    private PastedRows.Result paste(ListRequest asked, @Nullable UploadedFile file, ArrayNode rows) {
        if ((file == null) == asked.text().isBlank()) {
            throw new BadInput("problem.list-source");
        }
        return file == null
                ? pastedRows.paste(asked.list(), rows, asked.text(), asked.anchor(), asked.ticked(), asked.reading())
                : pastedRows.importFile(asked.list(), rows, file, asked.ticked(), asked.reading());
    }

    private static void write(ListRequest asked, ArrayNode rows) {
        HtmlFormEncoder.replace(asked.list(), rows, asked.params(), LocaleContextHolder.getLocale());
    }

    private static FormListView.@Nullable Reading reading(
            ListRequest asked, @Nullable PasteSource source, String upload) {
        return source == null
                ? null
                : new FormListView.Reading(
                        source,
                        asked.text(),
                        upload,
                        asked.cell(),
                        asked.reading().replaces(),
                        asked.ticked(),
                        asked.carriedIds());
    }

    /** The answer about an unknown choice can hide fields that have pasted values. Null if it hides none. */
    private @Nullable Report droppedValues(FormField list, ArrayNode rows) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            ObjectNode row = (ObjectNode) rows.get(i);
            for (FormField field : HiddenFields.in(list, row)) {
                JsonNode value = row.path(field.key());
                if (!FormVersion.isEmpty(value) && !field.preselected().equals(Optional.of(value))) {
                    lines.add(text(
                            "list.dropped",
                            i + 1,
                            field.label(),
                            value.isNumber() ? value.decimalValue() : value.asString("")));
                }
            }
        }
        return lines.isEmpty() ? null : new Report(false, false, lines, "", null, null);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

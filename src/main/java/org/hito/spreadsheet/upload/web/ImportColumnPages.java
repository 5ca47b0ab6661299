package org.hito.spreadsheet.upload.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.NotACommand;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.ProblemException;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ColumnGroup;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page where the owner of an upload corrects its sheets and columns and answers questions. */
@Controller
@RequestMapping("/imports")
class ImportColumnPages {

    private final Map<String, Importer> importers;
    private final Imports imports;
    private final UploadStore store;

    ImportColumnPages(List<Importer> importers, Imports imports, UploadStore store) {
        this.importers = importers.stream().collect(Collectors.toMap(Importer::name, it -> it));
        this.imports = imports;
        this.store = store;
    }

    public record SheetView(MappedSheet mapped, List<Question> questions, List<ColumnGroup> groups) {

        public List<Question> asked() {
            return questions.stream()
                    .filter(it -> it.choice() != Question.Choice.OPTIONAL)
                    .toList();
        }

        public List<Question> offered() {
            return questions.stream()
                    .filter(it -> it.choice() == Question.Choice.OPTIONAL)
                    .toList();
        }
    }

    /** A choice of sheets in the query starts again, because the stored answers describe other columns. */
    @TodayOnly
    @GetMapping("/columns/{id}")
    String columns(@PathVariable String id, @RequestParam Map<String, String> query, Model model) {
        UUID uploadId = Ids.of(id);
        Importer importer = importerOf(uploadId);
        Answers sheets = new Answers(query).aboutSheets();
        return show(
                importer, imports.open(importer, uploadId, sheets.values().isEmpty() ? null : sheets), false, model);
    }

    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @PostMapping("/columns/{id}")
    String answer(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> form,
            Model model,
            HttpServletResponse response) {
        UUID uploadId = Ids.of(id);
        Importer importer = importerOf(uploadId);
        Answers answers = new Answers(form.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, it -> String.join(Question.SEPARATOR, it.getValue()))))
                .only(key -> !key.startsWith("_"));
        // A preview sends only the answers that it asks for.
        Upload upload = form.containsKey("_add")
                ? imports.openWith(importer, uploadId, answers)
                : imports.open(importer, uploadId, answers);
        if (!upload.mapping().settled()) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return show(importer, upload, true, model);
        }
        try {
            return "redirect:" + imports.preview(importer, upload);
        } catch (ProblemException rejection) {
            response.setStatus(rejection.status().value());
            model.addAttribute("rejection", rejection);
            return show(importer, upload, true, model);
        }
    }

    /** The progress of the user's own import, which a page polls while it waits. */
    @TodayOnly
    @GetMapping("/progress")
    String progress() {
        return "spreadsheet/progress :: running";
    }

    private Importer importerOf(UUID upload) {
        return Optional.ofNullable(importers.get(store.importer(upload)))
                .orElseThrow(() -> new NotFound("problem.import-not-found"));
    }

    private static String show(Importer importer, Upload upload, boolean submitted, Model model) {
        Mapping mapping = upload.mapping();
        model.addAttribute("upload", upload);
        model.addAttribute("importer", importer.name());
        model.addAttribute("uploadPath", importer.uploadPath(upload.scope()));
        model.addAttribute(
                "sheets",
                mapping.sheets().stream()
                        .map(it -> new SheetView(it, aboutColumns(it.questions()), ColumnGroup.of(it)))
                        .toList());
        model.addAttribute("problems", mapping.awaitsBlock() ? List.of() : mapping.problems());
        model.addAttribute("unanswered", submitted && !mapping.awaitsBlock() ? mapping.openQuestions() : List.of());
        return "spreadsheet/columns";
    }

    /** The block is chosen in a form of its own. */
    private static List<Question> aboutColumns(List<Question> questions) {
        return questions.stream().filter(it -> !it.key().equals(Answers.BLOCK)).toList();
    }
}

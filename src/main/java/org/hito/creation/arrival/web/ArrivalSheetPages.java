package org.hito.creation.arrival.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.creation.arrival.ArrivalTemplate;
import org.hito.creation.arrival.BringInInitiativeStart;
import org.hito.creation.arrival.ReadArrivalSheets.Brought;
import org.hito.creation.arrival.ReadArrivalSheets;
import org.hito.creation.arrival.ReadSheets;
import org.hito.document.UploadDocument;
import org.hito.platform.BadInput;
import org.hito.platform.TooLarge;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.FormCommands;
import org.hito.workflow.task.StartDrafts;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** An initiative in a spreadsheet: what is read becomes a draft of the form, which its director looks at and sends. */
@Controller
class ArrivalSheetPages {

    private static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private final ReadArrivalSheets sheets;
    private final ArrivalTemplate template;
    private final StartDrafts drafts;
    private final FormCommands forms;

    ArrivalSheetPages(ReadArrivalSheets sheets, ArrivalTemplate template, StartDrafts drafts, FormCommands forms) {
        this.sheets = sheets;
        this.template = template;
        this.drafts = drafts;
        this.forms = forms;
    }

    @TodayOnly
    @GetMapping("/initiatives/brought-in/file")
    String blank() {
        forms.form(BringInInitiativeStart.class, null);
        return "creation/arrival-file";
    }

    @PostMapping("/initiatives/brought-in/file")
    @NotACommand(NotACommand.Reason.UPLOAD)
    String read(
            @RequestParam List<MultipartFile> file,
            Model model,
            RedirectAttributes flash,
            HttpServletResponse response) {
        ReadSheets read;
        try {
            read = sheets.read(brought(file));
        } catch (BadInput | WrongFileType | TooLarge refused) {
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused);
            return "creation/arrival-file";
        }
        if (read.faults().isEmpty()) {
            drafts.keep(forms.form(BringInInitiativeStart.class, null), read.data());
            flash.addFlashAttribute("unused", read.unused());
            flash.addFlashAttribute("notice", "creation.arrival.file.shown");
            return "redirect:/initiatives/brought-in";
        }
        response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
        model.addAttribute("read", read);
        return "creation/arrival-file";
    }

    /** What the files say, as answers to the form {@code bring-in-initiative}, and what is wrong with them; changes nothing. */
    @PostMapping("/api/initiatives/brought-in/file")
    @NotACommand(NotACommand.Reason.UPLOAD)
    @ResponseBody
    ReadSheets preview(@RequestParam List<MultipartFile> file) {
        return sheets.read(brought(file));
    }

    /** The workbook to fill in, with an example. */
    @TodayOnly
    @GetMapping({"/initiatives/brought-in/template.xlsx", "/api/initiatives/brought-in/template.xlsx"})
    void template(HttpServletResponse response) throws IOException {
        forms.form(BringInInitiativeStart.class, null);
        response.setContentType(WORKBOOK);
        response.setHeader("Content-Disposition", "attachment; filename=\"hito.xlsx\"");
        template.write(response.getOutputStream());
    }

    private static List<Brought> brought(List<MultipartFile> files) {
        return files.stream()
                .filter(it -> !it.isEmpty())
                .map(it -> {
                    try {
                        return new Brought(
                                UploadDocument.safe(Objects.requireNonNullElse(it.getOriginalFilename(), "")),
                                it.getBytes());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .toList();
    }
}

package org.hito.results.reading.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.document.UploadDocument;
import org.hito.form.FormInvalid;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.Ids;
import org.hito.platform.ProblemException;
import org.hito.platform.past.TodayOnly;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.ReadLine;
import org.hito.results.measurement.RecordLines;
import org.hito.results.measurement.RecordValidLines;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Measurements of many indicators and firms, brought as a file or copied from it, looked at and taken in. */
@Controller
@RequestMapping("/initiatives/{id}/results/lines")
class LinesPages {

    private static final int SAMPLE = 100;

    private final RecordLines record;
    private final Indicators indicators;
    private final TeamAccess team;
    private final InitiativeFrames frames;
    private final MessageSource messages;
    private final Commands commands;

    LinesPages(
            RecordLines record,
            Indicators indicators,
            TeamAccess team,
            InitiativeFrames frames,
            MessageSource messages,
            Commands commands) {
        this.record = record;
        this.indicators = indicators;
        this.team = team;
        this.frames = frames;
        this.messages = messages;
        this.commands = commands;
    }

    /**
     * Lines as they were understood.
     *
     * @param right how many values would be recorded
     * @param sample the first of them
     */
    record Looked(long right, List<ReadLine> sample) {}

    @GetMapping
    @TodayOnly
    String blank(@PathVariable String id, Model model) {
        return show(Ids.ofInitiative(id), "", model);
    }

    /** All of them, or none and what is wrong. */
    @PostMapping
    String record(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String text,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        try {
            commands.run(RecordLines.class, Target.of(initiative), new RecordLines.SentLines(text, null));
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return looked(initiative, text, model);
        }
        return noted(initiative, flash);
    }

    /** What a file holds, as it was understood. */
    @PostMapping("/file")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/initiatives/{id}/measurements/file")
    String bring(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable MultipartFile file,
            HttpServletResponse response,
            Locale locale,
            Model model)
            throws IOException {
        UUID initiative = Ids.ofInitiative(id);
        team.mustRecord(initiative);
        try {
            if (file == null || file.isEmpty()) {
                throw new BadInput("problem.results-no-file");
            }
            RecordLines.Brought brought = record.bring(
                    initiative,
                    UploadDocument.safe(Objects.requireNonNullElse(file.getOriginalFilename(), "")),
                    file.getBytes());
            model.addAttribute("sheets", String.join(", ", brought.sheets()));
            return looked(initiative, brought.text(), model);
        } catch (ProblemException refusal) {
            response.setStatus(refusal.status().value());
            model.addAttribute("refused", messages.getMessage(refusal.messageKey(), refusal.args(), locale));
            return show(initiative, "", model);
        }
    }

    /** What was pasted, as it is understood. */
    @PostMapping("/look")
    @NotACommand(value = NotACommand.Reason.READ_ONLY, api = "POST /api/initiatives/{id}/measurements/preview")
    String look(@PathVariable String id, @RequestParam(required = false) @Nullable String text, Model model) {
        return looked(Ids.ofInitiative(id), text, model);
    }

    /** Those lines that are right; the others stay on the page. */
    @PostMapping("/right")
    String right(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String text,
            Model model,
            RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        RecordValidLines.TakenIn taken =
                commands.run(RecordValidLines.class, Target.of(initiative), new RecordValidLines.SentText(text, null));
        if (taken.left().isEmpty()) {
            return noted(initiative, flash);
        }
        model.addAttribute("taken", taken.recorded());
        return looked(initiative, taken.left(), model);
    }

    private static String noted(UUID initiative, RedirectAttributes flash) {
        flash.addFlashAttribute("notice", "results.lines.noted");
        return "redirect:/initiatives/" + initiative + "/results";
    }

    private String looked(UUID initiative, @Nullable String text, Model model) {
        try {
            List<ReadLine> read = record.look(initiative, text);
            List<ReadLine> right = read.stream().filter(ReadLine::right).toList();
            model.addAttribute(
                    "looked",
                    new Looked(right.size(), right.stream().limit(SAMPLE).toList()));
            model.addAttribute("wrong", WrongLine.of(RecordLines.errors(read), text == null ? "" : text, messages));
        } catch (FormInvalid invalid) {
            model.addAttribute("wrong", WrongLine.of(invalid));
        }
        return show(initiative, text == null ? "" : text, model);
    }

    private String show(UUID initiative, String text, Model model) {
        team.mustRecord(initiative);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("known", indicators.of(initiative));
        model.addAttribute("text", text);
        if (!model.containsAttribute("wrong")) {
            model.addAttribute("wrong", List.<WrongLine>of());
        }
        return "results/lines";
    }
}

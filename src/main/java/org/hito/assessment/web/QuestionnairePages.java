package org.hito.assessment.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.hito.assessment.questionnaire.InvalidQuestionnaire;
import org.hito.assessment.questionnaire.ItemMeasure;
import org.hito.assessment.questionnaire.LinkedPage;
import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.assessment.questionnaire.SourceTables;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.platform.AsOfTime;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooLarge;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists and loads questionnaires, and describes what a file can use. */
@Controller
@RequestMapping(Questionnaires.PAGE)
class QuestionnairePages {

    private final Questionnaires questionnaires;
    private final SourceTables tables;
    private final MessageSource texts;

    QuestionnairePages(Questionnaires questionnaires, SourceTables tables, MessageSource texts) {
        this.questionnaires = questionnaires;
        this.tables = tables;
        this.texts = texts;
    }

    @GetMapping
    String all(Model model) {
        questionnaires.requireReader();
        model.addAttribute("questionnaires", questionnaires.all());
        model.addAttribute(
                "mayChange",
                AsOfTime.read() == null && questionnaires.changePermission().isGranted());
        model.addAttribute("maxKilobytes", Questionnaires.MAX_KILOBYTES);
        model.addAttribute("maxItems", Questionnaires.MAX_ITEMS);
        return "assessment/questionnaires";
    }

    @GetMapping("/format")
    String format(Model model) {
        questionnaires.requireReader();
        model.addAttribute("tables", tables.byName().values());
        model.addAttribute("measures", ItemMeasure.values());
        model.addAttribute("pages", LinkedPage.values());
        return "assessment/format";
    }

    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    String load(@RequestParam MultipartFile file, Model model, RedirectAttributes flash, HttpServletResponse response) {
        try {
            return new Redirect(Questionnaires.PAGE, Map.of())
                    .notice(questionnaires.load(file).replaced() ? "questionnaire.replaced" : "questionnaire.loaded")
                    .send(flash);
        } catch (InvalidQuestionnaire | TooLarge | StateConflict rejected) {
            response.setStatus(rejected.status().value());
            model.addAttribute(
                    "rejection",
                    texts.getMessage(rejected.messageKey(), rejected.args(), LocaleContextHolder.getLocale()));
            model.addAllAttributes(rejected.members());
            return all(model);
        }
    }
}

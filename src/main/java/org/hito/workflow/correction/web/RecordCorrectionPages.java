package org.hito.workflow.correction.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.correction.CorrectRecord;
import org.hito.workflow.correction.CorrectRecord.CorrectionForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.CommandFormPage;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page on which a record is corrected: its own form with the stored values, and the reasons. */
@Controller
@RequestMapping("/records/{type}/{id}/correct")
class RecordCorrectionPages {

    private final AnnullableRecordLoader records;
    private final CorrectRecord correctRecord;
    private final Commands commands;
    private final CommandFormPage page;

    RecordCorrectionPages(
            AnnullableRecordLoader records, CorrectRecord correctRecord, Commands commands, CommandFormPage page) {
        this.records = records;
        this.correctRecord = correctRecord;
        this.commands = commands;
        this.page = page;
    }

    @GetMapping
    @TodayOnly
    String form(HttpServletRequest request, Model model) {
        AnnullableRecord record = records.find(Target.of(request));
        CorrectionForm shown = correctRecord.form(record);
        CommandFormPage.markAsEdit(shown.form(), model);
        return page.open(around(record, shown), shown.form(), model);
    }

    @PostMapping
    String correct(HttpServletRequest request, NativeWebRequest upload, Model model, RedirectAttributes flash) {
        Target target = Target.of(request);
        AnnullableRecord record = records.find(target);
        CorrectionForm shown = correctRecord.form(record);
        CommandFormPage.markAsEdit(shown.form(), model);
        return page.submit(around(record, shown), shown.form(), upload, model, data -> {
            try {
                CorrectRecord.CorrectedRecord done =
                        commands.run(CorrectRecord.class, target, CorrectRecord.fromPage(shown.form(), data));
                return new Redirect(done.path(), Map.of())
                        .notice(done.councilItem() == null ? "correct.done" : "correct.asked")
                        .send(flash);
            } catch (FormInvalid invalid) {
                throw CorrectRecord.onPage(invalid);
            }
        });
    }

    @PostMapping("/draft")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    ResponseEntity<Object> draft(HttpServletRequest request) {
        Target target = Target.of(request);
        return page.autosave(correctRecord.form(records.find(target)).form(), target.parameters());
    }

    private static CommandFormLayout around(AnnullableRecord record, CorrectionForm shown) {
        String path = "/records/%s/%s/correct".formatted(record.type(), record.id());
        return new CommandFormLayout(
                        "correct.title",
                        null,
                        "correct.do",
                        record.title(),
                        path,
                        false,
                        new CommandFormLayout.Crumb(record.page(), record.title()),
                        shown.initiative())
                .keepingDraftsAt(path + "/draft");
    }
}

package org.hito.annulment.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.hito.annulment.AnnulRecord;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.AnnulmentResult;
import org.hito.annulment.DependentRecords;
import org.hito.command.Commands;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page that asks for the reasons of an annulment, and lists the records that prevent it. */
@Controller
@RequestMapping("/records/{type}/{id}/annul")
class AnnulmentPages {

    private final AnnullableRecordLoader records;
    private final Commands commands;

    AnnulmentPages(AnnullableRecordLoader records, Commands commands) {
        this.records = records;
        this.commands = commands;
    }

    @GetMapping
    @TodayOnly
    String form(HttpServletRequest request, Model model) {
        AnnullableRecord record = records.find(Target.of(request));
        records.permission(record).require();
        model.addAttribute("record", record);
        try {
            record.requireAnnullable();
        } catch (DependentRecords | StateConflict prevented) {
            model.addAttribute("refused", prevented);
            // Reasons that were typed already stay in their form.
            model.addAttribute("prevented", model.containsAttribute("grounds") ? null : true);
        }
        return "annulment/annul";
    }

    @PostMapping
    String annul(
            @RequestParam(defaultValue = "") String grounds,
            HttpServletRequest request,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        Target target = Target.of(request);
        try {
            AnnullableRecord record = records.find(target);
            String list = record.list();
            AnnulmentResult result = commands.run(AnnulRecord.class, target, ReasonRequest.of(grounds));
            return result.councilItem() == null
                    ? new Redirect(list, Map.of()).notice("annul.done").send(flash)
                    : new Redirect(record.page(), Map.of())
                            .notice("annul.asked")
                            .send(flash);
        } catch (FormInvalid invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("error", invalid.errors().get(0).message());
        } catch (DependentRecords | StateConflict refused) {
            AfterRequest.rememberRejection(refused);
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused);
        }
        model.addAttribute("grounds", grounds);
        return form(request, model);
    }
}

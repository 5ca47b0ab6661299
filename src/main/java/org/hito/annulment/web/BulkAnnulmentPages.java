package org.hito.annulment.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.annulment.AnnulRecord;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.AnnulmentResult;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.command.Selection;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Annuls the rows that were selected in a list. Each gets the ordinary command, with its own permission and audit entry. */
@Controller
@RequestMapping("/records/{type}/annul")
class BulkAnnulmentPages {

    /** @param problem why the record cannot be annulled, or null */
    record Selected(AnnullableRecord record, @Nullable ProblemException problem) {}

    private final AnnullableRecordLoader records;
    private final Commands commands;

    BulkAnnulmentPages(AnnullableRecordLoader records, Commands commands) {
        this.records = records;
        this.commands = commands;
    }

    @GetMapping
    @TodayOnly
    String form(@PathVariable String type, Selection selection, Model model) {
        List<Selected> selected = selected(type, selection).stream()
                .map(it -> new Selected(it, records.permission(it).denial().orElse(null)))
                .toList();
        return show(type, selected, selection, model);
    }

    @PostMapping
    @NotACommand(value = NotACommand.Reason.BULK, api = "POST /api/records/{type}/{id}/annul")
    String annul(
            @PathVariable String type,
            Selection selection,
            @RequestParam(defaultValue = "") String grounds,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        List<AnnullableRecord> selected = selected(type, selection);
        List<Selected> refused = new ArrayList<>();
        model.addAttribute("grounds", grounds);
        for (AnnullableRecord record : selected) {
            try {
                AnnulmentResult result = commands.run(
                        AnnulRecord.class, Target.of(record.id()).with("type", type), ReasonRequest.of(grounds));
                if (result.councilItem() != null) {
                    refused.add(new Selected(record, new StateConflict("annul.asked")));
                }
            } catch (FormInvalid invalid) {
                response.setStatus(invalid.status().value());
                model.addAttribute("error", invalid.errors().get(0).message());
                return form(type, selection, model);
            } catch (ProblemException problem) {
                AfterRequest.rememberRejection(problem);
                refused.add(new Selected(record, problem));
            }
        }
        if (refused.isEmpty() && !selected.isEmpty()) {
            return new Redirect(selection.backPath(), Map.of())
                    .notice("annul.bulk.done")
                    .send(flash);
        }
        response.setStatus(HttpStatus.CONFLICT.value());
        model.addAttribute("annulled", selected.size() - refused.size());
        return show(type, refused, selection, model);
    }

    private List<AnnullableRecord> selected(String type, Selection selection) {
        return selection.ids().stream()
                .map(id -> records.find(Target.NONE.with("type", type).with("id", id)))
                .toList();
    }

    private static String show(String type, List<Selected> selected, Selection selection, Model model) {
        model.addAttribute("type", type);
        model.addAttribute("selected", selected);
        model.addAttribute("mayAnnul", selected.stream().anyMatch(it -> it.problem() == null));
        model.addAttribute("back", selection.backPath());
        return "annulment/bulk";
    }
}

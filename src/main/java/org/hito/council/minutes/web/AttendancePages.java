package org.hito.council.minutes.web;

import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.minutes.draft.AttendanceCorrectionRequest;
import org.hito.council.minutes.draft.CorrectAttendance;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Receives attendance corrections from the draft page. */
@Controller
@RequestMapping("/minutes/{id}/attendance")
class AttendancePages {

    private final Commands commands;
    private final MessageSource messages;

    AttendancePages(Commands commands, MessageSource messages) {
        this.commands = commands;
        this.messages = messages;
    }

    /** A rejected correction is shown in its form again. */
    @PostMapping
    String correct(
            @PathVariable String id, AttendanceCorrectionRequest typed, RedirectAttributes flash, Locale locale) {
        UUID minutes = Ids.of(id);
        Redirect back = new Redirect("/minutes/" + minutes + "/draft", Map.of());
        String error;
        try {
            commands.run(CorrectAttendance.class, Target.of(minutes), typed);
            return back.notice("council.attendance.corrected").send(flash);
        } catch (FormInvalid invalid) {
            error = invalid.errors().get(0).message();
        } catch (BadInput | StateConflict rejected) {
            AfterRequest.rememberRejection(rejected);
            error = messages.getMessage(rejected.messageKey(), rejected.args(), locale);
        }
        flash.addFlashAttribute("correctedRow", typed.seat() + "-" + typed.stay());
        flash.addFlashAttribute("correctedMode", typed.mode());
        flash.addFlashAttribute("correctedArrived", typed.arrived());
        flash.addFlashAttribute("correctedLeft", typed.left());
        flash.addFlashAttribute("correctedReplacement", typed.replacement());
        flash.addFlashAttribute("correctedGrounds", typed.grounds());
        return back.notice(error, "bad").send(flash);
    }
}

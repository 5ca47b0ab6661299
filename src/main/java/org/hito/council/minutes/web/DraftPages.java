package org.hito.council.minutes.web;

import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.draft.CommentOnDraft;
import org.hito.council.minutes.draft.DraftCommentRequest;
import org.hito.council.session.Session;
import org.hito.council.session.SessionReader;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page that shows draft minutes by agenda item, and receives the members' comments on them. */
@Controller
@RequestMapping("/minutes/{id}")
class DraftPages {

    private final MinutesList list;
    private final DraftViews views;
    private final Commands commands;
    private final MessageSource messages;
    private final AttendanceRows attendance;
    private final SessionReader sessions;

    DraftPages(
            MinutesList list,
            DraftViews views,
            Commands commands,
            MessageSource messages,
            AttendanceRows attendance,
            SessionReader sessions) {
        this.list = list;
        this.views = views;
        this.commands = commands;
        this.messages = messages;
        this.attendance = attendance;
        this.sessions = sessions;
    }

    @GetMapping("/draft")
    String draft(@PathVariable String id, Model model) {
        Minutes minutes = list.visible(Ids.of(id));
        model.addAttribute("minutes", minutes);
        model.addAttribute("called", title(minutes));
        DraftView draft = views.of(minutes.id());
        model.addAttribute("draft", draft);
        if (minutes.session() != null && draft.may("word")) {
            Session session = sessions.of(minutes.session());
            model.addAttribute("attendance", attendance.of(session));
            model.addAttribute("formalities", session.formalities());
        }
        return "council/draft";
    }

    /** A rejected comment is shown in its field again. */
    @PostMapping("/points/{number}/comments")
    String comment(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam(required = false) @Nullable String text,
            RedirectAttributes flash,
            Locale locale) {
        UUID minutes = Ids.of(id);
        Redirect back = new Redirect("/minutes/" + minutes + "/draft#point-" + number, Map.of());
        String error;
        try {
            commands.run(
                    CommentOnDraft.class,
                    Target.of(minutes).with("number", number),
                    new DraftCommentRequest(text, null));
            return back.notice("council.draft.commented").send(flash);
        } catch (FormInvalid invalid) {
            error = invalid.errors().get(0).message();
        } catch (BadInput | StateConflict rejected) {
            AfterRequest.rememberRejection(rejected);
            error = messages.getMessage(rejected.messageKey(), rejected.args(), locale);
        }
        flash.addFlashAttribute("typedAt", number);
        flash.addFlashAttribute("typed", text);
        return back.notice(error, "bad").send(flash);
    }

    private static String title(Minutes minutes) {
        return minutes.in(LocaleContextHolder.getLocale().getLanguage()).title();
    }
}

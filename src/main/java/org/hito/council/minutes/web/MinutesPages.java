package org.hito.council.minutes.web;

import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.signing.MinutesSignatureRequest;
import org.hito.council.minutes.signing.SignMinutes;
import org.hito.council.minutes.web.MinutesView.LineView;
import org.hito.council.minutes.writtenvote.WrittenVotes;
import org.hito.form.FormInvalid;
import org.hito.identity.DemoProfile;
import org.hito.identity.IdentityChecks;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.PasswordConfirmation;
import org.hito.platform.Ids;
import org.hito.platform.Secret;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages of minutes, including the form for signing them. */
@Controller
@RequestMapping("/minutes")
class MinutesPages {

    private final MinutesList list;
    private final MinutesViews views;
    private final MinutesPdf minutesPdf;
    private final DemoProfile demo;
    private final WrittenVotes votes;
    private final Commands commands;
    private final MinutesDraftService draft;
    private final IdentityChecks checks;
    private final PasswordConfirmation passwordConfirmation;
    private final Lists lists;

    MinutesPages(
            MinutesList list,
            MinutesViews views,
            MinutesPdf minutesPdf,
            DemoProfile demo,
            WrittenVotes votes,
            Commands commands,
            MinutesDraftService draft,
            IdentityChecks checks,
            PasswordConfirmation passwordConfirmation,
            Lists lists) {
        this.list = list;
        this.views = views;
        this.minutesPdf = minutesPdf;
        this.demo = demo;
        this.votes = votes;
        this.commands = commands;
        this.draft = draft;
        this.checks = checks;
        this.passwordConfirmation = passwordConfirmation;
        this.lists = lists;
    }

    @GetMapping
    String list(@RequestParam(required = false) @Nullable String body, Model model) {
        UUID id = body == null || body.isEmpty() ? null : Ids.of(body);
        MinutesList.Filter filter = new MinutesList.Filter(id, null, null);
        model.addAttribute("votes", votes.waiting().stream().map(views::vote).toList());
        RecordList<LineView> rows = lists.of("minutes", list.source(filter, views::lines));
        rows.text("council", it -> it.body().name())
                .sql("(SELECT name FROM council_body b WHERE b.id = r.body)")
                .searched();
        rows.number("number", LineView::number).sql("number").searched();
        rows.text("title", LineView::title)
                .title()
                .link(it -> "/minutes/" + it.id())
                .drawnBy("council/minutes-list :: origin");
        rows.time("date", it -> it.about().toInstant()).sql("about").filter();
        rows.label("status", MinutesStatus.class, LineView::status)
                .sql("status")
                .filter()
                .drawnBy("council/minutes :: progress");
        rows.filter(PageFilter.hidden("body"))
                .empty("file-text", "councils.minutes.none", "councils.minutes.readers")
                .addTo(model);
        return "council/minutes-list";
    }

    @GetMapping("/{id}")
    String minutes(@PathVariable String id, Model model) {
        Minutes minutes = list.visible(Ids.of(id));
        MinutesView view = views.of(minutes);
        model.addAttribute("minutes", view);
        if (view.may("sign")) {
            model.addAttribute(
                    "identityCheck", checks.passedFor(page(minutes.id())).orElse(null));
            model.addAttribute("identityOffers", checks.offers());
            model.addAttribute("hasPassword", passwordConfirmation.exists());
        }
        model.addAttribute("closing", minutesPdf.signatureBlock(minutes, LocaleContextHolder.getLocale()));
        model.addAttribute("commentsUntil", draft.commentsUntil(minutes).orElse(null));
        model.addAttribute("extract", views.isExtract(minutes));
        model.addAttribute("demo", demo.on());
        model.addAttribute("disputes", views.disputes(minutes));
        return "council/minutes";
    }

    @PostMapping("/{id}/signatures")
    String sign(
            @PathVariable String id,
            @RequestParam(required = false) @Secret @Nullable String password,
            @RequestParam(required = false) @Nullable String statement,
            RedirectAttributes flash) {
        UUID minutes = Ids.of(id);
        try {
            commands.run(SignMinutes.class, Target.of(minutes), new MinutesSignatureRequest(password, statement, null));
            flash.addFlashAttribute("notice", "council.minutes.signed-notice");
            return "redirect:" + page(minutes);
        } catch (InvalidAccountData refused) {
            return tryAgain(minutes, refused.errors().get(0).message(), statement, flash);
        } catch (StateConflict moved) {
            if (!moved.messageKey().equals("problem.identity-check-needed")) {
                throw moved;
            }
            flash.addFlashAttribute("identityProblem", moved.messageKey());
            return tryAgain(minutes, null, statement, flash);
        } catch (FormInvalid invalid) {
            return tryAgain(minutes, invalid.errors().get(0).message(), statement, flash);
        }
    }

    /** Returns to the form with all input except the password. */
    private static String tryAgain(
            UUID minutes, @Nullable String error, @Nullable String statement, RedirectAttributes flash) {
        flash.addFlashAttribute("signError", error);
        flash.addFlashAttribute("statement", statement);
        return "redirect:" + page(minutes) + "#sign";
    }

    private static String page(UUID minutes) {
        return "/minutes/" + minutes;
    }
}

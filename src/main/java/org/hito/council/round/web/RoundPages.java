package org.hito.council.round.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import org.hito.command.Commands;
import org.hito.command.FormDataRequest;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.FormView;
import org.hito.platform.AfterRequest;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.task.form.TypedForm;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page of a voting round: the matter, the current count and the user's ballot form. It works without JavaScript. */
@Controller
@RequestMapping("/rounds/{id}")
class RoundPages {

    private final RoundAccess access;
    private final BallotForms ballots;
    private final MessageSource messages;
    private final Commands commands;
    private final RoundPageModel pageModel;
    private final CurrentUser currentUser;

    RoundPages(
            RoundAccess access,
            BallotForms ballots,
            MessageSource messages,
            Commands commands,
            RoundPageModel pageModel,
            CurrentUser currentUser) {
        this.access = access;
        this.ballots = ballots;
        this.messages = messages;
        this.commands = commands;
        this.pageModel = pageModel;
        this.currentUser = currentUser;
    }

    @GetMapping
    String round(@PathVariable String id, Model model, Locale locale) {
        Round requestedRound = access.visible(Ids.of(id));
        RoundView round = pageModel.fill(requestedRound, model);
        model.addAttribute(
                "notSeated",
                requestedRound.open()
                        ? requestedRound
                                .rights()
                                .whyNotSeated(currentUser.person())
                                .orElse(null)
                        : null);
        if (round.may("ballot")) {
            RoundView.SeatView seat = round.mySeat();
            model.addAttribute(
                    "form",
                    FormView.of(
                            ballots.ballotForm(requestedRound).schema(),
                            ballots.data(requestedRound, seat == null ? null : seat.ballot()),
                            List.of(),
                            messages,
                            locale));
        }
        return "council/round";
    }

    /** Refreshes the count and the roll on the open page, or all its content once the round has ended. */
    @GetMapping("/count")
    String count(@PathVariable String id, HttpServletResponse response, Model model) {
        Round round = access.visible(Ids.of(id));
        if (round.open()) {
            pageModel.fillCount(round, model);
            return "council/round :: count";
        }
        pageModel.fill(round, model);
        model.addAttribute("justEnded", true);
        response.setHeader("HX-Retarget", "#page");
        response.setHeader("HX-Reswap", "outerHTML scroll:top scrollTarget:window");
        return "council/round :: #page";
    }

    @PostMapping("/ballot")
    String ballot(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> params,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash,
            Locale locale) {
        Round round = access.visible(Ids.of(id));
        TypedForm typed = typed(round, params);
        if (typed.isEdit()) {
            return renderForm(round, model, typed, List.of(), locale);
        }
        try {
            commands.run(SubmitBallot.class, Target.of(round.id()), new FormDataRequest(typed.data(), null));
        } catch (FormInvalid invalid) {
            response.setStatus(invalid.status().value());
            return renderForm(round, model, typed, invalid.fieldErrors(), locale);
        } catch (ModelFailure failure) {
            response.setStatus(failure.status().value());
            model.addAttribute("notice", failure.messageKey()).addAttribute("noticeTone", "bad");
            return renderForm(access.visible(round.id()), model, typed, List.of(), locale);
        } catch (StateConflict moved) {
            Round now = access.visible(round.id());
            if (now.open()) {
                throw moved;
            }
            AfterRequest.rememberRejection(moved);
            response.setStatus(moved.status().value());
            return renderTooLate(now, model, typed);
        }
        flash.addFlashAttribute("notice", "council.round.voted");
        return "redirect:" + page(round);
    }

    /** The vote ended in the meantime: shows the result together with the text that the user had typed. */
    private String renderTooLate(Round round, Model model, TypedForm typed) {
        pageModel.fill(round, model);
        model.addAttribute("late", typed.data().path("grounds").asString("").strip());
        return "council/round";
    }

    /** Re-renders the form's fields after an answer on which other fields depend. */
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @PostMapping("/ballot/fields")
    String fields(
            @PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model, Locale locale) {
        Round round = access.visible(Ids.of(id));
        model.addAttribute("form", typed(round, params).redisplay(List.of(), messages, locale));
        return "form/fields :: fields(form=${form})";
    }

    private String renderForm(Round round, Model model, TypedForm typed, List<FieldError> errors, Locale locale) {
        pageModel.fill(round, model);
        model.addAttribute("form", typed.redisplay(errors, messages, locale));
        return "council/round";
    }

    private TypedForm typed(Round round, MultiValueMap<String, String> params) {
        BallotForms.BallotForm ballotForm = ballots.ballotForm(round);
        return TypedForm.of(ballotForm.schema(), ballotForm.initial(), params);
    }

    private static String page(Round round) {
        return "/rounds/" + round.id();
    }
}

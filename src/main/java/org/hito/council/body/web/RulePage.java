package org.hito.council.body.web;

import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.FormVersion;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.body.ChangeRule;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Handles the form on a body's page that changes its voting rule. It is hand-written so that a rejected rule stays in the
 * form, which the generated handler cannot do.
 */
@Controller
class RulePage {

    private final Commands commands;
    private final MessageSource messages;

    RulePage(Commands commands, MessageSource messages) {
        this.commands = commands;
        this.messages = messages;
    }

    @PostMapping("/bodies/{id}/rule")
    String change(@PathVariable String id, @ModelAttribute RuleInput typed, RedirectAttributes flash, Locale locale) {
        UUID body = Ids.of(id);
        Redirect back = new Redirect("/bodies/" + body, Map.of());
        try {
            commands.run(ChangeRule.class, Target.of(body), new ChangeRule.NewRule(typed.rule(), typed.from()));
            return back.notice("council.rule.changed").send(flash);
        } catch (BadInput | StateConflict rejected) {
            AfterRequest.rememberRejection(rejected);
            return back.notice(messages.getMessage(rejected.messageKey(), rejected.args(), locale), "bad")
                    .with("typedRule", typed)
                    .with(
                            "typedVersion",
                            FormVersion.sent().map(FormVersion::toString).orElse(""))
                    .send(flash);
        }
    }
}

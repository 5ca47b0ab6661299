package org.hito.council.body.web;

import java.util.UUID;
import org.hito.council.body.BodyKind;
import org.hito.council.body.ChangeRule;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.RulePack;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Ids;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.ActTold;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What the administrator does on the pages of bodies: seats, substitutes and rules. */
@Controller
class BodyKeeping {

    private final BodyActs acts;
    private final ChangeRule changeRule;
    private final ActTold told;
    private final CommunityCalendar calendar;

    BodyKeeping(BodyActs acts, ChangeRule changeRule, ActTold told, CommunityCalendar calendar) {
        this.acts = acts;
        this.changeRule = changeRule;
        this.told = told;
        this.calendar = calendar;
    }

    @PostMapping("/bodies")
    String add(
            @RequestParam BodyKind kind,
            @RequestParam String name,
            @RequestParam(required = false) @Nullable String pack,
            @RequestParam(required = false) @Nullable UUID initiative,
            RedirectAttributes flash) {
        CouncilRule rule = pack == null
                ? CouncilRule.SIMPLE
                : RulePack.find(pack)
                        .orElseThrow(() -> new BadInput("problem.rule-invalid"))
                        .rule();
        return told.made("/bodies", flash, () -> {
            UUID body = acts.add(kind, name, rule, initiative);
            flash.addFlashAttribute("notice", "council.body.added");
            return "/bodies/" + body;
        });
    }

    @PostMapping("/bodies/{id}/seats")
    String add(@PathVariable String id, @ModelAttribute BodyActs.NewSeat typed, RedirectAttributes flash) {
        return act(id, "council.seat.added", flash, () -> acts.add(id, typed));
    }

    @PostMapping("/bodies/{id}/seats/{seat}/holder")
    String give(
            @PathVariable String id,
            @PathVariable String seat,
            @ModelAttribute BodyActs.Holder typed,
            RedirectAttributes flash) {
        return act(id, "council.seat.given", flash, () -> acts.give(id, seat, typed));
    }

    @PostMapping("/bodies/{id}/seats/{seat}/vacate")
    String vacate(@PathVariable String id, @PathVariable String seat, RedirectAttributes flash) {
        return act(id, "council.seat.vacated", flash, () -> acts.vacate(id, seat));
    }

    @PostMapping("/bodies/{id}/seats/{seat}/substitute")
    String give(
            @PathVariable String id,
            @PathVariable String seat,
            @ModelAttribute BodyActs.Substitute typed,
            RedirectAttributes flash) {
        return act(id, "council.substitute.given", flash, () -> acts.give(id, seat, typed));
    }

    @PostMapping("/bodies/{id}/seats/{seat}/substitute/end")
    String endSubstitute(@PathVariable String id, @PathVariable String seat, RedirectAttributes flash) {
        return act(id, "council.substitute.ended", flash, () -> acts.endSubstitute(id, seat));
    }

    @PostMapping("/bodies/{id}/rule")
    String rule(@PathVariable String id, @ModelAttribute RuleInput typed, RedirectAttributes flash) {
        return act(id, "council.rule.changed", flash, () -> change(Ids.of(id), typed, flash));
    }

    private String act(String body, String notice, RedirectAttributes flash, Runnable act) {
        return told.typed("/bodies/" + body, flash, () -> {
            act.run();
            return notice;
        });
    }

    /** What was typed stays in its fields when it is refused. */
    private void change(UUID id, RuleInput typed, RedirectAttributes flash) {
        try {
            changeRule.execute(id, typed.rule(), typed.from() == null ? calendar.today() : typed.from());
        } catch (BadInput | StateMoved refused) {
            flash.addFlashAttribute("typedRule", typed);
            throw refused;
        }
    }
}

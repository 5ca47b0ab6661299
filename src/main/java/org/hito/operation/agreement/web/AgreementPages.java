package org.hito.operation.agreement.web;

import java.util.UUID;
import org.hito.initiative.InitiativeFrames;
import org.hito.operation.agreement.ReadAgreement;
import org.hito.operation.agreement.SignAgreement;
import org.hito.operation.agreement.WriteAgreement;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What members agree to, who has signed it and who has not; and the ways to sign. */
@Controller
@RequestMapping("/initiatives/{id}/agreement")
class AgreementPages {

    private final ReadAgreement read;
    private final WriteAgreement write;
    private final SignAgreement sign;
    private final InitiativeFrames frames;
    private final StartFormPage page;

    AgreementPages(
            ReadAgreement read, WriteAgreement write, SignAgreement sign, InitiativeFrames frames, StartFormPage page) {
        this.read = read;
        this.write = write;
        this.sign = sign;
        this.frames = frames;
        this.page = page;
    }

    @GetMapping
    String agreement(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("agreement", read.of(initiative));
        model.addAttribute("over", read.over(initiative));
        if (read.seesInitiative(initiative)) {
            model.addAttribute("initiative", frames.of(initiative));
        }
        return "operation/agreement";
    }

    @PostMapping("/signatures/{organisation}")
    String sign(@PathVariable String id, @PathVariable String organisation, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        sign.withAccount(initiative, AgreementApi.of(organisation));
        return done(initiative, "agreement.signed", flash);
    }

    @GetMapping("/write")
    String text(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative, "write"), write.handed(initiative), model);
    }

    @PostMapping("/write")
    String write(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative, "write"), write.handed(initiative), request, model, data -> {
            write.submitted(initiative, data);
            return done(initiative, "agreement.written", flash);
        });
    }

    @GetMapping("/record")
    String paper(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative, "record"), sign.handed(initiative), model);
    }

    @PostMapping("/record")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative, "record"), sign.handed(initiative), request, model, data -> {
            sign.submitted(initiative, data);
            return done(initiative, "agreement.signed", flash);
        });
    }

    private static String done(UUID initiative, String notice, RedirectAttributes flash) {
        flash.addFlashAttribute("notice", notice);
        flash.addFlashAttribute("noticeTone", "good");
        return "redirect:/initiatives/" + initiative + "/agreement";
    }

    private Around around(UUID initiative, String act) {
        String name = frames.of(initiative).name();
        String back = "/initiatives/" + initiative + "/agreement";
        return new Around(
                "agreement." + act,
                null,
                "agreement." + act + ".do",
                name,
                back + "/" + act,
                false,
                new Crumb(back, name),
                initiative);
    }
}

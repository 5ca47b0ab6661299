package org.hito.results.reading.web;

import org.hito.platform.Ids;
import org.hito.results.change.ChangeBaseline;
import org.hito.results.indicator.AddTargets;
import org.hito.results.indicator.FreezeBaseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorStart;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The forms that add something to an indicator. */
@Controller
@RequestMapping("/indicators/{id}")
class IndicatorForms {

    private final Indicators indicators;
    private final RecordMeasurement record;
    private final FreezeBaseline freeze;
    private final AddTargets aim;
    private final ChangeBaseline change;
    private final StartFormPage page;

    IndicatorForms(
            Indicators indicators,
            RecordMeasurement record,
            FreezeBaseline freeze,
            AddTargets aim,
            ChangeBaseline change,
            StartFormPage page) {
        this.indicators = indicators;
        this.record = record;
        this.freeze = freeze;
        this.aim = aim;
        this.change = change;
        this.page = page;
    }

    /** One of the forms: where it is, and with which its words begin. */
    private enum Act {
        MEASURE("measurements", "results.measurements"),
        FREEZE("baseline", "results.baseline"),
        AIM("targets", "results.aim"),
        CHANGE("baseline-changes", "results.change");

        private final String path;
        private final String words;

        Act(String path, String words) {
            this.path = path;
            this.words = words;
        }
    }

    @GetMapping("/measurements")
    String measurement(@PathVariable String id, Model model) {
        return blank(id, Act.MEASURE, record, model);
    }

    @PostMapping("/measurements")
    String measure(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        return sent(id, Act.MEASURE, record, request, model, flash);
    }

    @GetMapping("/baseline")
    String baseline(@PathVariable String id, Model model) {
        return blank(id, Act.FREEZE, freeze, model);
    }

    @PostMapping("/baseline")
    String freeze(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        return sent(id, Act.FREEZE, freeze, request, model, flash);
    }

    @GetMapping("/targets")
    String targets(@PathVariable String id, Model model) {
        return blank(id, Act.AIM, aim, model);
    }

    @PostMapping("/targets")
    String aim(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        return sent(id, Act.AIM, aim, request, model, flash);
    }

    @GetMapping("/baseline-changes")
    String another(@PathVariable String id, Model model) {
        return blank(id, Act.CHANGE, change, model);
    }

    @PostMapping("/baseline-changes")
    String change(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        return sent(id, Act.CHANGE, change, request, model, flash);
    }

    private String blank(String id, Act act, IndicatorStart<?> form, Model model) {
        Indicator it = seen(id);
        return page.blank(around(it, act), form.offered(it.id()), model);
    }

    private String sent(
            String id,
            Act act,
            IndicatorStart<?> form,
            NativeWebRequest request,
            Model model,
            RedirectAttributes flash) {
        Indicator it = seen(id);
        return page.sent(around(it, act), form.handed(it.id()), request, model, data -> {
            form.submitted(it.id(), data);
            flash.addFlashAttribute("notice", act.words + ".noted");
            return "redirect:/indicators/" + it.id();
        });
    }

    private Indicator seen(String id) {
        return indicators.seen(Ids.of(id, Indicators.NOT_FOUND));
    }

    private static Around around(Indicator it, Act act) {
        String path = "/indicators/" + it.id();
        return new Around(
                act.words,
                act.words + ".lead",
                act.words + ".do",
                it.name(),
                path + "/" + act.path,
                false,
                new Around.Crumb(path, it.name()),
                it.initiative());
    }
}

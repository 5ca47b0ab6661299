package org.hito.firms.network.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.firms.network.FirmNetwork;
import org.hito.firms.network.FirmNetworks;
import org.hito.firms.network.FoundNetwork;
import org.hito.firms.network.JoinNetwork;
import org.hito.firms.network.LeaveNetwork;
import org.hito.firms.network.RecordNetworkEvent;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Networks of firms for reading, and the forms by which they begin, change and tell what they did. */
@Controller
class FirmNetworkPages {

    private final FirmNetworks networks;
    private final FoundNetwork found;
    private final JoinNetwork join;
    private final LeaveNetwork leave;
    private final RecordNetworkEvent record;
    private final InitiativeFrames frames;
    private final Documents documents;
    private final StartFormPage page;

    FirmNetworkPages(
            FirmNetworks networks,
            FoundNetwork found,
            JoinNetwork join,
            LeaveNetwork leave,
            RecordNetworkEvent record,
            InitiativeFrames frames,
            Documents documents,
            StartFormPage page) {
        this.networks = networks;
        this.found = found;
        this.join = join;
        this.leave = leave;
        this.record = record;
        this.frames = frames;
        this.documents = documents;
        this.page = page;
    }

    @GetMapping("/initiatives/{id}/networks")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("all", networks.of(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", networks.records(initiative));
        return "business/networks";
    }

    @GetMapping("/networks/{id}")
    String one(@PathVariable String id, Model model) {
        FirmNetwork network = networks.get(FirmNetworkApi.of(id));
        List<String> files =
                network.events().stream().flatMap(it -> it.evidence().stream()).toList();
        Map<String, DocumentView> evidence = documents.views(network.initiative(), files).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), it -> it));
        model.addAttribute("it", network);
        model.addAttribute("evidence", evidence);
        model.addAttribute("initiative", frames.of(network.initiative()));
        model.addAttribute("records", networks.records(network.initiative()));
        return "business/network";
    }

    @GetMapping("/initiatives/{id}/networks/new")
    String blank(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(founding(initiative), found.handed(initiative), model);
    }

    @PostMapping("/initiatives/{id}/networks/new")
    String found(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(founding(initiative), found.handed(initiative), request, model, data -> {
            flash.addFlashAttribute("notice", "firm-network.founded");
            return "redirect:/networks/" + found.submitted(initiative, data).id();
        });
    }

    @GetMapping("/networks/{id}/join")
    String toJoin(@PathVariable String id, Model model) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.blank(around(it, "join", false), join.handed(it.id()), model);
    }

    @PostMapping("/networks/{id}/join")
    String join(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.sent(around(it, "join", false), join.handed(it.id()), request, model, data -> {
            join.submitted(it.id(), data);
            return told(it, "firm-network.joined", flash);
        });
    }

    @GetMapping("/networks/{id}/leave")
    String toLeave(@PathVariable String id, Model model) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.blank(around(it, "leave", false), leave.handed(it.id()), model);
    }

    @PostMapping("/networks/{id}/leave")
    String leave(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.sent(around(it, "leave", false), leave.handed(it.id()), request, model, data -> {
            leave.submitted(it.id(), data);
            return told(it, "firm-network.left", flash);
        });
    }

    @GetMapping("/networks/{id}/events")
    String toRecord(@PathVariable String id, Model model) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.blank(around(it, "events", true), record.handed(it.id()), model);
    }

    @PostMapping("/networks/{id}/events")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.sent(around(it, "events", true), record.handed(it.id()), request, model, data -> {
            record.submitted(it.id(), data);
            return told(it, "firm-network.recorded", flash);
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/networks/{id}/events/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        FirmNetwork it = networks.get(FirmNetworkApi.of(id));
        return page.fields(around(it, "events", true), record.handed(it.id()), params, model);
    }

    private static String told(FirmNetwork it, String notice, RedirectAttributes flash) {
        flash.addFlashAttribute("notice", notice);
        return "redirect:/networks/" + it.id();
    }

    private Around founding(UUID id) {
        InitiativeFrame initiative = frames.of(id);
        String back = initiative.path() + "/networks";
        return new Around(
                "firm-network.found",
                null,
                "firm-network.found.do",
                initiative.name(),
                back + "/new",
                false,
                new Crumb(back, initiative.name()),
                null);
    }

    private static Around around(FirmNetwork it, String act, boolean branching) {
        String back = "/networks/" + it.id();
        return new Around(
                "firm-network." + act,
                null,
                "firm-network." + act + ".do",
                it.name(),
                back + "/" + act,
                branching,
                new Crumb(back, it.name()),
                it.initiative());
    }
}

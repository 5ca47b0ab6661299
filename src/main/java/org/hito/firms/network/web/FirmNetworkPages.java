package org.hito.firms.network.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.firms.network.FirmNetwork;
import org.hito.firms.network.FirmNetworks;
import org.hito.firms.network.FoundNetwork;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.Ids;
import org.hito.platform.web.ListExport;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The list of an initiative's networks, and the page of one network. */
@Controller
class FirmNetworkPages {

    private final FirmNetworks networks;
    private final InitiativeFrames frames;
    private final Documents documents;
    private final InitiativeAccess access;
    private final Commands commands;
    private final Participation participation;

    FirmNetworkPages(
            FirmNetworks networks,
            InitiativeFrames frames,
            Documents documents,
            InitiativeAccess access,
            Commands commands,
            Participation participation) {
        this.networks = networks;
        this.frames = frames;
        this.documents = documents;
        this.access = access;
        this.commands = commands;
        this.participation = participation;
    }

    @GetMapping("/initiatives/{id}/networks")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<FirmNetwork> all = networks.of(initiative);
        model.addAttribute("all", all);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute(
                "records",
                commands.permits(FoundNetwork.class, access.visible(initiative))
                        && (!all.isEmpty() || !participation.options(initiative).isEmpty()));
        ListExport.offer(model, "networks", all)
                .column("name", it -> it.name())
                .column("purpose", it -> it.purpose())
                .column("start", it -> it.foundedOn())
                .column("firms", it -> it.current().size())
                .column("active", it -> it.standing() == FirmNetwork.Standing.ACTIVE)
                .column("business", it -> it.moved());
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
        model.addAttribute("may", commands.may(network));
        return "business/network";
    }
}

package org.hito.firms.network.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.firms.need.Need;
import org.hito.firms.network.FirmNetwork;
import org.hito.firms.network.FirmNetworks;
import org.hito.firms.network.FoundNetwork;
import org.hito.firms.network.NetworkEventKind;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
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
    private final Lists lists;

    FirmNetworkPages(
            FirmNetworks networks,
            InitiativeFrames frames,
            Documents documents,
            InitiativeAccess access,
            Commands commands,
            Lists lists) {
        this.networks = networks;
        this.frames = frames;
        this.documents = documents;
        this.access = access;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/networks")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<FirmNetwork> all = networks.of(initiative);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", commands.permits(FoundNetwork.class, access.visible(initiative)));
        RecordList<FirmNetwork> list = lists.of("networks", all);
        Column<FirmNetwork> name = list.text("name", FirmNetwork::name)
                .heading("firm-network.name")
                .searched()
                .link(it -> "/networks/" + it.id())
                .drawnBy("firms/networks :: standing");
        list.text("purpose", FirmNetwork::purpose).searched().unsorted().below(name);
        list.date("start", FirmNetwork::foundedOn).exportOnly();
        list.number("firms", it -> it.current().size()).heading("firm-network.members");
        list.flag("active", it -> it.standing() == FirmNetwork.Standing.ACTIVE)
                .filter()
                .exportOnly();
        list.date(
                        "latest",
                        it -> it.events().isEmpty() ? null : it.events().get(0).day())
                .heading("firm-network.last")
                .ifAbsent("firm-network.nothing-yet")
                .note(it -> it.events().isEmpty() ? null : it.events().get(0).kind())
                .pageOnly();
        list.money("business", FirmNetwork::moved, it -> "COP")
                .heading("firm-network.moved")
                .total();
        list.records("network", initiative, FirmNetwork::id)
                .empty("users-group", "firm-network.none", "firm-network.none.text")
                .addTo(model);
        return "firms/networks";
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
        List<String> may = commands.may(network);
        model.addAttribute("may", may);
        events(network).writable(may.contains("record")).addTo(model);
        return "firms/network";
    }

    private RecordList<FirmNetwork.Event> events(FirmNetwork network) {
        RecordList<FirmNetwork.Event> list = lists.of("events", network.events());
        list.label("kind", NetworkEventKind.class, FirmNetwork.Event::kind)
                .filter()
                .drawnBy("firms/network :: details");
        list.date("date", FirmNetwork.Event::day).filter();
        list.text("description", FirmNetwork.Event::words).searched().exportOnly();
        list.text("firms", it -> it.firms().stream().map(Need.Firm::name).toList())
                .searched()
                .unsorted()
                .drawnBy("firms/network :: firms");
        list.money("amount", FirmNetwork.Event::amount, it -> "COP").total();
        return list.records("network-event", network.initiative(), FirmNetwork.Event::id)
                .caption("firm-network.done")
                .empty("firm-network.done.none");
    }
}

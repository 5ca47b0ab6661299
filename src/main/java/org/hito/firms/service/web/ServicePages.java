package org.hito.firms.service.web;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.service.Charging;
import org.hito.firms.service.ClusterService;
import org.hito.firms.service.FreeServiceLimit;
import org.hito.firms.service.Price;
import org.hito.firms.service.RegisterService;
import org.hito.firms.service.ServiceDelivery;
import org.hito.firms.service.ServiceLine;
import org.hito.firms.service.Services;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.list.SelectableInitiatives;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The pages of the service catalogue, for the community and for one initiative, and of one service with its deliveries. */
@Controller
class ServicePages {

    private static final String LIST = "firms/services";

    private final Services services;
    private final FreeServiceLimit freeServiceLimit;
    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final Lists lists;

    ServicePages(
            Services services,
            FreeServiceLimit freeServiceLimit,
            InitiativeAccess access,
            Initiatives initiatives,
            InitiativeFrames frames,
            Commands commands,
            Lists lists) {
        this.services = services;
        this.freeServiceLimit = freeServiceLimit;
        this.access = access;
        this.initiatives = initiatives;
        this.frames = frames;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/services")
    String all(Model model) {
        return list(null, false, model);
    }

    @GetMapping("/initiatives/{id}/services")
    String ofInitiative(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        boolean mayRecord = registers(initiative);
        model.addAttribute("recorded", mayRecord);
        return list(initiative.id(), mayRecord, model);
    }

    private String list(@Nullable UUID initiative, boolean mayRecord, Model model) {
        model.addAttribute("months", freeServiceLimit.months());
        RecordList<ClusterService> list = lists.of("services", services.source(initiative));
        Column<ClusterService> name = list.text("name", ClusterService::name)
                .heading("delivery.service")
                .sql("name")
                .searched()
                .link(it -> "/services/" + it.id())
                .drawnBy("firms/services :: retired");
        Column<ClusterService> provider = list.text("initiative", ClusterService::initiativeName)
                .sql("initiative_name")
                .below(name);
        if (initiative != null) {
            provider.exportOnly();
        }
        list.label("line", ServiceLine.class, ClusterService::line).sql("line").filter();
        Column<ClusterService> charging = list.label("kind", Charging.class, ClusterService::charging)
                .heading("delivery.charging")
                .sql("charging")
                .filter("charging");
        list.money("price", ClusterService::price, it -> Objects.toString(it.currency(), ""))
                .sql("price")
                .below(charging);
        list.text("currency", ClusterService::currency).exportOnly();
        list.number("deliveries", ClusterService::deliveries).sql("deliveries");
        list.time("retired", ClusterService::retiredAt).exportOnly();
        list.records("service", initiative, ClusterService::id)
                .writable(mayRecord)
                .empty("heart-handshake", "delivery.empty.title", "delivery.empty.text")
                .addTo(model);
        return LIST;
    }

    @GetMapping("/services/{id}")
    String service(@PathVariable String id, Model model) {
        ClusterService service = find(id);
        model.addAttribute("service", service);
        model.addAttribute("overrides", services.overrides(service));
        model.addAttribute("months", freeServiceLimit.months());
        Initiative initiative = initiatives.get(service.initiative());
        boolean mayRecord = registers(initiative);
        model.addAttribute("recorded", mayRecord);
        model.addAttribute("over", initiative.status() == InitiativeStatus.CLOSED);
        deliveries(service).writable(mayRecord).addTo(model);
        return "firms/service";
    }

    private RecordList<ServiceDelivery> deliveries(ClusterService service) {
        RecordList<ServiceDelivery> list = lists.of("deliveries", services.deliveriesOf(service));
        list.text("firm", ServiceDelivery::firm).sql("firm").searched().link(it -> "/actors/" + it.organisation());
        list.date("date", ServiceDelivery::day).title().sql("day").filter().drawnBy("firms/service :: override");
        Column<ServiceDelivery> price = list.money(
                        "price",
                        it -> it.price() == null ? null : it.price().amount(),
                        it -> it.price() == null ? "" : it.price().currency())
                .sql("price_amount")
                .link(it -> "/charges/" + it.id());
        if (service.free()) {
            price.exportOnly();
        } else {
            price.total("price_currency");
        }
        list.text("currency", ServiceDelivery::price, Price::currency).exportOnly();
        list.text("notes", ServiceDelivery::notes)
                .heading("delivery.notes")
                .sql("notes")
                .searched();
        return list.records("delivery", service.initiative(), ServiceDelivery::id)
                .empty(service.deliveries() > 0 ? "delivery.deliveries.restricted" : "delivery.deliveries.none");
    }

    /** The permission to register a service also covers delivering and retiring one. */
    private boolean registers(Initiative initiative) {
        return commands.permits(RegisterService.class, new SelectableInitiatives(List.of(initiative)));
    }

    private ClusterService find(String id) {
        return services.get(Ids.of(id, "problem.service-not-found"));
    }
}

package org.hito.firms.service.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.finance.receivable.ChargeList;
import org.hito.firms.service.Charging;
import org.hito.firms.service.ClusterService;
import org.hito.firms.service.OnceInAWindow;
import org.hito.firms.service.RegisterService;
import org.hito.firms.service.ServiceLine;
import org.hito.firms.service.Services;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.OwnInitiatives;
import org.hito.platform.Constants;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The catalogue of services, of the community and of an initiative, and a service with whom it was given to. */
@Controller
class ServicePages {

    private static final String LIST = "actor/services";

    private final Services services;
    private final ChargeList charges;
    private final OnceInAWindow window;
    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final InitiativeFrames frames;
    private final Commands commands;

    ServicePages(
            Services services,
            ChargeList charges,
            OnceInAWindow window,
            InitiativeAccess access,
            Initiatives initiatives,
            InitiativeFrames frames,
            Commands commands) {
        this.services = services;
        this.charges = charges;
        this.window = window;
        this.access = access;
        this.initiatives = initiatives;
        this.frames = frames;
        this.commands = commands;
    }

    @GetMapping("/services")
    String all(
            @RequestParam(defaultValue = "") String line,
            @RequestParam(defaultValue = "") String charging,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        return list(null, line, charging, after, model);
    }

    @GetMapping("/initiatives/{id}/services")
    String ofInitiative(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String line,
            @RequestParam(defaultValue = "") String charging,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("recorded", registers(initiative));
        model.addAttribute(
                "owed",
                charges.page(new ChargeList.Filter(initiative.id(), null, ChargeList.OPEN), null, PageLimit.DEFAULT));
        return list(initiative.id(), line, charging, after, model);
    }

    private String list(@Nullable UUID initiative, String line, String charging, @Nullable String after, Model model) {
        Services.Filter filter = new Services.Filter(
                initiative,
                Constants.ifNamed(ServiceLine.values(), line),
                Constants.ifNamed(Charging.values(), charging));
        model.addAttribute("page", services.page(filter, after, PageLimit.DEFAULT));
        model.addAttribute("line", line);
        model.addAttribute("charging", charging);
        model.addAttribute("lines", ServiceLine.values());
        model.addAttribute("chargings", Charging.values());
        model.addAttribute("months", window.months());
        ListExport.offer(model, "services", next -> services.page(filter, next, PageLimit.MAX))
                .column("name", it -> it.name())
                .column("initiative", it -> it.initiativeName())
                .column("line", it -> it.line())
                .column("kind", it -> it.charging())
                .column("price", it -> it.price())
                .column("currency", it -> it.currency())
                .column("deliveries", it -> it.deliveries())
                .column("retired", it -> it.retiredAt());
        return LIST;
    }

    @GetMapping("/services/{id}")
    String service(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        ClusterService service = find(id);
        model.addAttribute("service", service);
        Services.Given given = new Services.Given(null, service.id(), null, null);
        model.addAttribute("page", services.deliveries(given, after, PageLimit.DEFAULT));
        model.addAttribute("overrides", services.overrides(service));
        model.addAttribute("months", window.months());
        Initiative initiative = initiatives.get(service.initiative());
        model.addAttribute("recorded", registers(initiative));
        model.addAttribute("over", initiative.status() == InitiativeStatus.CLOSED);
        ListExport.offer(model, "deliveries", next -> services.deliveries(given, next, PageLimit.MAX))
                .column("firm", it -> it.firm())
                .column("date", it -> it.day())
                .column("price", it -> it.price(), it -> it.amount())
                .column("currency", it -> it.price(), it -> it.currency())
                .column("notes", it -> it.notes());
        return "actor/service";
    }

    /** Whoever may register a service may also deliver and retire one. */
    private boolean registers(Initiative initiative) {
        return commands.permits(RegisterService.class, new OwnInitiatives(List.of(initiative)));
    }

    private ClusterService find(String id) {
        return services.get(Ids.of(id, "problem.service-not-found"));
    }
}
